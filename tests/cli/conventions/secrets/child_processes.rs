//! Arguments and environment of child processes.

use super::Secrets;
use super::search::assert_absent;
use crate::support::{Cluster, file, newest, offline};

/// Prints the arguments and the environment of its shell and of its parent's other children.
const SHOW: &str = r#"
for process in $$ $(grep -ls "^PPid:[[:space:]]*$PPID\$" /proc/[0-9]*/status | cut -d/ -f3); do
    tr '\0' '\n' < /proc/$process/cmdline
    [ "$process" = $$ ] && [ -n "$NOT_OURS" ] || tr '\0' '\n' < /proc/$process/environ
done 2>&1
echo shown
"#;

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn commands_get_no_secrets() {
    let guarded = Cluster::start(&newest(), 1, &["--auth"]);
    let password = guarded.environment["ETCDTOOL_PASSWORD"].clone();
    let path = file("secret-childs", &format!("{password}\n"));
    let path = path.display().to_string();
    let at = |words: &[&str]| offline(words).env("ETCDTOOL_ENDPOINTS", guarded.endpoint_list());
    at(&["put", "k", "v", "--user", "root", "--password-file", &path]).run().expect(0);
    let root = format!("root:{password}");
    for (flags, input) in [
        (vec!["--user", &root], ""),
        (vec!["--user", "root", "--password", &password], ""),
        (vec!["--user", "root", "--password-file", &path], ""),
        (vec!["--user", "root", "--password-stdin"], password.as_str()),
    ] {
        for command in [
            vec!["lock", "child"],
            vec!["elect", "child", "me", "--exec"],
            vec!["watch", "k", "--rev", "1"],
        ] {
            let is_watch = command[0] == "watch";
            let script = format!("{SHOW}{}", if is_watch { "kill $PPID" } else { "" });
            let exec = ["--", "sh", "-c", &script];
            let exec = if command.contains(&"--exec") { &exec[1..] } else { &exec[..] };
            let (program, rest) = command.split_at(
                command.iter().position(|&word| word == "--exec").unwrap_or(command.len()),
            );
            let line = [program, &flags[..], rest, exec].concat();
            let finished = at(&line).stdin(input).run();
            assert!(finished.stdout_text().contains("ETCD"), "{finished}");
            assert!(finished.stdout_text().contains("shown"), "{finished}");
            assert_absent(std::slice::from_ref(&password), &finished.stdout);
        }
    }
}

/// Neither the playground's own password nor credentials in its environment.
#[test]
fn playground_members_get_no_secrets() {
    let mut secrets = Secrets(Vec::new());
    let etcd = newest().program("etcd");
    let line = ["playground", "--auth", "--etcd"].map(std::ffi::OsStr::new);
    let command = ["--", "sh", "-c", SHOW].map(std::ffi::OsStr::new);
    let finished = offline(line.into_iter().chain([etcd.as_os_str()]).chain(command))
        .env("NOT_OURS", "1")
        .env("ETCDTOOL_PASSWORD", secrets.create("others-password"))
        .env("ETCDCTL_USER", format!("root:{}", secrets.create("others-user")))
        .env("ETCDTOOL_AUTH_JWT_TOKEN", secrets.create("others-token"))
        .env("ETCDTOOL_DEST_PASSWORD", secrets.create("others-destination"))
        .run()
        .expect(0);
    let shown = finished.stdout_text();
    assert!(shown.contains("--listen-peer-urls") && shown.contains("NOT_OURS=1"), "{finished}");
    assert!(!shown.contains("ETCDTOOL_PASSWORD="), "{finished}");
    assert_absent(&secrets.0, &finished.stdout);
}
