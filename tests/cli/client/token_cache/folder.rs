//! The cache's folder: its location and permissions, `auth forget`, and concurrent use.

use std::fs;
use std::os::unix::fs::{DirBuilderExt, PermissionsExt, symlink};
use std::path::Path;

use super::{CachedCluster, is_silent};
use crate::support::{Program, drop_in, folder, newest, offline, offline_line, words};

#[test]
fn token_cache_open_to_others_is_ignored_with_a_warning() {
    let cluster = CachedCluster::new("open", &newest(), &[]);
    let secret = folder("tokens-elsewhere");
    let check = |problem: &str, remedy: &str| {
        for quiet in ["", " -q"] {
            let got = cluster.run(&format!("get k{quiet}")).expect(0);
            let stderr = got.stderr_text();
            assert_eq!(stderr.contains("warning: the token cache is not used: "), quiet.is_empty());
            assert_eq!(
                stderr.contains(problem) && stderr.contains(remedy),
                quiet.is_empty(),
                "{got}"
            );
            // Messages about a slow server are allowed.
            let messages = stderr.lines().filter(|line| !line.starts_with("still "));
            assert_eq!(messages.count(), usize::from(quiet.is_empty()), "{got}");
        }
    };
    cluster.run("get k").expect(0);
    let (tokens, file) = (cluster.tokens(), cluster.only_file());
    let set =
        |path: &Path, mode| fs::set_permissions(path, PermissionsExt::from_mode(mode)).unwrap();

    set(&file, 0o644);
    check("accessible to other users", &format!("rm {}", file.display()));
    set(&file, 0o600);
    set(&tokens, 0o750);
    check("accessible to other users", &format!("chmod 700 {}", tokens.display()));
    set(&tokens, 0o700);

    let moved = secret.join("moved");
    fs::rename(&file, &moved).unwrap();
    symlink(&moved, &file).unwrap();
    let before = fs::read(&moved).unwrap();
    check("is a symbolic link", &format!("rm {}", file.display()));
    assert_eq!(fs::read(&moved).unwrap(), before);
    fs::remove_file(&file).unwrap();
    fs::DirBuilder::new().mode(0o700).create(&file).unwrap();
    check("is not a regular file", "rm ");
    fs::remove_dir(&file).unwrap();
    fs::remove_dir(&tokens).unwrap();

    symlink(&secret, &tokens).unwrap();
    check("is a symbolic link", &format!("rm {}", tokens.display()));
    let forgot = cluster.run("auth forget").expect(1);
    assert!(forgot.stderr_text().contains("is a symbolic link"), "{forgot}");
    assert!(moved.exists());
    fs::remove_file(&tokens).unwrap();
    fs::write(&tokens, "").unwrap();
    check("is not a directory", "rm ");
    fs::remove_file(&tokens).unwrap();

    let program = cluster.program("get k").env("XDG_RUNTIME_DIR", "/proc/nowhere");
    let got = program.run().expect(0);
    assert!(got.stderr_text().contains("the token cache is not used"), "{got}");
}

#[test]
fn token_cache_is_created_only_on_request() {
    let cluster = CachedCluster::new("asked", &newest(), &[]);
    let cache = folder("tokens-cache-home");
    let home = folder("tokens-home");
    let places = |program: Program| {
        let program = program.without_env("ETCDTOOL_TOKEN_CACHE");
        program.env("XDG_CACHE_HOME", &cache).env("HOME", &home)
    };
    for line in ["get k", "get k --token-cache=false"] {
        places(cluster.program(line)).run().expect(0);
    }
    // As etcdctl, the program has the flag, but not the variable.
    let etcdctls = folder("tokens-etcdctl");
    let etcdctl = |line: &str| {
        let program = drop_in(&cluster.cluster, words(line)).env("XDG_RUNTIME_DIR", &etcdctls);
        program.env("ETCDTOOL_TOKEN_CACHE", "true")
    };
    etcdctl("get k").run().expect(0);
    let all = [&cluster.folder, &cache, &home];
    let is_used = |folder: &Path| fs::read_dir(folder).unwrap().count() > 0;
    assert!(!all.iter().any(|folder| is_used(folder)) && !is_used(&etcdctls));
    etcdctl("get k --token-cache").run().expect(0);
    assert!(is_used(&etcdctls));

    let asked = || places(cluster.program("get k --token-cache"));
    asked().run().expect(0);
    assert!(is_used(&cluster.folder) && !is_used(&cache) && !is_used(&home));
    asked().without_env("XDG_RUNTIME_DIR").run().expect(0);
    assert!(is_used(&cache) && !is_used(&home));
    let at_home = || asked().without_env("XDG_RUNTIME_DIR").without_env("XDG_CACHE_HOME");
    at_home().run().expect(0);
    assert!(home.join(".cache/etcdtool/tokens").exists());
    let nowhere = at_home().without_env("HOME").run().expect(2);
    assert!(nowhere.stderr_text().contains("no directory for the tokens"), "{nowhere}");
    offline_line("get k --token-cache=maybe").run().expect(2);
}

#[test]
fn auth_forget_empties_the_token_cache() {
    let cluster = CachedCluster::new("forget", &newest(), &[]);
    let forget = |line: &str| {
        let program = offline(words(line)).env("XDG_RUNTIME_DIR", &cluster.folder);
        program.env("XDG_CACHE_HOME", cluster.folder.join("cache")).run()
    };
    assert_eq!(forget("auth forget").expect(0).stdout_text(), "There was no token\n");
    cluster.run("user add guest:pw").expect(0);
    cluster.as_guest("get k", "pw").run().expect(7);
    let program = cluster.program("get k").without_env("XDG_RUNTIME_DIR");
    program.env("XDG_CACHE_HOME", cluster.folder.join("cache")).run().expect(0);
    let document = forget("auth forget -o json").expect(0).json();
    let folders = [cluster.tokens(), cluster.folder.join("cache/etcdtool/tokens")];
    assert_eq!(
        document,
        serde_json::json!({"folders": [
            {"folder": folders[0], "tokens": 2},
            {"folder": folders[1], "tokens": 1},
        ]})
    );
    assert!(folders.iter().all(|folder| fs::read_dir(folder).unwrap().count() == 0));
    cluster.run("get k").expect(0);
    assert_eq!(forget("auth forget").expect(0).stdout_text(), "1 token removed\n");
    assert_eq!(forget("auth forget -o jsonl").expect(0).stdout_text().lines().count(), 2);
    for format in ["-o table", "-o yaml"] {
        let shown = forget(&format!("auth forget {format}")).expect(0);
        assert!(shown.stdout_text().contains("etcdtool/tokens"), "{shown}");
    }
    forget("auth forget -w json").expect(2);
    let before = cluster.log_ins();
    cluster.run("get k").expect(0);
    assert_eq!(cluster.log_ins() - before, 1);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn concurrent_commands_share_the_token_cache() {
    const COMMANDS: usize = 12;
    let cluster = CachedCluster::new("many", &newest(), &[]);
    for round in 0..2 {
        std::thread::scope(|scope| {
            for number in 0..COMMANDS {
                let line = format!("put k{round}/{number} v");
                let cluster = &cluster;
                scope.spawn(move || {
                    let put = cluster.run(&line).expect(0);
                    assert!(is_silent(&put), "{put}");
                });
            }
        });
        cluster.only_file();
        let before = cluster.log_ins();
        let got = cluster.run("get k --prefix --count-only --print-value-only");
        let all = (round + 1) * COMMANDS;
        assert_eq!(got.expect(0).stdout_text(), format!("{all}\n"));
        assert_eq!(cluster.log_ins(), before);
        // All commands of the next round find an invalid token.
        cluster.file().write(&"nonsense".into()).unwrap();
    }
}
