//! A directory as a source of keys: `import` and `diff` with `--format files`.

use std::fs::{self, Permissions};
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};

use tempfile::TempDir;

use crate::support::{
    Finished, Program, Servers, count_keys, put, run, stdout_of, tool, words, write_keys,
    write_script,
};

pub(super) static SERVERS: Servers = Servers::new();

/// A temporary folder in which commands run.
pub(super) struct Checkout(TempDir);

impl Checkout {
    /// Creates the files, each with the content `1`.
    pub(super) fn with(names: &[&str]) -> Self {
        let checkout = Self(tempfile::tempdir().unwrap());
        for name in names {
            checkout.write(name, b"1");
        }
        checkout
    }

    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    pub(super) fn write(&self, name: &str, bytes: &[u8]) {
        let path = self.path(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, bytes).unwrap();
    }

    pub(super) fn link(&self, name: &str, target: impl AsRef<Path>) {
        symlink(target, self.path(name)).unwrap();
    }

    pub(super) fn command(&self, line: &str) -> Program {
        tool(SERVERS.newest(), words(line)).in_folder(self.0.path())
    }

    pub(super) fn run(&self, line: &str) -> Finished {
        self.command(line).run()
    }

    /// Checks that `import`, its preview and `diff` fail with the message, and that no key with the
    /// prefix is written.
    fn expect_error(&self, arguments: &str, prefix: &str, code: i32, message: &str) {
        for command in ["import --add-prefix", "import --dry-run --add-prefix", "diff --new-prefix"]
        {
            let failed = self.run(&format!("{command} {prefix} {arguments}")).expect(code);
            assert!(failed.stderr_text().contains(message), "{failed}");
        }
        assert_eq!(count_keys(SERVERS.newest(), prefix), 0);
    }
}

fn keys(prefix: &str) -> String {
    stdout_of(SERVERS.newest(), &format!("get {prefix} --prefix --keys-only"))
}

#[test]
fn each_file_is_a_key_with_its_bytes() {
    let server = SERVERS.newest();
    let checkout = Checkout::with(&["config/.gitignore", "config/.git/HEAD", "config/a/.swap"]);
    let files: [(&str, &[u8]); 5] = [
        ("a.b", b"\xef\xbb\xbfa\r\n"),
        ("a/b", b"old\n"),
        ("a0", b""),
        ("member/snap/db", b"\0\xff"),
        ("ü.gz", b"\x1f\x8b\x08\0\0\0\0\0\0\x03\x03\0\0\0\0\0\0\0\0\0"),
    ];
    for (name, bytes) in files {
        checkout.write(&format!("config/{name}"), bytes);
    }
    checkout.run("import config/ --format files --add-prefix bytes/").expect(0);
    assert_eq!(count_keys(server, "bytes/"), 5);
    for (name, bytes) in files {
        let value = run(server, &format!("get bytes/{name} --raw")).expect(0);
        assert_eq!(value.stdout, bytes, "{name}");
    }

    run(server, "put bytes/lock holder --ttl 1h").expect(0);
    let diff = "diff config/ --format files --new-prefix bytes/ --skip-leased --values";
    assert_eq!(checkout.run(diff).expect(0).stdout_text(), "");
    checkout.run("export bytes.jsonl --prefix bytes/").expect(0);
    checkout.run(&format!("{diff} bytes.jsonl")).expect(0);
    put(server, "bytes/a/b", "new\n");
    let shown = checkout.run(diff).expect(5);
    for text in ["~ bytes/a/b\n", "-old\n", "+new\n"] {
        assert!(shown.stdout_text().contains(text), "{shown}");
    }
    let all = checkout.run("diff config/ --format files --summary").expect(5);
    assert!(all.stderr_text().contains("--new-prefix"), "{all}");
}

#[test]
fn mounted_config_map_is_read_through_its_links() {
    let checkout = Checkout::with(&["mount/..2027_01/port", "mount/..2027_01/db/host"]);
    checkout.link("mount/..data", "..2027_01");
    checkout.link("mount/port", "..data/port");
    checkout.link("mount/db", "..data/db");
    checkout.link("mount/.#broken", "gone");
    checkout.link("mount/.loop", ".");
    checkout.link("mount/.outside", "..");
    checkout.link("current", "mount");
    checkout.run("import current --format files --add-prefix mounted/").expect(0);
    assert_eq!(keys("mounted/"), "mounted/db/host\nmounted/port\n");
}

#[test]
fn link_that_leaves_the_directory_needs_force() {
    let checkout = Checkout::with(&["config/a", "config/.git/config", "config-private/token"]);
    checkout.link("config/.hidden", "../config-private");
    let absolute = checkout.path("config-private/token");
    for target in [absolute.to_str().unwrap(), ".hidden/token", ".git/config", "../config-private"]
    {
        let _ = fs::remove_file(checkout.path("config/link"));
        checkout.link("config/link", target);
        checkout.expect_error(
            "config --format files",
            "leaving/",
            1,
            "config/link points outside config",
        );
    }

    let forced = checkout.run("import config --format files --add-prefix leaving/ --force -q");
    assert!(forced.expect(0).stderr_text().contains("followed 1 link leading out of config"));
    assert_eq!(keys("leaving/"), "leaving/a\nleaving/link/token\n");
    checkout.run("diff config --format files --new-prefix leaving/ --force").expect(0);
}

#[test]
fn unsound_directory_fails_before_the_first_write() {
    let checkout = Checkout::with(&["empty/sub/.gitkeep", "mutual/b/a", "mutual/c/a", "loop/z/a"]);
    for name in ["broken", "itself", "pipe", "huge", "many"] {
        checkout.write(&format!("{name}/a"), b"1");
    }
    checkout.link("broken/z", "gone");
    checkout.link("itself/z", "z");
    checkout.link("loop/z/up", "..");
    checkout.link("mutual/b/next", "../c");
    checkout.link("mutual/c/next", "../b");
    Program::new("mkfifo", [checkout.path("pipe/z")]).run().expect(0);
    fs::File::create(checkout.path("huge/z")).unwrap().set_len(65 << 20).unwrap();
    for number in 0..18 {
        let file = fs::File::create(checkout.path(&format!("many/{number}"))).unwrap();
        file.set_len(60 << 20).unwrap();
    }
    for (name, message) in [
        ("empty", "empty has no files"),
        ("broken", "cannot follow the link broken/z"),
        ("itself", "cannot follow the link itself/z"),
        ("loop", "it forms a loop"),
        ("mutual", "it forms a loop"),
        ("pipe", "it is not a regular file"),
        ("huge", "longer than 64 MiB"),
        ("many", "total more than 1 GiB"),
    ] {
        checkout.expect_error(&format!("{name} --format files --force"), "unsound/", 1, message);
    }
}

#[test]
fn unreadable_file_or_folder_fails_before_the_first_write() {
    let checkout = Checkout::with(&["config/a", "config/sub/file", "config/.hidden/a"]);
    let set_mode = |name: &str, mode: u32| {
        fs::set_permissions(checkout.path(name), Permissions::from_mode(mode)).unwrap();
    };
    let import = || {
        let command = checkout.command("import config --format files --add-prefix unreadable/");
        command.without_privileges().run()
    };
    set_mode("config/.hidden", 0);
    for name in ["config/sub/file", "config/sub"] {
        set_mode(name, 0);
        let failed = import().expect(1);
        set_mode(name, 0o700);
        assert!(failed.stderr_text().contains(&format!("cannot read {name}")), "{failed}");
    }
    assert_eq!(count_keys(SERVERS.newest(), "unreadable/"), 0);
    import().expect(0);
    set_mode("config/.hidden", 0o700);
}

#[test]
fn wrong_arguments_for_a_directory_are_usage_errors() {
    let checkout = Checkout::with(&["config/a"]);
    for (arguments, message) in [
        ("config", "use --format files"),
        ("config --format tree", "use --format files"),
        ("confg --format files", "confg"),
        ("config/a --format files", "--format files needs a directory"),
        ("config --format files --encoding latin1", "--encoding has no effect"),
    ] {
        checkout.expect_error(arguments, "usage/", 2, message);
    }
}

#[test]
fn keys_that_no_file_can_stand_for_are_left_alone() {
    let server = SERVERS.newest();
    let checkout = Checkout::with(&["config/db/host"]);
    let others = ["", ".version", "a/../b", "a//b", "a/", "a\0", &"x".repeat(256)];
    let names = others.iter().chain(&["db", "old"]);
    write_keys(server, names.map(|name| format!(".alone/{name}").into_bytes()), b"1");

    let diff = "diff config --format files --new-prefix .alone/";
    let shown = checkout.run(diff).expect(5);
    assert_eq!(shown.stdout_text(), "+ .alone/db\n- db/host\n+ .alone/old\n");
    let import = "import config --format files --prune --max-deletes 2 --add-prefix .alone";
    checkout.run(&format!("{import}/")).expect(0);
    assert_eq!(count_keys(server, ".alone/"), others.len() as u64 + 1);
    let written = put(server, ".alone/.version", "2");
    checkout.run(diff).expect(0);
    let reversed =
        format!("diff rev={written} config --format files --prefix .alone/ --new-prefix=");
    checkout.run(&reversed).expect(0);

    let without_slash = checkout.run(import).expect(5);
    assert!(without_slash.stderr_text().contains("use --add-prefix .alone/"), "{without_slash}");
}

#[test]
fn only_the_part_after_the_prefix_must_be_a_file_name() {
    let checkout = Checkout::with(&["config/db/host"]);
    put(SERVERS.newest(), "/rooted/db/host", "2");
    let diff = |flags: &str| checkout.run(&format!("diff config --format files {flags}")).expect(5);
    for flags in ["--new-prefix /rooted/", "--prefix db --new-prefix /rooted/db"] {
        assert_eq!(diff(flags).stdout_text(), "~ /rooted/db/host\n", "{flags}");
    }
    let missed = diff("--prefix /rooted/");
    assert_eq!(missed.stdout_text(), "+ /rooted/db/host\n");
    assert!(missed.stderr_text().contains("--new-prefix"), "{missed}");
}

#[test]
fn added_prefix_with_a_missing_or_doubled_slash_is_refused() {
    let checkout = Checkout::with(&["config/port"]);
    for (flags, code) in [
        ("glued", 5),
        ("glued --dry-run", 5),
        ("glued/v2", 5),
        ("glued//", 5),
        ("glued/", 0),
        ("glued/db-", 0),
        ("glued/number --strip-prefix port", 0),
    ] {
        checkout.run(&format!("import config --format files --add-prefix {flags}")).expect(code);
    }
    assert_eq!(keys("glued"), "glued/db-port\nglued/number\nglued/port\n");
}

/// As after `sudo -u` in another user's home.
#[test]
fn directory_and_script_below_a_closed_folder_are_used() {
    let checkout = Checkout::with(&["home/project/config/port"]);
    write_script(&checkout.path("home/project/deploy.sh"), "#!/bin/sh\n");
    for line in
        ["import config --format files --add-prefix closed/", "lock closed-lock -- ./deploy.sh"]
    {
        let close = ["sh", "-c", "cd home/project && chmod 0 .. && exec \"$@\"", "sh"];
        let command = tool(SERVERS.newest(), words(line)).started_by(&close).without_privileges();
        let done = command.in_folder(checkout.0.path()).run();
        fs::set_permissions(checkout.path("home"), Permissions::from_mode(0o700)).unwrap();
        done.expect(0);
    }
    assert_eq!(count_keys(SERVERS.newest(), "closed/"), 1);
}

#[test]
fn pruning_spares_an_unfetched_submodule_and_the_folders_of_a_glob() {
    for (command, prefix) in
        [("import --format files --add-prefix", "glob-1/"), ("apply --prefix", "glob-2/")]
    {
        let checkout = Checkout::with(&["config/db/host", "config/web/port", "config/common/dns"]);
        let deploy = |sources: &str| checkout.run(&format!("{command} {prefix} --prune {sources}"));
        deploy("config").expect(0);
        let moved = deploy("config/common config/db config/web").expect(5);
        assert!(moved.stderr_text().contains("instead of config/*"), "{moved}");

        fs::remove_file(checkout.path("config/common/dns")).unwrap();
        checkout.write(".gitmodules", b"[submodule \"common\"]\r\n\tpath = config/common\r\n");
        let unfetched = deploy("config").expect(5);
        assert!(unfetched.stderr_text().contains("submodule"), "{unfetched}");
        assert_eq!(count_keys(SERVERS.newest(), prefix), 3);

        checkout.write(".gitmodules", b"");
        deploy("config").expect(0);
        assert_eq!(count_keys(SERVERS.newest(), prefix), 2);
    }
}
