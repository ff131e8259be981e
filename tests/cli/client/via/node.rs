//! `config import-kube --via ssh://`, on a node whose keys only sudo reads.
//!
//! sshd is real, and has namespaces of its own for mounts and processes. sudo is a stand-in, which
//! gets its permissions from a user namespace.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use super::ssh::{Site, append};
use crate::support::{Bastion, Program, free_url, offline_line, stderr_of, words, write_script};

const NODE: &str = r#"cd "$(dirname "$0")"
mount --bind passwd /etc/passwd
pki="$PWD/etc/it's kubernetes/pki"
(exec -a kube-apiserver bash -c 'sleep 600; :' "--etcd-servers=$(<url)" "--etcd-cafile=$pki/etcd/ca.crt" \
    "--etcd-certfile=$pki/apiserver-etcd-client.crt" --etcd-keyfile "$pki/apiserver-etcd-client.key" \
    "--encryption-provider-config=$pki/encryption.yaml") </dev/null &>/dev/null &
until grep -q etcd-servers /proc/$!/cmdline; do :; done
exec "$@"
"#;
const SUDO: &str = r#"#!/bin/sh
[ -e "$HOME/allowed" ] || { echo "sudo: a password is required" >&2; exit 1; }
echo "$*" >>"$HOME/sudo.log"
shift
exec unshare -r "$@"
"#;

fn write(path: &Path, content: &[u8], mode: u32) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, content).unwrap();
    fs::set_permissions(path, fs::Permissions::from_mode(mode)).unwrap();
}

/// Replaces the SSH host. Returns the home of its user.
fn make_node(site: &mut Site) -> PathBuf {
    let (folder, node) = (site.members.folder(), site.members.folder().join("node"));
    let keys =
        PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cli/kube/encryption.yaml"));
    for (source, name, mode) in [
        (folder.join("ca.pem"), "etcd/ca.crt", 0o644),
        (folder.join("client.pem"), "apiserver-etcd-client.crt", 0o644),
        (folder.join("client-key.pem"), "apiserver-etcd-client.key", 0),
        (keys, "encryption.yaml", 0),
    ] {
        write(&node.join("etc/it's kubernetes/pki").join(name), &fs::read(source).unwrap(), mode);
    }
    write(&node.join("url"), site.members.client_urls[0].as_bytes(), 0o644);
    let id = Program::new("id", ["-u", "daemon"]).run().expect(0);
    let id = id.stdout_text().trim();
    write(
        &node.join("passwd"),
        format!("daemon:x:{id}:{id}::{}:/bin/sh\n", node.display()).as_bytes(),
        0o644,
    );
    write(&node.join("start"), NODE.as_bytes(), 0o644);
    fs::create_dir_all(node.join("bin")).unwrap();
    write_script(&node.join("bin/sudo"), SUDO);
    let enter = format!("{} unshare -mpf --mount-proc bash {}/start", site.enter, node.display());
    site.bastion = Bastion::start(&Vec::from_iter(words(&enter)));
    append(
        &site.bastion,
        "sshd_config",
        &format!("SetEnv PATH={}/bin:/usr/bin:/bin", node.display()),
    );
    node
}

#[test]
#[ignore = "full: sshd"]
fn keys_of_a_node_are_read_with_sudo_and_stay_there() {
    let mut site = Site::start(3);
    let node = make_node(&mut site);
    let objects = include_bytes!("../../kube/before.jsonl.zst");
    site.inside("import -").stdin(objects.as_slice()).run().expect(0);
    let home = tempfile::tempdir().unwrap();
    fs::create_dir(home.path().join("backups")).unwrap();
    let tool = |line: &str| {
        let program = site.bastion.client(offline_line(line)).in_folder(home.path());
        let program = program.env("HOME", home.path()).env("ETCDTOOL_CONFIG", "config.toml");
        program.env("ETCDTOOL_DIAL_TIMEOUT", "20s").env("ETCDTOOL_COMMAND_TIMEOUT", "60s")
    };
    let import = "config import-kube prod --via ssh://bastion";
    let refused = stderr_of(tool(import), 7);
    for text in [
        "daemon ALL=(root) NOPASSWD: /bin/cat /",
        r"it's\ kubernetes/pki/encryption.yaml",
        "ssh -t bastion",
    ] {
        assert!(refused.contains(text), "{refused}");
    }

    fs::write(node.join("allowed"), "").unwrap();
    tool(import).run().expect(0);
    fs::remove_file(node.join("sudo.log")).unwrap();
    let log_ins = site.bastion.log_ins();
    tool("health --context prod --sample 0 --fail-on critical").run().expect(0);
    assert_eq!(site.bastion.log_ins(), log_ins + 1);
    let log = fs::read_to_string(node.join("sudo.log")).unwrap();
    assert!(!log.is_empty() && log.lines().all(|line| line.ends_with("client.key")), "{log}");
    let secrets = tool("kube get secrets -n shop --context prod -o yaml").run().expect(0);
    assert!(secrets.stdout_text().contains("kind: Secret"), "{secrets}");
    tool("backup create backups --context prod -vv").run().expect(0);

    let key = fs::read_to_string(site.members.folder().join("client-key.pem")).unwrap();
    let folders =
        [home.path().to_owned(), site.bastion.file("tmp")].map(|it| it.display().to_string());
    let search = [
        "-rlF",
        "-e",
        key.lines().nth(1).unwrap(),
        "-e",
        "EncryptionConfiguration",
        &folders[0],
        &folders[1],
    ];
    Program::new("grep", search).run().expect(1);
}

#[test]
#[ignore = "full: sshd"]
fn context_of_a_node_explains_what_does_not_work() {
    let mut site = Site::start(1);
    let node = make_node(&mut site);
    fs::write(node.join("allowed"), "").unwrap();
    append(&site.bastion, "sshd_config", "MaxSessions 1");
    let home = tempfile::tempdir().unwrap();
    let tool = |line: &str| {
        let program = site.bastion.client(offline_line(line)).in_folder(home.path());
        program
            .env("ETCDTOOL_CONFIG", "config.toml")
            .env("ETCDTOOL_DIAL_TIMEOUT", "20s")
            .env("ETCDTOOL_COMMAND_TIMEOUT", "60s")
    };
    let imported = stderr_of(tool("config import-kube prod --via ssh://bastion"), 0);
    assert!(imported.contains("saved, but etcd has no Kubernetes objects"), "{imported}");

    let objects = include_bytes!("../../kube/before.jsonl.zst");
    site.inside("import -").stdin(objects.as_slice()).run().expect(0);
    let working = stderr_of(tool("config import-kube second --via ssh://bastion"), 0);
    assert!(!working.contains("warning"), "{working}");
    let warning = "before you run kubectl, check that its current context";
    tool("snapshot save monday.db --context prod").run().expect(0);
    let restored = stderr_of(tool("kube restore ns/shop --from monday.db --context prod"), 0);
    assert_eq!(restored.matches(warning).count(), 1, "{restored}");

    // No member listens on the node's own address.
    tool("config set second endpoints=https://127.0.0.1:2379").run().expect(0);
    let down = stderr_of(tool("get k --context second"), 3);
    assert!(
        down.contains("--context second --endpoints") && !down.contains("config set"),
        "{down}"
    );

    let hint = "reach the other members through the node";
    for (line, code) in [("health", 6), ("ping", 3)] {
        let checked = stderr_of(tool(&format!("{line} --context second")), code);
        assert!(checked.contains(hint), "{checked}");
    }
    let defrag = stderr_of(tool("defrag --context second"), 3);
    assert!(!defrag.contains(hint), "{defrag}");

    let off =
        format!("health --context prod --via ssh://{}", free_url().trim_start_matches("http://"));
    let metrics = tool(&format!("{off} -o metrics")).run().expect(6);
    assert!(metrics.stdout_text().contains("verdict=\"unknown\"} 1"), "{metrics}");
    assert_eq!(tool(&format!("{off} -o json")).run().json()["verdict"], "unknown");
}
