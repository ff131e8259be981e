//! `member add`, `remove`, `update` and `promote`, `move-leader` and `downgrade`, on two clusters
//! of three members.
//!
//! IDs and ports differ between the clusters, and with the IDs the order of the members. Names
//! replace them.

use std::collections::BTreeMap;

use rustix::process::Signal;
use serde_json::Value;

use super::case::{Case, line, lines, named};
use super::compare::{Outcome, Target, difference_of};
use super::protobuf;
use crate::support::{both, etcdctl, metric, run, signal, wait_for, wait_until_applied};

const FORMATS: [&str; 8] =
    ["", "-w simple", "-w json", "-w json --hex", "-w protobuf", "-w fields", "-w table", "--hex"];

/// The order matters: the cases change the members.
pub(super) fn cases() -> Vec<Case> {
    let mut cases = mistakes();
    cases.extend(learners());
    cases.extend(voters());
    cases.extend(leaders());
    cases.extend(downgrades());
    cases
}

fn mistakes() -> Vec<Case> {
    lines(&[
        "member add",
        "member add n",
        "member add ''",
        "member add n x",
        "member add n x http://a HTTP://b",
        "member add n http://a --peer-urls http://127.0.0.1:1",
        "member add n --peer-urls=",
        "member add n --peer-urls",
        "member add n --peer-urls ''",
        "member add n --peer-urls 127.0.0.1:1",
        "member add n --peer-urls localhost:1",
        "member add n --peer-urls foo",
        "member add n --peer-urls http://foo",
        "member add n --peer-urls http://a:1/",
        "member add n --peer-urls http://a:x",
        "member add n --peer-urls http://127.0.0.1:1,ftp://x:1",
        "member add n --peer-urls http://127.0.0.1:1,",
        "member add n --peer-urls http://127.0.0.1:1 --learner=x",
        "member add n --peer-urls http://127.0.0.1:1 -w nope",
        "member add n --peer-urls {p1}",
        "member add n --nope",
        "member remove",
        "member remove x",
        "member remove ''",
        "member remove 1 2",
        "member remove 1",
        "member remove 11111111111111111",
        "member remove +1",
        "member remove 0x1",
        "member remove m1",
        "member update",
        "member update 1",
        "member update x --peer-urls http://127.0.0.1:1",
        "member update 1 2 --peer-urls http://127.0.0.1:1",
        "member update 1 --peer-urls foo",
        "member update 1 --peer-urls http://127.0.0.1:1",
        "member update {m2} --peer-urls {p1}",
        "member promote",
        "member promote z",
        "member promote 1",
        "member promote 1 2",
        "member promote {m1}",
        "member promote {m1} -w json",
        "member promote {m1} -w table",
    ])
}

fn learners() -> Vec<Case> {
    let mut cases = Vec::new();
    for (index, format) in FORMATS.into_iter().enumerate() {
        let (first, second) = (1001 + index, 1101 + index);
        cases.push(named(format!(
            "member add n --learner --peer-urls=http://127.0.0.1:{first} {format}"
        )));
        cases.push(named(format!(
            "member update {{new}} --peer-urls=http://127.0.0.1:{second} {format}"
        )));
        cases.push(named(format!("member remove {{new}} {format}")));
    }
    cases.extend(lines(&[
        "member add 'a b\\x22c' --learner=true --peer-urls http://127.0.0.1:1201,http://127.0.0.1:1202",
        "member add other --learner --peer-urls http://127.0.0.1:1203",
        "member add other --learner --peer-urls http://127.0.0.1:1201",
        "member promote {new}",
        "member promote {new} -w json",
        "move-leader {new}",
        "member remove {new}",
        "member remove {new}",
    ]));
    cases
}

fn voters() -> Vec<Case> {
    lines(&[
        "member add v --learner=false --peer-urls=http://127.0.0.1:1 --peer-urls=http://127.0.0.1:1301",
        "member update {new} --peer-urls http://127.0.0.1:1302,http://127.0.0.1:1303 -w json",
        "member promote {new}",
        "member remove {new} -w json --hex",
        "member add v --peer-urls http://127.0.0.1:1304 -w json --hex",
        "member remove {new} -w protobuf",
    ])
}

fn leaders() -> Vec<Case> {
    let mut cases = lines(&[
        "move-leader",
        "move-leader x",
        "move-leader ''",
        "move-leader m2",
        "move-leader 1",
        "move-leader 1 2",
        "move-leader {m1}",
    ]);
    for (index, format) in FORMATS.into_iter().enumerate() {
        let target = if index % 2 == 0 { "{m2}" } else { "{m1}" };
        cases.push(named(format!("move-leader {target} {format}")));
    }
    for words in [
        "move-leader {m2} --endpoints={c1}",
        "move-leader {m1} --endpoints={c1}",
        "move-leader {m1} --endpoints={c1},{c3}",
        "move-leader {m1} --endpoints={c3},{c2}",
        "move-leader {m2} --endpoints=127.0.0.1:1,{c1} --command-timeout=500ms",
        "move-leader {m2} --endpoints=127.0.0.1:1 --command-timeout=500ms -w json",
    ] {
        cases.push(line(words).without_endpoints());
    }
    cases
}

fn downgrades() -> Vec<Case> {
    let mut cases = lines(&[
        "downgrade validate",
        "downgrade validate ''",
        "downgrade validate x",
        "downgrade validate 3",
        "downgrade validate 3.5",
        "downgrade validate 3.7",
        "downgrade validate 3.8",
        "downgrade validate 3.6.0",
        "downgrade validate 3.6.9",
        "downgrade validate v3.6",
        "downgrade validate 3.6 3.5",
        "downgrade enable",
        "downgrade enable ''",
        "downgrade enable x",
        "downgrade enable 3.5",
        "downgrade enable 3.6 3.5",
        "downgrade cancel extra",
        "downgrade cancel --nope",
        "downgrade validate 3.6 -w nope",
    ]);
    cases.push(line("downgrade").help());
    cases.push(line("downgrade nope").help());
    for words in ["validate 3.6", "cancel"] {
        let of = |format| named(format!("downgrade {words} {format}"));
        cases.extend(FORMATS.map(of));
    }
    // Each of them takes some seconds.
    for format in ["", "-w json", "-w fields"] {
        cases.push(named(format!("downgrade enable 3.6 {format}")));
        cases.push(named(format!("downgrade cancel {format} --dial-timeout=2s")));
    }
    cases.push(
        line("downgrade validate 3.6 --endpoints=127.0.0.1:1 --command-timeout=500ms")
            .without_endpoints(),
    );
    cases
}

/// With a dead member. A removed member may stop before it responds, so the requests go to another
/// one.
pub(super) fn cases_with_a_dead_member() -> Vec<Case> {
    let mut cases = lines(&[
        "member add v --peer-urls http://127.0.0.1:1401 --endpoints={c1}",
        "member add v --learner --peer-urls http://127.0.0.1:1402 -w json --endpoints={c1}",
        "member remove {m1} --endpoints={c2}",
        "member remove {m2} -w json --endpoints={c1}",
        "member remove {m3} --endpoints={c1}",
        "member remove {m2} --endpoints={c1}",
        "member remove {m1} --endpoints={c1}",
        "member list -w json --hex --endpoints={c1}",
    ]);
    // Client and server time out at the same moment, so the error may come from either.
    let late = "move-leader {m3} --command-timeout=1s --endpoints={c1}";
    cases.insert(4, line(late).own_message());
    cases.into_iter().map(Case::without_endpoints).collect()
}

/// Waits until a new cluster accepts member changes, and makes m1 the leader.
pub(super) fn settle(target: &Target<'_>) {
    let probe = "--peer-urls=http://127.0.0.1:99";
    wait_for("a cluster that accepts members", || {
        let add = ["member", "add", "probe", "--learner", probe];
        etcdctl(target.version, target.cluster, add).run().code == 0
    });
    read_members(target);
    let id = target.names.lock().unwrap()["{new}"].clone();
    let remove = ["member", "remove", &id];
    etcdctl(target.version, target.cluster, remove).run().expect(0);
    run(target.cluster, "move-leader m1").expect(0);
}

/// Kills the third member, and waits until the others detect it.
pub(super) fn kill_one(target: &Target<'_>) {
    run(target.cluster, "move-leader m1").expect(0);
    signal(target.cluster.pids[2], Signal::KILL);

    // A member that has not noticed the loss would accept the removal below.
    let ids = target.names.lock().unwrap().clone();
    for (url, name) in target.cluster.endpoints.iter().zip(["{m1}", "{m2}"]) {
        let (own, dead) = (&ids[name], &ids["{m3}"]);
        let link = format!(r#"etcd_network_active_peers{{Local="{own}",Remote="{dead}"}}"#);
        wait_for("the loss of m3", || metric(url, &link) == 0.0);
    }
    wait_for("an unhealthy cluster", || {
        let remove = run(target.cluster, "member remove m1 --force");
        remove.stderr_text().contains("unhealthy cluster")
    });
}

/// Makes the change of a case that the drop-in refused.
pub(super) fn seed(target: &Target<'_>, case: &Case) {
    target.seed(std::slice::from_ref(case));
    read_members(target);
}

/// The difference of a case, and of the members afterwards.
pub(super) fn difference(theirs: &Target<'_>, ours: &Target<'_>, case: &Case) -> Option<String> {
    let ((left, before), (right, after)) =
        both(|| outcome(theirs, case, false), || outcome(ours, case, true));
    let difference = difference_of(theirs.version, case, &left, &right);
    difference.or_else(|| {
        let differs = before != after;
        differs.then(|| format!("after {}:\n  {before}\n  {after}\n", case.name()))
    })
}

fn outcome(target: &Target<'_>, case: &Case, is_ours: bool) -> (Outcome, String) {
    if case.line.starts_with("downgrade enable") {
        // A downgrade lowers the cluster version within seconds, and its end raises it as slowly.
        wait_for("the cluster's own version", || {
            let validate = ["downgrade", "validate", "3.6"];
            etcdctl(target.version, target.cluster, validate).run().code == 0
        });
    }
    let mut outcome = target.run(case, is_ours);
    if case.line.starts_with("downgrade") && outcome.code == Some(0) {
        wait_until_applied(target.cluster);
    }
    let Members { ports, state } = read_members(target);
    let ids = target.member_ids.lock().unwrap().clone();
    let names = Names { ids, ports };
    let mut stdout = if case.line.contains("-w protobuf") && outcome.code == Some(0) {
        protobuf::shown(&outcome.stdout, &names.ids)
    } else {
        names.replace(&String::from_utf8_lossy(&outcome.stdout))
    };
    if case.line.starts_with("downgrade cancel") {
        stdout = stdout.replace("3.6", "3.7");
    }
    outcome.stdout = stdout.into_bytes();
    outcome.stderr = names.replace(&outcome.stderr);
    (outcome, names.replace(&state))
}

/// The members of a cluster.
struct Members {
    ports: Vec<(String, String)>,
    /// The members, the leader and the target of a downgrade.
    state: String,
}

/// Reads the members, and sets the placeholders for later cases.
fn read_members(target: &Target<'_>) -> Members {
    let ask = |words: &[&str]| etcdctl(target.version, target.cluster, words).run();
    let listed = ask(&["member", "list", "-w", "json"]).expect(0);
    let (mut ports, mut names) = (Vec::new(), BTreeMap::new());
    let mut ids = target.member_ids.lock().unwrap();
    let cluster = listed.json()["header"]["cluster_id"].as_u64().unwrap();
    ids.insert(cluster, "CLUSTER".to_owned());
    for member in listed.json()["members"].as_array().unwrap() {
        let (id, url) = (member["ID"].as_u64().unwrap(), member["peerURLs"][0].as_str().unwrap());
        match member["name"].as_str() {
            Some(name) => {
                let number = name.trim_start_matches('m');
                let client = member["clientURLs"][0].as_str().unwrap();
                ports.push((url.to_owned(), format!("PEER{number}")));
                ports.push((client.to_owned(), format!("CLIENT{number}")));
                ids.insert(id, name.to_uppercase());
                names.insert(format!("{{{name}}}"), format!("{id:x}"));
                names.insert(format!("{{p{number}}}"), url.to_owned());
                names.insert(format!("{{c{number}}}"), client.to_owned());
            }
            None => {
                ids.insert(id, format!("NEW({url})"));
                names.insert("{new}".to_owned(), format!("{id:x}"));
            }
        }
    }
    drop(ids);
    target.names.lock().unwrap().extend(names);
    // A dead member costs the timeout.
    let status = ["endpoint", "status", "-w", "json", "--command-timeout=1s"];
    let statuses = ask(&status).json();
    let statuses: Vec<&Value> =
        statuses.as_array().unwrap().iter().map(|it| &it["Status"]).collect();
    let latest = statuses.iter().max_by_key(|status| status["raftTerm"].as_u64());
    let latest = latest.unwrap();
    let state =
        format!("{} led by {} {}", listed.stdout_text(), latest["leader"], latest["downgradeInfo"]);
    Members { ports, state }
}

/// The names that replace IDs and ports in outcomes.
struct Names {
    ids: BTreeMap<u64, String>,
    ports: Vec<(String, String)>,
}

impl Names {
    /// Replaces IDs and ports, removes the responding member and the term, and sorts lists of
    /// members.
    fn replace(&self, text: &str) -> String {
        let mut text = text.to_owned();
        for (port, name) in &self.ports {
            text = text.replace(port, name);
        }
        for (id, name) in &self.ids {
            for before in ["Member ", "cluster "] {
                text = text.replace(&format!("{before}{id:16x}"), &format!("{before}{name}"));
            }
            for spelling in [format!("{id:x}"), id.to_string()] {
                text = text.replace(&spelling, name);
            }
        }
        let text = without_value(&text, "\"raft_term\":");
        let text = without_value(&without_value(&text, "\"member_id\":\""), "\"member_id\":");
        let lines = text.lines().map(sort_members);
        lines.collect::<Vec<_>>().join("\n")
    }
}

/// Removes the value after `name`, up to the next comma, quote or bracket.
fn without_value(text: &str, name: &str) -> String {
    let mut parts = text.split(name);
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let end = part.find([',', '}', '"']).unwrap_or(0);
        out += name;
        out += &part[end..];
    }
    out
}

fn sort_members(line: &str) -> String {
    let sorted = |start: &str, separator: &str, end: &str| {
        let (before, rest) = line.split_once(start)?;
        let (list, after) = rest.rsplit_once(end)?;
        let mut items: Vec<_> = list.split(separator).collect();
        items.sort_unstable();
        Some(format!("{before}{start}{}{end}{after}", items.join(separator)))
    };
    sorted("\"members\":[{", "},{", "}]")
        .or_else(|| sorted("ETCD_INITIAL_CLUSTER=\"", ",", "\""))
        .unwrap_or_else(|| line.to_owned())
}
