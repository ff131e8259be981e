//! A move to another cluster: `mirror --once`, then `diff`.

use std::sync::mpsc::channel;
use std::time::Duration;

use rustix::process::Signal;

use super::{cluster, once, start};
use crate::support::{
    AUTO_TLS, Action, Authority, Member, NAMES, Proxy, Running, Terminal, certificate, folder,
    newest, run, tool, wait_for, words, write_keys,
};

#[test]
fn mirror_warns_of_dropped_leases() {
    let (source, destination) = (cluster(), cluster());
    let mut mirror = start(&source, &destination, "--leases drop");
    mirror.wait_for_stderr("copied all keys");
    run(&source, "put leader a --ttl 10m").expect(0);
    mirror.wait_for_stderr("no lease at the destination");
    wait_for("the key", || run(&destination, "get leader --exit-code").code == 0);
    mirror.signal(Signal::INT);
    run(&source, "put other a --ttl 10m").expect(0);
    for flags in ["--leases drop --dry-run", "--leases drop -o json"] {
        let finished = once(&source, &destination, flags).expect(0);
        let warning = "2 leased keys have no lease at the destination";
        assert!(finished.stderr_text().contains(warning), "{finished}");
    }
}

#[test]
fn diff_ignores_checkpoints_unless_their_prefix_is_named() {
    let (source, destination) = (cluster(), cluster());
    let url = &destination.endpoints[0];
    run(&source, "put k/a 1").expect(0);
    let terminal = Terminal::start(tool(&source, ["mirror", "--once", url]));
    let (shown, _) = terminal.end();
    assert!(shown.contains("mirrored: 1 written, 0 deleted, up to revision 2"), "{shown}");
    once(&source, &destination, "--prefix k/ --checkpoint-key own").expect(0);
    run(&source, &format!("diff {url}")).expect(0);
    run(&source, &format!("diff {url} --prefix __etcdtool/")).expect(5);
}

#[test]
#[ignore = "full: faults and timeouts"]
fn mirror_once_ends_at_a_certificate_that_is_refused_later() {
    let folder = folder("mirror-refused-later");
    let [trusted, other] =
        ["trusted", "other"].map(|name| Authority::new(&folder.join(name), name));
    let [shown, untrusted] =
        [&trusted, &other].map(|it| it.sign("server", &certificate(NAMES, "server")));
    let cert = format!("--cert-file={}", shown.cert.display());
    let key = format!("--key-file={}", shown.key.display());
    let (source, mut destination) = (cluster(), Member::start(&newest(), &[AUTO_TLS, &cert, &key]));
    write_keys(&source, (0..2_000).map(|key| format!("k/{key}").into_bytes()), b"v");
    let (sender, held) = channel();
    let address = destination.url.trim_start_matches("https://");
    let proxy = Proxy::filtering(address, move |_, before| {
        // The responses to some hundred transactions.
        if before < 20_000 {
            return Action::Forward;
        }
        let _ = sender.send(());
        Action::Hold
    });
    let line = format!(
        "mirror --once --max-changes 1 https://{} --dest-cacert {}",
        proxy.endpoint(),
        trusted.file("ca.pem").display()
    );
    let mirror = Running::start(tool(&source, words(&line)));
    held.recv_timeout(Duration::from_mins(1)).unwrap();
    // Without a restart, the mirror would resume its TLS session and receive no certificate.
    destination.end(Signal::KILL);
    std::fs::copy(&untrusted.cert, &shown.cert).unwrap();
    std::fs::copy(&untrusted.key, &shown.key).unwrap();
    destination.restart();
    let (code, _, stderr) = mirror.end();
    assert_eq!(code, 3, "{stderr}");
    assert!(stderr.contains("certificate"), "{stderr}");
}
