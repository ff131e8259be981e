//! Encrypted Kubernetes values that get another key.

use crate::support::{Running, Screen, Servers, put, stdout_of, tool, words};

static SERVERS: Servers = Servers::new();
const WARNING: &str = "can only be decrypted";

#[test]
fn each_command_warns_once_if_the_encryption_is_bound_to_the_key() {
    let server = SERVERS.newest();
    let url = &server.endpoints[0];
    for (provider, warnings) in [("aesgcm", 1), ("kms", 1), ("aescbc", 0)] {
        let from = format!("/{provider}/");
        for key in ["a", "b"] {
            put(server, &format!("{from}{key}"), &format!("k8s:enc:{provider}:v1:key:x"));
        }
        let export = stdout_of(server, &format!("export --prefix {from}"));

        for (line, expected) in [
            ("import -".to_owned(), 0),
            ("import - --add-prefix /imported".to_owned(), warnings),
            (format!("copy {from} /copied{from}"), warnings),
            (format!("mirror {url} --once --prefix {from} --dest-prefix /m{from}"), warnings),
            (format!("rename {from} /renamed{from} --batched"), warnings),
        ] {
            let moved = tool(server, words(&line)).stdin(&*export).run().expect(0);
            assert_eq!(moved.stderr_text().matches(WARNING).count(), expected, "{moved}");
        }
    }
}

#[test]
fn running_mirrors_and_browse_warn_too() {
    let server = SERVERS.newest();
    for command in ["mirror", "make-mirror"] {
        put(server, &format!("{command}/a"), "plain");
        let url = &server.endpoints[0];
        let line = format!("{command} {url} --prefix {command}/ --dest-prefix to/{command}/");
        let mut mirror = Running::start(tool(server, words(&line)));
        stdout_of(server, &format!("wait to/{command}/a"));
        put(server, &format!("{command}/a"), "k8s:enc:kms:v2:key:x");
        mirror.wait_for_stderr(WARNING);
    }

    let mut screen = Screen::start(tool(server, words("browse mirror/")));
    screen.wait_for("mirror/a");
    screen.press("mb\r");
    screen.wait_for("decrypted");
}
