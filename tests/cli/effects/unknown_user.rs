//! Commands that need the role root, with a certificate whose name is no user.

use crate::recovery::assert_ends;
use crate::support::{
    Authority, FAST_PASSWORDS, Members, NAMES, certificate, every_version, folder, offline_line,
    wait_for,
};

/// etcd 3.4 and 3.5 have other words for this denial than later versions.
#[test]
#[ignore = "full: each version of etcd"]
fn unknown_user_is_denied_before_any_change() {
    for version in every_version() {
        println!("on etcd {version}");
        let authority = Authority::new(&folder(&format!("unknown-user-{version}")), "ca");
        let node = authority.sign("node", &certificate(NAMES, "node-1"));
        let root = authority.sign("root", &certificate(NAMES, "root"));
        let mut members = Members::planned(3);
        let flags = format!(
            "--client-cert-auth --trusted-ca-file={} --cert-file={} --key-file={} {FAST_PASSWORDS}",
            authority.file("ca.pem").display(),
            node.cert.display(),
            node.key.display()
        );
        for place in 0..3 {
            members.client_urls[place] = members.client_urls[place].replace("http:", "https:");
            members.start_one(place, &version, &Vec::from_iter(flags.split(' ')));
        }
        let connection = format!("--endpoints {} {}", members.client_urls[0], authority.flag());
        let as_root = |line| offline_line(&format!("{line} {connection} {}", root.flags())).run();
        let as_node =
            |line: &str| offline_line(&format!("{line} {connection} {}", node.flags())).run();
        for line in
            ["put k v --wait-for-server 60s", "user add root:secret --role root", "auth enable"]
        {
            as_root(line).expect(0);
        }

        let assert_is_denied = |line: &str, preview_code| {
            let preview = as_node(&format!("{line} --dry-run"));
            assert!(!preview.stderr_text().contains("permission for all steps"), "{preview}");
            assert_ends(preview, preview_code, &["the command would fail"]);
            let denied = as_node(&format!("{line} --yes"));
            assert_ends(denied, 7, &["the root role", "nothing was changed"])
        };
        // This preview also reads the keys, which is denied too.
        assert_ends(assert_is_denied("space reclaim", 7), 7, &["common name"]);
        members.stop(2);
        wait_for("a leader", || as_root("put k w").code == 0);
        assert_is_denied("member replace m3", 0);

        as_node("endpoint hashkv").expect(7);
    }
}
