//! `lease` and its subcommands.

mod elect;
mod grant;
mod keep_alive;
mod list;
mod lock;
mod revoke;
mod timetolive;

use crate::support::{Cluster, Servers, Transcript, newest, run, tool};

static SERVERS: Servers = Servers::new();

/// Grants a lease; returns its ID.
fn grant(server: &Cluster, ttl: &str) -> String {
    let granted = run(server, &format!("lease grant {ttl} -o json")).expect(0);
    granted.json()["id"].as_str().unwrap().to_owned()
}

/// Grants a lease with this number of keys; returns its ID.
fn grant_with_keys(server: &Cluster, prefix: &str, keys: usize) -> String {
    let lease = grant(server, "1000");
    for number in 0..keys {
        run(server, &format!("put {prefix}{number} v --lease {lease}")).expect(0);
    }
    lease
}

#[test]
fn invalid_lease_ids_are_usage_errors() {
    let server = SERVERS.newest();
    for line in [
        "revoke zz",
        "revoke",
        "revoke 1 zz",
        "timetolive ''",
        "keep-alive ''",
        "keep-alive 99999999999999999",
        "keep-alive 1234 -o table",
        "revoke 1234 -w protobuf",
    ] {
        run(server, &format!("lease {line}")).expect(2);
    }
}

#[test]
fn lease_commands_in_every_format() {
    let server = Cluster::start(&newest(), 1, &[]);
    let mut transcript = Transcript::default();
    run(&server, "lease grant 100000 --id 1111222233334444").expect(0);
    for key in ["Ключ", "a\nb"] {
        tool(&server, ["put", key, "v", "--lease", "1111222233334444"]).run().expect(0);
    }
    for format in ["plain", "table", "json", "jsonl", "yaml"] {
        for line in [
            "lease grant 1m30s --id 2aaabbbbccccdddd",
            "lease timetolive 1111222233334444",
            "lease timetolive 1111222233334444 --keys",
            "lease keep-alive --once 2aaabbbbccccdddd",
            "lease revoke 2aaabbbbccccdddd",
            "lease list",
        ] {
            let line = format!("{line} -o {format}");
            let shown = run(&server, &line).expect(0).snapshot();
            // The remaining time differs between runs.
            let shown = (99_900..99_999)
                .fold(shown, |shown, left: u32| shown.replace(&left.to_string(), "99999"));
            transcript.record_text(&line, &shown);
        }
    }
    insta::assert_snapshot!(transcript.text());
}
