//! `export --format files`: a private directory that is complete or absent.

use std::ffi::OsStr;
use std::fs;
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::{MetadataExt, symlink};
use std::path::Path;

use rustix::process::Signal;

use super::SERVERS;
use crate::support::{
    Action, Finished, Program, Proxy, Running, binary, folder, offline_line, put,
    require_namespaces, run, stderr_of, tool, wait_for, words, write_keys,
};

/// Exports the keys below `prefix`, with these further words.
fn export(folder: &Path, prefix: &str, rest: &str) -> Finished {
    let line = format!("export --format files --prefix {prefix} --strip-prefix {prefix} {rest}");
    tool(SERVERS.newest(), words(&line)).in_folder(folder).run()
}

fn shell(folder: &Path, script: &str) -> String {
    let program = Program::new("sh", ["-ec", script]).in_folder(folder);
    program.run().expect(0).stdout_text().to_owned()
}

/// All files and directories below the folder, separated by spaces.
fn listing(folder: &Path) -> String {
    shell(folder, "find . -mindepth 1 | cut -c3- | LC_ALL=C sort | xargs").trim().to_owned()
}

#[test]
fn files_are_private_and_are_imported_as_the_same_keys() {
    let (server, folder) = (SERVERS.newest(), folder("export-files"));
    let keys: [(&[u8], &[u8]); 5] = [
        (b"a b", b"two\r\nlines\n"),
        (b"db-old", b""),
        (b"db/a/deep", b"\0\xff"),
        (b"db/host", b"db1"),
        (b"\xff", b"\xef\xbb\xbf"),
    ];
    for (name, value) in keys {
        write_keys(server, [[b"files/", name].concat()].into_iter(), value);
    }
    let report = export(&folder, "files/", "new/ -o json").expect(0).json();
    let new = folder.join("new");
    for (name, value) in keys {
        assert_eq!(fs::read(new.join(OsStr::from_bytes(name))).unwrap(), value);
    }
    assert_eq!(shell(&folder, "ls -A; find new -perm /077"), "new\n");
    assert_eq!((report["keys"].as_u64(), report["size"].as_u64()), (Some(5), Some(19)));
    let sums = "find * -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum";
    assert_eq!(report["sha256"], shell(&new, sums)[..64]);

    let content = || run(server, "get files/ --prefix --null").expect(0).stdout;
    let before = content();
    run(server, "del files/ --prefix").expect(0);
    let import = tool(server, words("import new --format files --add-prefix files/"));
    import.in_folder(&folder).run().expect(0);
    assert_eq!(content(), before);
}

#[test]
fn existing_directory_must_be_empty_and_is_not_replaced() {
    let (server, folder) = (SERVERS.newest(), folder("export-files-existing"));
    put(server, "existing/a/b", "1");
    shell(&folder, "mkdir current linked used; touch used/.keep file");
    symlink("linked", folder.join("link")).unwrap();
    let current = folder.join("current");
    let inode = current.metadata().unwrap().ino();

    export(&current, "existing/", ".").expect(0);
    assert_eq!(current.metadata().unwrap().ino(), inode);
    // Without --strip-prefix, the path is the whole key.
    let whole = tool(server, words("export link/ --format files --prefix existing/"));
    whole.in_folder(&folder).run().expect(0);
    for (rest, code, message) in [
        ("used --yes", 5, "used is not empty: it contains used/.keep"),
        ("file", 2, "not a directory"),
        ("missing/new", 2, "no such file or directory"),
    ] {
        let refused = export(&folder, "existing/", rest).expect(code);
        assert!(refused.stderr_text().contains(message), "{refused}");
    }
    stderr_of(tool(server, ["export", "", "--format", "files"]).in_folder(&folder), 2);
    let linked = "linked linked/existing linked/existing/a linked/existing/a/b";
    let all = format!("current current/a current/a/b file link {linked} used used/.keep");
    assert_eq!(listing(&folder), all);
}

#[test]
#[ignore = "needs: namespaces"]
fn empty_mount_point_gets_the_files() {
    require_namespaces(&["unshare", "-rm"]);
    let (server, folder) = (SERVERS.newest(), folder("export-files-mounted"));
    put(server, "mounted/a", "1");
    let script = r#"mkdir disk; mount -t tmpfs none disk
        "$0" export disk --format files --prefix mounted/ >&2; find disk -type f"#;
    let program = Program::new("unshare", ["-rm", "sh", "-ec", script, binary().to_str().unwrap()]);
    let listed = program.at(server).in_folder(&folder).run().expect(0);
    assert_eq!(listed.stdout_text(), "disk/mounted/a\n");
}

#[test]
fn key_that_cannot_be_a_file_leaves_nothing() {
    let (server, folder) = (SERVERS.newest(), folder("export-files-refused"));
    fs::create_dir(folder.join("empty")).unwrap();
    let long_path = vec!["x".repeat(250); 20].join("/");
    let cases = [
        ("z/../../escaped", "begins with a dot"),
        ("z/.hidden", "begins with a dot"),
        ("z//y", "empty path component"),
        ("z/", "empty path component"),
        ("", "empty path component"),
        ("/z", "slash to the end of --strip-prefix"),
        ("a/b/c", "hint: rename the key, or"),
        (&long_path, "the file system does not allow its name"),
    ];
    for (number, (name, reason)) in cases.into_iter().enumerate() {
        let prefix = format!("refused/{number}/");
        for name in ["a/b", "a/b-c", name] {
            put(server, &format!("{prefix}{name}"), "secret");
        }
        for target in ["new", "empty"] {
            let refused = export(&folder, &prefix, target).expect(1);
            let error = refused.stderr_text();
            assert!(error.contains(reason) && !error.contains("secret"), "{refused}");
            assert_eq!(listing(&folder), "empty", "{name}");
        }
    }
    let line = "export new --format files --prefix refused/0/ --strip-prefix refused/0/a/";
    let error = stderr_of(tool(server, words(line)).in_folder(&folder), 1);
    assert!(error.contains("does not have that prefix"), "{error}");
    assert_eq!(listing(&folder), "empty");
}

#[test]
fn keys_with_a_lease_are_left_out_as_in_a_tree() {
    let (server, folder) = (SERVERS.newest(), folder("export-files-leased"));
    put(server, "leased-files/a", "1");
    run(server, "lease grant 600 --id f11e5").expect(0);
    run(server, "put leased-files/lock x --lease f11e5").expect(0);

    let incomplete = export(&folder, "leased-files/", "default").expect(5);
    let message = "skipped 1 key with a lease, because files cannot hold leases";
    assert!(incomplete.stderr_text().contains(message), "{incomplete}");
    export(&folder, "leased-files/", "skip --skip-leased").expect(0);
    export(&folder, "leased-files/", "drop --leases drop").expect(0);
    assert_eq!(listing(&folder), "default default/a drop drop/a drop/lock skip skip/a");
}

#[test]
fn signal_leaves_no_files() {
    let (server, folder) = (SERVERS.newest(), folder("export-files-signal"));
    // The small keys fill the first page, so that files exist while the proxy holds the large keys.
    write_keys(server, (0..100).map(|number| format!("signal/{number:02}").into_bytes()), b"v");
    let keys = (0..40).map(|number| format!("signal/large{number}").into_bytes());
    write_keys(server, keys, &[b'v'; 100_000]);
    fs::create_dir(folder.join("empty")).unwrap();
    let proxy = Proxy::filtering(&server.endpoints[0], |_, before| match before {
        0..3_000_000 => Action::Forward,
        _ => Action::Hold,
    });
    for target in ["new", "empty"] {
        let line = format!("export {target} --format files --prefix signal/ --command-timeout 1m");
        let export = offline_line(&line);
        let export = export.env("ETCDTOOL_ENDPOINTS", proxy.endpoint()).in_folder(&folder);
        let running = Running::start(export);
        wait_for("the first file", || listing(&folder).contains("signal/00"));
        let (code, _, stderr) = running.signal(Signal::TERM);
        assert_eq!(code, 143, "{stderr}");
        assert_eq!(listing(&folder), "empty");
    }
}
