//! Carries out the numbered steps for certificates, for a move to another cluster, and for a
//! restore from a bucket.

use std::fs;
use std::path::Path;

use super::{page, scripts, section};
use crate::support::{
    Authority, Cluster, Members, Program, Store, Terminal, certificate, count_keys, installed,
    newest, put, run, stdout_of, wait_for, write_keys,
};

fn steps(page: &str, heading: &str) -> Vec<String> {
    scripts(&section(page, heading))
}

/// A shell that finds the program in `PATH`, and stops at the first error. Loops of a page end with
/// the time limit.
fn shell(script: &str, folder: &Path) -> Program {
    let ours = Path::new(env!("CARGO_BIN_EXE_etcdtool")).parent().unwrap();
    let path = format!("{}:{}", ours.display(), std::env::var("PATH").unwrap());
    let program = Program::new("timeout", ["120", "sh", "-euc", script]);
    program.env("PATH", path).in_folder(folder)
}

/// Members with TLS between them and for clients. The members and the CA share a folder.
struct TlsCluster(Members);

impl TlsCluster {
    fn sh(&self, script: &str) -> Program {
        shell(script, self.0.folder())
            .env("ETCDTOOL_ENDPOINTS", self.0.client_urls.join(","))
            .env("ETCDTOOL_CACERT", "trusted.pem")
            .env("ETCDTOOL_CERT", "client.pem")
            .env("ETCDTOOL_KEY", "client-key.pem")
    }

    /// The member's `/etc/etcd/tls`.
    fn tls_folder(&self, place: usize) -> String {
        format!("{}/tls{place}", self.0.folder().display())
    }

    fn start(&mut self, place: usize) {
        let folder = self.tls_folder(place);
        let flags = ["--", "--peer-"].map(|prefix| {
            [
                format!("{prefix}cert-file={folder}/member.pem"),
                format!("{prefix}key-file={folder}/member-key.pem"),
                format!("{prefix}trusted-ca-file={folder}/trusted.pem"),
                format!("{prefix}client-cert-auth"),
            ]
        });
        let flags = Vec::from_iter(flags.iter().flatten().map(String::as_str));
        self.0.start_one(place, &newest(), &flags);
    }

    fn carry_out<'a>(&mut self, steps: impl IntoIterator<Item = &'a String>) {
        for step in steps {
            if !step.starts_with("# on each member") {
                self.sh(step).run().expect(0);
                continue;
            }
            let size = self.0.client_urls.len();
            for place in 0..size {
                let mut step = step.replace(" m1", &format!(" m{}", place + 1));
                if size == 1 {
                    step = step.replace("etcdtool member can-stop m1 --wait 10m &&\n", "");
                }
                let step = step.replace("https://10.0.0.1:2379", &self.0.client_urls[place]);
                let step = step.replace("/etc/etcd/tls", &self.tls_folder(place));
                for (number, part) in step.split("&&\nsystemctl restart etcd &&\n").enumerate() {
                    if number > 0 {
                        self.0.stop(place);
                        // The other two have a quorum, whatever their certificates are.
                        if size > 1 {
                            wait_for("a write", || self.sh("etcdtool put k v").run().code == 0);
                        }
                        self.start(place);
                    }
                    self.sh(part).run().expect(0);
                }
            }
        }
    }

    /// The certificates that the members send.
    fn certificates(&self) -> Vec<serde_json::Value> {
        let pinged = self.sh("etcdtool ping -o json").run().expect(0).json();
        let endpoints = pinged["endpoints"].as_array().unwrap().iter();
        endpoints.map(|it| it["tls"]["chain"][0].clone()).collect()
    }
}

#[test]
#[ignore = "needs: openssl"]
fn renewal_without_the_key_of_the_ca_keeps_the_working_keys() {
    let folder = tempfile::tempdir().unwrap();
    let renew = steps("security", "Renew the certificates");
    for (step, name) in renew.iter().zip(["m1-key.pem", "client-key.pem"]) {
        let key = folder.path().join(name);
        fs::write(&key, "working").unwrap();
        shell(step, folder.path()).run().expect(1);
        assert_eq!(fs::read_to_string(key).unwrap(), "working");
    }
}

#[test]
#[ignore = "needs: openssl"]
fn renewal_installs_a_key_only_with_its_certificate() {
    let folder = tempfile::tempdir().unwrap();
    Authority::new(folder.path(), "CA");
    let renew = steps("security", "Renew the certificates");
    let install = renew[2].replace("/etc/etcd/tls", "tls");
    fs::create_dir(folder.path().join("tls")).unwrap();
    for (mistake, code) in [("rm m1.pem", 1), ("cp m2.pem m1.pem", 1), ("", 0)] {
        let script = format!("{}\n{mistake}\n{install}", renew[0]);
        shell(&script, folder.path()).run().expect(code);
        assert_eq!(folder.path().join("tls/member-key.pem").exists(), code == 0);
    }
}

/// A new file would have another owner and mode, so that the client could not read its key.
#[test]
#[ignore = "needs: openssl"]
fn renewal_writes_into_the_existing_key_file() {
    let folder = tempfile::tempdir().unwrap();
    Authority::new(folder.path(), "CA");
    let key = folder.path().join("client-key.pem");
    fs::write(&key, "old").unwrap();
    let existing = fs::File::open(key).unwrap();
    let renew = steps("security", "Renew the certificates");
    shell(&renew[1], folder.path()).run().expect(0);
    assert!(std::io::read_to_string(existing).unwrap().contains("PRIVATE KEY"));
}

#[test]
#[ignore = "needs: openssl"]
fn expired_certificate_is_renewed_without_a_restart() {
    let mut members = Members::planned(1);
    members.client_urls[0] = members.client_urls[0].replace("http:", "https:");
    let authority = Authority::new(members.folder(), "CA");
    let mut expired = certificate(&["127.0.0.1"], "m1");
    expired.not_after = rcgen::date_time_ymd(2026, 1, 1);
    authority.sign("member", &expired);
    let mut cluster = TlsCluster(members);
    let setup = "cp ca.pem trusted.pem; mkdir tls0; cp member*.pem trusted.pem tls0";
    cluster.sh(setup).run().expect(0);
    cluster.start(0);
    let text = section("security", "Renew the certificates");
    let renew = scripts(&text);
    cluster.carry_out(&renew[..2]);
    let is_expired = || {
        let message = "the server's certificate expired on";
        assert!(text.contains(message));
        let get = cluster.sh("etcdtool get shop/currency").run();
        get.stderr_text().contains(message)
    };
    wait_for("the member", is_expired);
    let install = renew[2].replace("/etc/etcd/tls", "tls0");
    cluster.sh(&install).run().expect(0);
    let check = format!("{} --wait-for-server 1m", renew[3].trim_end());
    let checked = cluster.sh(&check).run().expect(0);
    assert!(checked.stdout_text().contains(" days left"), "{checked}");
    cluster.sh("cp tls-before.*/member*.pem tls0").run().expect(0);
    assert!(is_expired());
}

#[test]
#[ignore = "slow: many cases"]
fn certificates_and_their_ca_are_rotated_as_documented() {
    rotate_certificates_and_their_ca(3);
}

#[test]
#[ignore = "slow: many cases"]
fn ca_of_a_single_member_is_replaced_as_documented() {
    rotate_certificates_and_their_ca(1);
}

fn rotate_certificates_and_their_ca(size: usize) {
    let renew = section("security", "Renew the certificates");
    let renew = scripts(&renew.replace("--members 3", &format!("--members {size}")));
    let replace = steps("security", "Replace the CA");
    assert_eq!((renew.len(), replace.len()), (5, 3));
    let mut members = Members::planned(size);
    for url in members.client_urls.iter_mut().chain(&mut members.peer_urls) {
        *url = url.replace("http:", "https:");
    }
    Authority::new(members.folder(), "first CA");
    let mut cluster = TlsCluster(members);
    let setup = "for to in tls0 tls1 tls2 .; do mkdir -p $to; cp ca.pem $to/trusted.pem; done";
    cluster.sh(setup).run().expect(0);
    // These certificates expire sooner than the certificates in the guide.
    let first = Vec::from_iter(renew[..3].iter().map(|it| it.replace("-days 365", "-days 40")));
    cluster.carry_out(&first);
    (0..size).for_each(|place| cluster.start(place));
    wait_for("the cluster", || cluster.sh("etcdtool ping --cluster").run().code == 0);

    cluster.carry_out(&renew);
    for certificate in cluster.certificates() {
        assert!(certificate["days_left"].as_i64() > Some(360), "{certificate}");
    }

    for name in ["client.pem", "client-key.pem"] {
        let folder = cluster.0.folder();
        fs::copy(folder.join(name), folder.join(format!("old-{name}"))).unwrap();
    }
    let old_client = "etcdtool get k --cert old-client.pem --key old-client-key.pem";
    cluster.carry_out(&replace[..2]);
    assert_ne!(cluster.sh(&replace[2]).run().code, 0, "the old CA is still needed");
    cluster.carry_out(&renew);
    cluster.sh(old_client).run().expect(0);
    cluster.carry_out([&replace[2], &replace[1]]);
    cluster.sh("etcdtool put k new --cacert ca.pem").run().expect(0);
    let refused = cluster.sh(old_client).run().expect(3);
    assert!(refused.stderr_text().contains("certificate"), "{refused}");
}

#[test]
#[ignore = "full: older etcd"]
fn keys_are_moved_to_another_cluster_as_documented() {
    let steps = steps("mirror", "Move to another cluster");
    assert_eq!(steps.len(), 7);
    let [old, new] = [installed(&[3, 5]), newest()].map(|it| Cluster::start(&it, 1, &[]));
    let folder = tempfile::tempdir().unwrap();
    let carry_out = |steps: &[String]| {
        let script = steps.concat().replace("old:2379", &old.endpoints[0]);
        shell(&script.replace("new:2379", &new.endpoints[0]), folder.path()).run()
    };
    write_keys(&old, (0..300).map(|key| format!("app/{key}").into_bytes()), b"v");
    put(&old, "unrelated", "old");
    put(&new, "unrelated", "new");
    carry_out(&steps[..2]).expect(0);
    for line in ["put app/1 changed", "del app/2", "put app/leased v --ttl 10h"] {
        run(&old, line).expect(0);
    }
    carry_out(&steps[4..5]).expect(5);
    carry_out(&steps[2..]).expect(0);
    assert_eq!(count_keys(&new, "app/"), 300);
    assert_eq!(count_keys(&new, "__etcdtool/"), 0);
    assert_eq!(stdout_of(&new, "get app/1 --raw"), "changed");
    assert_eq!(stdout_of(&new, "get unrelated --raw"), "new");
    let lease = run(&new, "lease timetolive app/leased -o json").expect(0);
    let left = lease.json()["ttl"].as_i64().unwrap();
    assert!((35_000..=36_000).contains(&left), "{lease}");
    // The first step finds that the prefix is in use.
    carry_out(&steps[..1]).expect(5);
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn users_are_moved_to_another_cluster_as_documented() {
    let steps = steps("security", "Move users to another cluster");
    let version = crate::support::newest_since(&[3, 5]);
    let [old, new] = [(); 2].map(|()| Cluster::start(&version, 1, &[]));
    let folder = tempfile::tempdir().unwrap();
    // The example of the manual.
    let page = page("security");
    let (_, example) = page.split_once("```yaml\n").unwrap();
    let example = example.split("```").next().unwrap();
    fs::write(folder.path().join("auth.yaml"), example).unwrap();
    let script = "mkdir secrets; echo pw > secrets/alice.txt
        ROOT_PASSWORD=pw etcdtool --endpoints old:2379 auth apply auth.yaml\n";
    let script = (script.to_owned() + &steps.concat()).replace("old:2379", &old.endpoints[0]);
    let script = script.replace("new:2379", &new.endpoints[0]);
    shell(&script, folder.path()).run().expect(0);
    run(&new, "auth enable").expect(0);
    run(&new, "put shop/cart 1 --user alice:pw").expect(0);
    run(&new, "put motd 1 --user alice:pw").expect(7);
}

#[test]
#[ignore = "slow: MinIO"]
fn three_members_are_restored_from_a_bucket_as_documented() {
    let [encrypt, upload] = ["Encryption", "Object stores"].map(|it| steps("backup", it).remove(0));
    let save = [
        encrypt.lines().next().unwrap(),
        upload.lines().last().unwrap(),
        "etcdtool backup check s3://backups/etcd --identity key.txt",
    ];
    let save = save.join("\n");
    let mut print = steps("restore", "From a bucket or a directory of backups").remove(1);
    let shell = |script: &str, folder: &Path| {
        let script = script.replace("s3://backups/etcd", "s3://backups/three-members");
        Store::minio().serve(shell(&script, folder))
    };
    let mut members = Members::start(&newest(), 3, &[]);
    let folder = members.folder().to_owned();
    let save = shell(&format!("etcdtool put k saved\n{save}\netcdtool put k later"), &folder);
    save.env("ETCDTOOL_ENDPOINTS", members.client_urls.join(",")).run().expect(0);
    for place in 0..3 {
        members.stop(place);
        let url = format!("http://10.0.0.{}:2380", place + 1);
        print = print.replace(&url, &members.peer_urls[place]);
    }
    for end in ["", "-o table", "> /dev/null", "2> /dev/null | cat"] {
        let (shown, _) =
            Terminal::start(shell(&format!("{} {end}", print.trim_end()), &folder)).end();
        assert_eq!(shown.matches("not restored yet").count(), 1, "{shown}");
    }
    let printed = shell(&print, &folder).run().expect(0);
    let restores = printed.stdout_text().lines();
    let restores =
        restores.filter(|line| line.starts_with("etcdtool ") && line.contains(" restore "));
    for (place, restore) in restores.enumerate() {
        let restore = restore.replace("/var/lib/etcd/default", &format!("m{}", place + 1));
        shell(&restore, &folder).run().expect(0);
    }
    (0..3).for_each(|place| members.start_one(place, &newest(), &[]));
    // Older versions of etcd cause a warning.
    let verify = "etcdtool health --fail-on critical --deep --wait 1m; etcdtool get k";
    let verify = shell(verify, &folder);
    let verified = verify.env("ETCDTOOL_ENDPOINTS", members.client_urls.join(",")).run();
    assert!(verified.expect(0).stdout_text().ends_with("k\nsaved\n"));
}
