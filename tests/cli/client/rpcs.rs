//! The known RPCs: their minimum versions, the errors of older servers, and RPCS.md.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use etcdtool_client::rpc::{KNOWN, Rpc};
use futures_util::future::join_all;
use prost::Message;

use crate::support::{
    Cluster, Version, block_on, cargo, connection, drop_in, every_version, run, words,
};

/// A message without fields. Any message can be decoded as this one.
#[derive(Clone, Copy, PartialEq, Message)]
struct Empty {}

/// Some calls wait for events that don't occur. A timeout shows that the server has them.
const TIMEOUT: Duration = Duration::from_secs(3);
/// For calls that the server refuses. A busy machine delays the refusal.
const LONG: Duration = Duration::from_mins(1);

fn first_version(rpc: &Rpc) -> Option<String> {
    rpc.since_minor.map(|minor| format!("3.{minor}"))
}

/// Whether the version is `since`, as in `3.5`, or a later one.
fn is_at_least(version: &Version, since: &str) -> bool {
    let numbers: Vec<u32> = since.split('.').map(|number| number.parse().unwrap()).collect();
    version.at_least(&numbers)
}

/// Makes the call with an empty request; returns the error if the server doesn't have the call.
async fn error_if_unknown(server: &Cluster, rpc: Rpc, timeout: Duration) -> Option<String> {
    let connection = connection(server, timeout);
    let call = connection.call::<Empty, Empty>(rpc, Empty {});
    let answer = tokio::time::timeout(timeout, call).await;
    let error = answer.ok()?.err()?.to_string();
    ["needs etcd", "needs a newer etcd", "unknown method", "unknown service"]
        .iter()
        .any(|message| error.contains(message))
        .then_some(error)
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn rpcs_exist_since_their_documented_version() {
    // In parallel, because most of the time is spent on calls that wait.
    std::thread::scope(|scope| {
        for version in every_version() {
            scope.spawn(move || check(&version));
        }
    });
}

fn check(version: &Version) {
    let server = Cluster::start(version, 1, &[]);
    let is_missing =
        |rpc: &Rpc| first_version(rpc).is_some_and(|since| !is_at_least(version, &since));
    let calls = KNOWN.iter().map(|rpc| {
        let timeout = if is_missing(rpc) { LONG } else { TIMEOUT };
        error_if_unknown(&server, *rpc, timeout)
    });
    let errors = block_on(join_all(calls));
    for (rpc, error) in KNOWN.iter().zip(errors) {
        match first_version(rpc) {
            Some(since) if is_missing(rpc) => {
                let error = error.unwrap_or_else(|| panic!("{version} has {}", rpc.path));
                assert!(error.contains(&format!("needs etcd {since}")), "{error}");
            }
            _ => assert_eq!(error, None, "{} on {version}", rpc.path),
        }
    }
}

/// The RPCs that etcd 3.4 lacks, and commands that need them.
const ADDED_LATER: &[(&str, &[&str])] = &[
    ("/etcdserverpb.KV/RangeStream", &["get late --stream", "get late --prefix --stream -o json"]),
    ("/etcdserverpb.Auth/AuthStatus", &["auth status"]),
    (
        "/etcdserverpb.Maintenance/Downgrade",
        &["downgrade validate 3.4", "downgrade enable 3.4", "downgrade cancel"],
    ),
];

#[test]
#[ignore = "full: older etcd"]
fn command_on_an_older_server_names_the_required_version() {
    let late = KNOWN.iter().filter(|rpc| rpc.since_minor.is_some());
    let late: BTreeSet<_> = late.map(|rpc| rpc.path).collect();
    assert_eq!(late, ADDED_LATER.iter().map(|(path, _)| *path).collect());
    for version in every_version() {
        let server = Cluster::start(&version, 1, &[]);
        for (path, lines) in ADDED_LATER {
            let rpc = KNOWN.iter().find(|rpc| rpc.path == *path).unwrap();
            let since = first_version(rpc).unwrap();
            if is_at_least(&version, &since) {
                continue;
            }
            let expected = format!("needs etcd {since}, but the server is older");
            for line in *lines {
                let refused = run(&server, line).expect(1);
                assert!(refused.stderr_text().contains(&expected), "{refused}");
                let as_etcdctl = line.replace(" -o json", "");
                drop_in(&server, words(&as_etcdctl)).run().expect(1);
            }
        }
    }
}

/// etcd's protocol definition, as etcd-client ships it.
fn definition() -> Vec<String> {
    // Without the filter cargo needs the crates of all platforms, but a build downloads only this
    // platform's.
    let version = cargo(["--version", "--verbose"]);
    let host = version.lines().find_map(|line| line.strip_prefix("host: "));
    let line = "metadata --offline --format-version 1 --filter-platform";
    let metadata = cargo(line.split(' ').chain(host));
    let metadata: serde_json::Value = serde_json::from_str(&metadata).unwrap();
    let packages = metadata["packages"].as_array().unwrap();
    let client = packages.iter().find(|package| package["name"] == "etcd-client").unwrap();
    let manifest = Path::new(client["manifest_path"].as_str().unwrap());
    let proto = manifest.with_file_name("proto/etcd");
    [
        "api/etcdserverpb/rpc.proto",
        "server/etcdserver/api/v3lock/v3lockpb/v3lock.proto",
        "server/etcdserver/api/v3election/v3electionpb/v3election.proto",
    ]
    .iter()
    .map(|file| std::fs::read_to_string(proto.join(file)).unwrap())
    .collect()
}

/// The word after `before` if the line begins with it.
fn word_after<'a>(line: &'a str, before: &str) -> Option<&'a str> {
    let rest = line.trim_start().strip_prefix(before)?;
    rest.split(|c: char| !c.is_alphanumeric() && c != '_').next()
}

/// The HTTP/2 paths of all RPCs in etcd's definition.
fn defined() -> BTreeSet<String> {
    let mut paths = BTreeSet::new();
    for file in definition() {
        let (mut package, mut service) = ("", "");
        for line in file.lines() {
            package = word_after(line, "package ").unwrap_or(package);
            service = word_after(line, "service ").unwrap_or(service);
            if let Some(rpc) = word_after(line, "rpc ") {
                paths.insert(format!("/{package}.{service}/{rpc}"));
            }
        }
    }
    paths
}

/// The fields that etcd 3.5 or later added to an older message, and their versions.
fn newer_fields() -> BTreeSet<(String, String)> {
    let mut fields = BTreeSet::new();
    for file in definition() {
        let (mut message, mut is_new) = (String::new(), false);
        for line in file.lines() {
            if let Some(name) = word_after(line, "message ") {
                (message, is_new) = (name.to_owned(), false);
            }
            let Some((_, version)) = line.split_once("(versionpb.etcd_version_") else {
                continue;
            };
            let version = version.split('"').nth(1).unwrap().to_owned();
            if !is_at_least_3_5(&version) {
                continue;
            }
            if line.contains("etcd_version_msg") {
                is_new = true;
            } else if line.contains("etcd_version_field") && !is_new {
                let name = line.split('=').next().unwrap().split_whitespace().last();
                fields.insert((format!("{message}.{}", name.unwrap()), version));
            }
        }
    }
    fields
}

fn is_at_least_3_5(version: &str) -> bool {
    let minor = version.strip_prefix("3.").and_then(|minor| minor.parse().ok());
    minor.is_some_and(|minor: u32| minor >= 5)
}

/// The cells of the table rows in RPCS.md that begin with code.
fn rows() -> Vec<Vec<String>> {
    let page = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/reference/RPCS.md");
    let page = std::fs::read_to_string(page).unwrap();
    let rows = page.lines().filter(|line| line.starts_with("| `"));
    rows.map(|row| {
        let cells = row.trim_matches('|').split('|');
        cells.map(|cell| cell.trim().to_owned()).collect()
    })
    .collect()
}

fn code(cell: &str) -> Vec<&str> {
    cell.split('`').skip(1).step_by(2).collect()
}

/// The paths, version and commands in each row of RPCS.md.
fn documented() -> Vec<(Vec<String>, String, Vec<String>)> {
    let is_field = |name: &str| name.contains("Request.") || name.contains("Response.");
    let path = |name: &str| {
        let (service, rpc) = name.split_once('.').unwrap();
        let package = match service {
            "Lock" => "v3lockpb",
            "Election" => "v3electionpb",
            _ => "etcdserverpb",
        };
        format!("/{package}.{service}/{rpc}")
    };
    let rows = rows().into_iter();
    let rows = rows.filter(|row| !is_field(&row[0]));
    rows.map(|row| {
        let commands = code(&row[2]).into_iter().map(str::to_owned).collect();
        let paths = code(&row[0]).into_iter().map(path).collect();
        (paths, row[1].clone(), commands)
    })
    .collect()
}

/// The commands that may have the name of the RPC: `UserGrantRole` is `user grant-role`.
fn commands_named_like(path: &str) -> [String; 2] {
    let (_, rpc) = path.rsplit_once('/').unwrap();
    let mut words = String::new();
    for letter in rpc.chars() {
        if letter.is_uppercase() && !words.is_empty() {
            words.push('-');
        }
        words.extend(letter.to_lowercase());
    }
    [words.replacen('-', " ", 1), words]
}

#[test]
#[ignore = "slow: runs cargo"]
fn known_rpcs_match_etcds_definition() {
    let known: BTreeSet<_> = KNOWN.iter().map(|rpc| rpc.path.to_owned()).collect();
    assert_eq!(known, defined());
    assert_eq!(known.len(), KNOWN.len());
}

#[test]
fn rpcs_page_has_every_rpc_without_a_command_of_its_name() {
    let mut grammar = etcdtool::internal::cli::command();
    grammar.build();
    let rows = documented();
    let row_of = |path: &str| rows.iter().find(|row| row.0.iter().any(|it| it == path));
    for rpc in KNOWN {
        let since = first_version(rpc).unwrap_or_default();
        match row_of(rpc.path) {
            Some((_, documented, _)) => assert_eq!(*documented, since, "{}", rpc.path),
            None => {
                assert_eq!(since, "", "{} has no row", rpc.path);
                let mut commands = commands_named_like(rpc.path).into_iter();
                let is_named = commands.any(|line| missing_word(&grammar, &line).is_none());
                assert!(is_named, "{} has no row", rpc.path);
            }
        }
    }
    let known = |path: &String| KNOWN.iter().any(|rpc| rpc.path == path);
    assert!(rows.iter().flat_map(|row| &row.0).all(known));
}

/// The first word of the line that is neither a command nor a flag.
fn missing_word<'l>(grammar: &clap::Command, line: &'l str) -> Option<&'l str> {
    let mut command = grammar;
    for word in line.split(' ') {
        if let Some(flag) = word.strip_prefix("--") {
            let mut known = command.get_arguments();
            if !known.any(|known| known.get_long() == Some(flag)) {
                return Some(word);
            }
        } else if let Some(found) = command.find_subcommand(word) {
            command = found;
        } else {
            return Some(word);
        }
    }
    None
}

#[test]
fn rpcs_page_names_existing_commands() {
    let mut grammar = etcdtool::internal::cli::command();
    grammar.build();
    for (paths, _, commands) in documented() {
        assert!(!commands.is_empty(), "{paths:?} has no command");
        for line in commands {
            assert_eq!(missing_word(&grammar, &line), None, "{paths:?}: {line}");
        }
    }
}

#[test]
#[ignore = "slow: runs cargo"]
fn rpcs_page_has_every_field_that_older_servers_ignore() {
    let rows = rows();
    let fields = rows.iter().flat_map(|row| {
        let names = code(&row[0]).into_iter();
        names.map(|name| (name.to_owned(), row[1].clone()))
    });
    let fields = fields.filter(|(name, _)| name.contains("Request.") || name.contains("Response."));
    assert_eq!(fields.collect::<BTreeSet<_>>(), newer_fields());
}
