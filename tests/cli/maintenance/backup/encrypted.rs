//! `--encrypt-to`, `--compress` and `--identity` with files.

use std::path::PathBuf;

use age::secrecy::ExposeSecret;

use super::{SERVERS, create, listed, run};
use crate::conventions::schema::check;
use crate::maintenance::snapshot::Folder;
use crate::support::{Program, binary, offline_line, put, stderr_of, tool, words};

/// A key pair of age.
pub(super) struct Key {
    pub(super) public: String,
    pub(super) file: PathBuf,
    _folder: Folder,
}

impl Key {
    // This is the kind of key that `age-keygen` makes.
    #[allow(deprecated)]
    pub(super) fn new() -> Self {
        let (key, folder) = (age::x25519::Identity::generate(), Folder::new());
        let file = folder.path("key.txt");
        std::fs::write(&file, key.to_string().expose_secret()).unwrap();
        Self { public: key.to_public().to_string(), file, _folder: folder }
    }

    pub(super) fn encrypt(&self) -> String {
        format!("--encrypt-to {}", self.public)
    }

    pub(super) fn identity(&self) -> String {
        format!("--identity {}", self.file.display())
    }
}

#[test]
fn encrypted_backup_is_listed_checked_read_and_pruned() {
    let (server, folder) = (SERVERS.newest(), Folder::new());
    let (key, second, other) = (Key::new(), Key::new(), Key::new());
    put(server, "encrypted", "confidential");
    let flags = format!("{} {} --compress -o json", key.encrypt(), second.encrypt());
    let created = create(server, &folder, &flags).run().expect(0).json();
    check("backup-create", &created);
    let file = created["file"].as_str().unwrap();
    assert!(file.ends_with(".db.zst.age") && folder.names().len() == 2);
    let backup = &listed(&folder)[0];
    assert!(backup["encrypted"] == true && backup["error"].is_null(), "{backup}");
    let list = run("list", &folder, "").expect(0);
    assert!(list.stdout_text().contains("compressed, encrypted"), "{list}");

    // Without the key, the backup is neither good nor damaged.
    assert!(run("check", &folder, "").expect(1).stderr_text().contains("--identity"));
    assert!(
        run("check", &folder, &other.identity())
            .expect(2)
            .stderr_text()
            .contains("none of the keys in")
    );
    run("status", &folder, "").expect(0);
    run("verify", &folder, &key.identity()).expect(0);
    let temporary = Folder::new();
    let get = offline_line(&format!("get encrypted --from {file}"));
    let get = get.env("ETCDTOOL_IDENTITY", &second.file).env("TMPDIR", temporary.path(""));
    assert!(get.run().expect(0).stdout_text().contains("confidential"));
    assert!(temporary.names().is_empty());

    let plain = create(server, &folder, "--keep-last 1 --force").run().expect(0);
    assert_eq!(plain.stderr_text().matches("is encrypted, but").count(), 1, "{plain}");
    assert_eq!(folder.names().len(), 2);
    assert_eq!(listed(&folder)[0]["encrypted"], false);
}

#[test]
fn plain_text_is_refused_after_encrypted_backups() {
    let (server, folder, key) = (SERVERS.newest(), Folder::new(), Key::new());
    let saves = |flags: &str| drop(create(server, &folder, flags).run().expect(0));
    let assert_refused = || {
        let before = folder.names();
        for line in ["backup create .", "backup follow ."] {
            let program = crate::support::tool(server, words(line)).in_folder(&folder.path(""));
            assert!(stderr_of(program, 5).contains("add --encrypt-to"));
            assert_eq!(folder.names(), before);
        }
    };
    saves(&key.encrypt());
    assert_refused();
    saves("--pipe cksum");
    assert_refused();
    saves("--force");

    // One encrypted backup does not stop a plain job, but two do.
    saves(&key.encrypt());
    saves("");
    saves(&key.encrypt());
    saves(&key.encrypt());
    assert_refused();
}

/// Also without a private key.
#[test]
#[ignore = "slow, plain: takes several seconds"]
fn prune_keeps_the_last_intact_backup_if_a_newer_one_has_decayed() {
    let server = SERVERS.newest();
    for flags in [String::new(), Key::new().encrypt() + " --compress"] {
        let folder = Folder::new();
        let files = [(); 3].map(|()| {
            let created = create(server, &folder, &format!("{flags} -o json")).run();
            PathBuf::from(created.expect(0).json()["file"].as_str().unwrap())
        });
        let mut bytes = std::fs::read(&files[2]).unwrap();
        let middle = bytes.len() / 2;
        bytes[middle] ^= 1;
        std::fs::write(&files[2], bytes).unwrap();

        let pruned = run("prune", &folder, "--keep-last 1").expect(0);
        assert!(pruned.stderr_text().contains("checksum is wrong"), "{pruned}");
        assert_eq!(files.each_ref().map(|it| it.exists()), [false, true, true]);
        assert_eq!(listed(&folder)[1]["error"], "the checksum is wrong");
    }
}

#[test]
fn encrypted_snapshot_without_its_json_file_is_mentioned() {
    let folder = Folder::new();
    stderr_of(create(SERVERS.newest(), &folder, &Key::new().encrypt()), 0);
    let json = folder.names().into_iter().find(|it| it.ends_with(".json"));
    std::fs::remove_file(folder.path(&json.unwrap())).unwrap();
    let list = run("list", &folder, "").expect(0);
    assert!(list.stderr_text().contains("ignoring 1 snapshot"), "{list}");
}

#[test]
fn backups_of_a_rotated_key_stay_readable() {
    let server = SERVERS.newest();
    let folder = Folder::new();
    let [old, new, other] = [(); 3].map(|()| Key::new());
    let encrypt_to = |keys: &str| {
        let directory = folder.path("");
        let line = ["backup", "create", directory.to_str().unwrap()];
        tool(server, line.into_iter().chain(["--encrypt-to", keys]))
    };
    stderr_of(encrypt_to("# no key\n"), 2);
    let with_comma = stderr_of(encrypt_to(&format!("{},{}", old.public, new.public)), 2);
    assert!(with_comma.contains("with spaces"), "{with_comma}");
    assert!(folder.names().is_empty());

    stderr_of(encrypt_to(&old.public), 0);
    let both = format!("# rotated\n{}\n{}\n", old.public, new.public);
    stderr_of(encrypt_to(&both), 0);
    for key in [&old, &new] {
        run("check", &folder, &key.identity()).expect(0);
    }
    stderr_of(encrypt_to(&new.public), 0);
    let all = format!("--all {} {}", old.identity(), new.identity());
    run("check", &folder, &all).expect(0);

    let one_missing = format!("--identity missing.txt {}", new.identity());
    let warned = stderr_of(super::program("check", &folder, &one_missing), 0);
    assert!(warned.contains("missing.txt"), "{warned}");
    let wrong = format!("{} {}", old.identity(), other.identity());
    let refused = stderr_of(super::program("check", &folder, &wrong), 2);
    assert!(refused.contains("key.txt or "), "{refused}");
}

#[test]
fn printed_commands_name_each_key_file_but_no_pipe() {
    let folder = Folder::new();
    let [key, other] = [(); 2].map(|()| Key::new());
    stderr_of(create(SERVERS.newest(), &folder, &key.encrypt()), 0);
    let script = format!(
        r#"flags='--members m1=http://127.0.0.1:1,m2=http://127.0.0.1:2'
        "$0" backup restore . --identity <(cat {0}) {1} $flags
        "$0" snapshot restore <(cat *.age) --identity {0} $flags"#,
        key.file.display(),
        other.identity()
    );
    let bash = Program::new("bash", ["-ec", &script, binary().to_str().unwrap()]);
    let printed = bash.in_folder(&folder.path("")).run().expect(0);
    let lines = printed.stdout_text().lines();
    let commands: Vec<_> = lines.filter(|it| it.starts_with("etcdtool ")).collect();
    let keys = format!("--identity KEY-FILE {} ", other.identity());
    assert!(
        commands.len() == 4
            && commands[0].contains(&keys)
            && commands[2].contains("restore FILE ")
            && !commands.concat().contains("/dev/fd"),
        "{printed}"
    );
    assert_eq!(printed.stderr_text().matches("placeholder").count(), 2);
}

#[test]
fn post_quantum_key_is_read_from_a_pipe() {
    let (folder, key) = (Folder::new(), age::pq::Identity::generate());
    let encrypt = format!("--encrypt-to {}", key.to_public());
    stderr_of(create(SERVERS.newest(), &folder, &encrypt), 0);
    let check = super::program("check", &folder, "--identity /dev/stdin");
    stderr_of(check.stdin(key.to_string().expose_secret()), 0);
}

#[test]
fn changed_or_incomplete_encrypted_file_is_damaged() {
    let (server, folder, key) = (SERVERS.newest(), Folder::new(), Key::new());
    let flags = format!("{} -o json", key.encrypt());
    let created = create(server, &folder, &flags).run().expect(0).json();
    let file = created["file"].as_str().unwrap();
    let mut bytes = std::fs::read(file).unwrap();
    for length in [30, 150, bytes.len() - 1] {
        let check = offline_line(&format!("snapshot check - {}", key.identity()));
        let damaged = stderr_of(check.stdin(&bytes[..length]), 6);
        assert!(damaged.contains("the encrypted file is incomplete"), "{damaged}");
    }
    bytes[1000] ^= 1;
    std::fs::write(file, bytes).unwrap();
    run("status", &folder, "").expect(0);
    stderr_of(offline_line(&format!("backup check {file} {}", key.identity())), 6);
    run("status", &folder, "").expect(6);
}

#[test]
fn mistakes_in_the_settings_write_no_plain_text() {
    let (server, folder, key) = (SERVERS.newest(), Folder::new(), Key::new());
    let private = std::fs::read_to_string(&key.file).unwrap();
    let zeros = bech32::encode::<bech32::Bech32>(bech32::Hrp::parse("age").unwrap(), &[0; 32]);
    for recipient in ["''", &key.public[..40], &private, "key.txt", &zeros.unwrap()] {
        let refused = stderr_of(create(server, &folder, &format!("--encrypt-to {recipient}")), 2);
        assert!(refused.contains("needs a public key") && !refused.contains(&private), "{refused}");
    }
    create(server, &folder, &format!("--encrypt {}", key.public)).run().expect_unknown(2);
    stderr_of(create(server, &folder, &format!("--pipe cat {}", key.encrypt())), 2);
    for name in ["ETCDTOOL_ENCRYPT_TO", "ETCDTOOL_ENCYRPT_TO", "ETCDCTL_RECIPIENT"] {
        let refused = stderr_of(create(server, &folder, "").env(name, &key.public), 2);
        assert!(refused.contains("would not be encrypted"), "{refused}");
    }
    assert!(folder.names().is_empty());
}

#[test]
#[ignore = "needs: age"]
fn program_age_opens_our_files_and_the_reverse() {
    let (server, key) = (SERVERS.newest(), Key::new());
    let age = |flags: &str, input: &[u8]| {
        let program = Program::new("age", words(flags)).stdin(input);
        program.run().expect(0).stdout
    };
    let save = format!("snapshot save - {}", key.encrypt());
    let ours = tool(server, words(&save)).run().expect(0).stdout;
    let plain = age(&format!("--decrypt {}", key.identity()), &ours);
    stderr_of(offline_line("snapshot check -").stdin(&*plain), 0);
    // As an editor on Windows saves it.
    let text = std::fs::read_to_string(&key.file).unwrap();
    std::fs::write(&key.file, format!("\u{feff}# comment\r\n{text}\r\n")).unwrap();
    for armor in ["", "--armor"] {
        let theirs = age(&format!("{armor} --recipient {}", key.public), &plain);
        let check = offline_line(&format!("snapshot check - {}", key.identity()));
        stderr_of(check.stdin(theirs), 0);
    }
}

#[test]
fn files_of_earlier_releases_and_other_programs_are_treated_as_before() {
    let (server, folder) = (SERVERS.newest(), Folder::new());
    let record = r#"{"format": "etcdtool-backup", "format_version": 1, "cluster_id": "a", "time": "2020-01-01T00:00:00Z",
        "endpoint": "e", "etcd_version": "3.5.0", "revision": 5, "keys": null, "size": 9, "sha256": "00", "piped": true}"#;
    for name in ["etcd-20200101T000000Z-a", "etcd-20200102T000000Z-a"] {
        std::fs::write(folder.path(&format!("{name}.json")), record).unwrap();
        std::fs::write(folder.path(&format!("{name}.db.age")), "from --pipe").unwrap();
    }
    run("prune", &folder, "--keep-last 1").expect(0);
    assert_eq!(folder.names().len(), 3);
    let backups = listed(&folder);
    assert!(backups.len() == 1 && backups[0]["error"].is_null(), "{backups:?}");
    // Earlier releases still read the JSON file of a plain backup.
    let created = create(server, &folder, "-o json").run().expect(0).json();
    assert_eq!(created["backup"]["format_version"], 1);
}

#[test]
fn secret_instead_of_the_name_of_its_file_is_not_repeated() {
    let (server, folder, key) = (SERVERS.newest(), Folder::new(), Key::new());
    let save = format!("snapshot save saved.db.age {}", key.encrypt());
    stderr_of(tool(server, words(&save)).in_folder(&folder.path("")), 0);
    let private = std::fs::read_to_string(&key.file).unwrap();
    let pem = "-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2Vw\n-----END PRIVATE KEY-----";
    for (variable, value, secret, line) in [
        ("IDENTITY", &*private, &*private, "snapshot status saved.db.age"),
        ("KEY", pem, "MC4CAQ", "get k"),
        ("PASSWORD_FILE", "hunter2", "hunter2", "get k --user root"),
        ("AUTH_JWT_TOKEN_FILE", "eyJh.eyJz.c2ln", "c2ln", "get k"),
    ] {
        for line in [line, "config explain"] {
            let program = tool(server, words(line)).in_folder(&folder.path(""));
            let program = if variable == "KEY" {
                program.env("ETCDTOOL_CERT", "saved.db.age")
            } else {
                program
            };
            let finished = program.env(&format!("ETCDTOOL_{variable}"), value).run();
            let output = [finished.stdout_text(), finished.stderr_text()].concat();
            assert!(output.contains("(hidden") && !output.contains(secret), "{finished}");
        }
    }
}
