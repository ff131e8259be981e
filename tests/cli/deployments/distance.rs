//! A cluster at the other end of a distant link gives the same results as a near one.

use std::thread;
use std::time::Duration;

use serde_json::{Value, json};

use crate::support::{
    Cluster, Link, Program, SLOW_ELECTIONS, Terminal, both, newest, normalize, run, tool, words,
};

const ROUND_TRIP: Duration = Duration::from_millis(400);

/// Commands that judge the cluster without writing to it.
const MONITORS: &[&str] = &["health -o json", "top -c 1 -i 1s -o jsonl"];

/// Commands that request more details on a terminal.
const ON_TERMINAL: &[&str] =
    &["get fixed/ --prefix", "lease list", "member list", "role list", "user list"];

/// Commands that change nothing.
const READS: &[&str] = &[
    "get fixed/a",
    "get fixed/ --prefix",
    "ls fixed/",
    "count fixed/ --prefix",
    "history fixed/a",
    "member list",
    "auth status",
    "alarm list",
    "endpoint health",
    "endpoint hashkv",
];

/// The commands of each script run in order. NAME stands for the name of the client.
const SCRIPTS: &[&[&str]] = &[
    &["put NAME/k v", "get NAME/k", "del NAME/k", "del NAME/k"],
    &[
        "copy fixed/ NAME/copy/ --leases keep",
        "export - --prefix NAME/copy/",
        "del NAME/copy/ --prefix",
    ],
    &["lease grant 600 --id NAME", "lease keep-alive NAME --once", "lease revoke NAME"],
    &["lock NAME/lock echo locked", "elect NAME/election v --exec -- echo elected"],
    &["watch fixed/a --rev 1 --timeout 6s", "wait fixed/a"],
    &["role add NAME", "role grant-permission NAME read fixed/ --prefix", "role get NAME"],
    &["user add NAME:secret", "user get NAME", "user delete NAME --yes"],
    &["snapshot save NAME.db --quiet"],
];

/// A user with a link to each member of the cluster.
struct Client<'a> {
    cluster: &'a Cluster,
    links: Vec<Link>,
    /// Keeps this client's keys, leases and users apart from the other's. A lease ID must be hex.
    name: &'static str,
    folder: tempfile::TempDir,
}

impl<'a> Client<'a> {
    fn new(cluster: &'a Cluster, round_trip: Duration, name: &'static str) -> Self {
        let links = cluster.endpoints.iter().map(|it| Link::new(it, round_trip, None)).collect();
        Self { cluster, links, name, folder: tempfile::tempdir().unwrap() }
    }

    fn program(&self, line: &str) -> Program {
        let mut endpoints = Vec::new();
        let mut map = Vec::new();
        for (advertised, link) in self.cluster.endpoints.iter().zip(&self.links) {
            endpoints.push(format!("https://{}", link.address()));
            map.push(format!("{}={}", advertised.trim_start_matches("https://"), link.address()));
        }
        tool(self.cluster, words(&line.replace("NAME", self.name)))
            .env("ETCDTOOL_ENDPOINTS", endpoints.join(","))
            .env("ETCDCTL_ENDPOINTS", endpoints.join(","))
            .env("ETCDTOOL_ENDPOINT_MAP", map.join(","))
            .in_folder(self.folder.path())
    }

    /// The exit code, stdout and stderr of a command in a pipe.
    fn in_pipe(&self, line: &str) -> Outcome {
        let finished = self.program(line).run();
        let text = normalize(&finished.snapshot()).replace(self.name, "NAME");
        // The revisions of new keys depend on the order of the scripts.
        let text = if line.starts_with("export") { without_digits(&text) } else { text };
        Outcome { code: finished.code, text }
    }

    /// The output on a terminal, without the TTLs' digits and the widths of the columns.
    fn on_terminal(&self, line: &str) -> Outcome {
        let (shown, code) = Terminal::start(self.program(line).with_columns(200)).end();
        let shown = without_digits(&normalize(&shown));
        Outcome { code, text: shown.split_whitespace().collect::<Vec<_>>().join(" ") }
    }

    /// The conclusions of `health`, `top` or `diagnose`, without the measurements.
    fn verdict(&self, line: &str) -> Outcome {
        let finished = self.program(line).run();
        let text = format!("{:#}\n{}", conclusions(&finished.json()), finished.stderr_text());
        Outcome { code: finished.code, text }
    }
}

#[derive(PartialEq)]
struct Outcome {
    code: i32,
    text: String,
}

fn without_digits(text: &str) -> String {
    text.replace(|c: char| c.is_ascii_digit(), "")
}

/// The fields of `health`, `top` and `diagnose` that do not change between two runs.
fn conclusions(report: &Value) -> Value {
    let items = |name: &str| report[name].as_array().into_iter().flatten();
    let problems = items("findings").filter(|it| it["level"] != "ok");
    let members = items("members")
        .map(|it| json!([it["name"], it["role"], it["error"], it["metrics_problem"]]));
    json!({
        "verdict": report["verdict"],
        "problems": problems.map(|it| &it["message"]).collect::<Vec<_>>(),
        "healthy_voters": report["healthy_voters"],
        "has_quorum": report["has_quorum"],
        "members": members.collect::<Vec<_>>(),
        "result": report["result"],
        "causes": report["causes"],
        "not_checked": report["not_checked"],
    })
}

/// Describes both outcomes if the command has failed, or if they differ.
fn difference(line: &str, near: &Outcome, far: &Outcome) -> Option<String> {
    if near.code == 0 && near == far {
        return None;
    }
    Some(format!(
        "$ {line}\nnear, with code {}:\n{}\nfar, with code {}:\n{}",
        near.code, near.text, far.code, far.text
    ))
}

/// Runs all scripts at the same time, each command with both clients. Describes the commands that
/// fail or differ.
fn differences<'a>(
    [near, far]: &[Client<'a>; 2],
    scripts: impl IntoIterator<Item = &'static [&'static str]>,
    outcome: impl Fn(&Client<'a>, &str) -> Outcome + Sync,
) -> Vec<String> {
    let compare = |script: &[&str]| {
        let mut found = Vec::new();
        for line in script {
            let (near, far) = both(|| outcome(near, line), || outcome(far, line));
            found.extend(difference(line, &near, &far));
        }
        found
    };

    thread::scope(|scope| {
        let compare = &compare;
        let threads =
            Vec::from_iter(scripts.into_iter().map(|it| scope.spawn(move || compare(it))));
        threads.into_iter().flat_map(|it| it.join().unwrap()).collect()
    })
}

#[test]
#[ignore = "slow: the check takes several long round trips"]
fn lock_refuses_endpoints_of_two_distant_clusters() {
    let clusters = [(); 2].map(|()| Cluster::start(&newest(), 1, &[]));
    // The first response takes three round trips, which is more than a near endpoint gets.
    let link = |cluster: &Cluster| Link::new(&cluster.endpoints[0], Duration::from_secs(1), None);
    let endpoints = clusters.each_ref().map(|it| link(it).address()).join(",");
    let line = format!("lock job --dial-timeout 10s --endpoints {endpoints} -- true");
    let refused = run(&clusters[0], &line).expect(2);
    assert!(refused.stderr_text().contains("different clusters"), "{refused}");
}

#[test]
#[ignore = "slow, timed: each command takes seconds, and a busy machine makes members slow"]
fn everyday_commands_give_the_same_results_at_400_ms() {
    let cluster = Cluster::start(&newest(), 3, &["--tls", "--auth", SLOW_ELECTIONS]);
    run(&cluster, "put fixed/a 1").expect(0);
    // With this TTL, the remaining time has the same units during the whole test.
    run(&cluster, "put fixed/b 2 --ttl 5h30m").expect(0);
    let clients = [
        Client::new(&cluster, Duration::ZERO, "aaaa1"),
        Client::new(&cluster, ROUND_TRIP, "bbbb2"),
    ];

    // The monitors run alone, because they would report the load of the other commands.
    let mut found = differences(&clients, MONITORS.chunks(1), Client::verdict);

    // `diagnose` needs enough writes to judge the disks, so the clients take turns. Otherwise,
    // the near client's writes would hide that the distant one makes too few.
    let diagnose = "diagnose -o json";
    let [near, far] = clients.each_ref().map(|client| client.verdict(diagnose));
    found.extend(difference(diagnose, &near, &far));

    found.extend(differences(&clients, ON_TERMINAL.chunks(1), Client::on_terminal));
    found.extend(differences(&clients, READS.chunks(1), Client::in_pipe));
    found.extend(differences(&clients, SCRIPTS.iter().copied(), Client::in_pipe));
    assert!(found.is_empty(), "{}", found.join("\n\n"));
}
