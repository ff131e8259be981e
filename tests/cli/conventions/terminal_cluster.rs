//! What the commands about a cluster show on a terminal of 80 columns, and only there.

use std::path::Path;

use rustix::process::Signal;

use crate::support::{
    Cluster, Layout, Members, Program, Site, Terminal, Version, emulator, free_ports, free_url,
    newest, newest_since, offline, run, signal, stdout_of, successful_calls, tool, versions,
    wait_for, words,
};

/// `member list` and `endpoint status` wait for a part of the timeout, which must be enough on a
/// busy machine.
const PATIENT: &str = "--command-timeout 50s";

/// The lines that stay on the screen. A line that is too long counts as several.
fn screen(program: Program, code: i32) -> Vec<String> {
    let program = program.env("NO_COLOR", "1");
    let (shown, actual) = Terminal::start(program.with_size(24, 80)).end();
    assert_eq!(actual, code, "{shown}");
    let mut parser = emulator(300, 80);
    parser.process(shown.as_bytes());
    let rows = parser.screen().rows(0, 80);
    rows.filter(|row| !row.is_empty()).collect()
}

fn on_screen(cluster: &Cluster, line: &str, code: i32) -> Vec<String> {
    screen(tool(cluster, words(line)), code)
}

/// The words of all lines, without the borders of tables.
fn text(lines: &[String]) -> String {
    let words = lines.iter().flat_map(|line| line.split_whitespace());
    Vec::from_iter(words.filter(|word| word.is_ascii())).join(" ")
}

#[track_caller]
fn assert_in_order(lines: &[String], parts: &[&str]) {
    let text = text(lines);
    let mut rest = text.as_str();
    for part in parts {
        let Some((_, after)) = rest.split_once(part) else {
            panic!("no {part:?} in:\n{}", lines.join("\n"));
        };
        rest = after;
    }
}

#[test]
fn member_list_shows_the_leader_and_members_without_a_response() {
    let mut members = Members::start(&newest(), 3, &["--election-timeout=2000"]);
    members.tool(words("move-leader m2")).run().expect(0);
    let line = format!("member list {PATIENT}");
    let shown = screen(members.tool(words(&line)), 0);
    assert_in_order(&shown, &["m1 follower", "m2 leader", "m3 follower"]);

    let before = members.tool(words(&line)).run().expect(0).snapshot();
    signal(members.pid(2), Signal::STOP);
    let list = offline(["member", "list", "--endpoints", &members.client_urls[0]]);
    assert_in_order(&screen(list, 0), &["m3 no response"]);
    members.kill(2);
    let shown = screen(members.tool(words(&line)), 0);
    let note = "note: m3 could not be reached from here";
    assert_in_order(&shown, &["m1 follower", "m2 leader", "m3 no response", note]);
    assert_eq!(members.tool(words(&line)).run().snapshot(), before);
    let verbose = format!("{line} -v --endpoints {}", members.client_urls[0]);
    assert_in_order(&screen(offline(words(&verbose)), 0), &["refused", "NAME"]);

    // The endpoints are written differently from the client URLs.
    let endpoints = members.client_urls.join(",").replace("http://", "");
    let status = |flags: &str| {
        offline(["endpoint", "status", "--endpoints", &endpoints].into_iter().chain(words(flags)))
    };
    assert_in_order(&screen(status(PATIENT), 6), &["m1", "m2", "m3", "refused"]);
    let document = status("-o json").run().expect(6).json();
    assert_eq!(document["endpoints"][2]["name"], "m3");

    let list = members.tool(words(&format!("{line} --detail -o json"))).run().expect(0).json();
    for (name, status) in [("m1", "follower"), ("m2", "leader"), ("m3", "no_response")] {
        let member = list["members"].as_array().unwrap().iter().find(|it| it["name"] == name);
        assert_eq!(member.unwrap()["status"], status);
    }
}

#[test]
fn narrow_tables_keep_what_the_next_command_needs() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let url = free_url();
    run(&cluster, &format!("member add new --learner --peer-urls {url}")).expect(0);
    let shown = on_screen(&cluster, "member list", 0);
    assert_in_order(&shown, &["ID", "m1", "unstarted", &url]);

    let health = format!("health --sample 0 --endpoints {}", cluster.endpoints[0]);
    let health = |format| offline(words(&format!("{health} --fail-on critical -o {format}")));
    let report = health("json").run().json();
    let mut findings = report["findings"].as_array().unwrap().iter();
    let command = findings.find_map(|it| it["command"].as_str()).unwrap();
    let shown = screen(health("table"), 0).concat();
    assert!(shown.contains(command) && !shown.contains("COMMAND"), "{shown}");
}

#[test]
fn narrow_table_keeps_the_commands_of_other_programs() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let version = cluster.version.to_string();
    let (minor, _) = version.rsplit_once('.').unwrap();
    let shown = on_screen(&cluster, &format!("upgrade check --to {minor}.99 -o table"), 0);
    assert_in_order(&shown, &["systemctl restart etcd"]);
}

#[test]
fn member_list_without_a_table_requests_a_status_only_for_the_leader_in_json() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let calls = || ["MemberList", "Status"].map(|it| successful_calls(&cluster, it));
    let [lists, statuses] = calls();
    for flags in ["", "-o plain", "-o json", "-w table"] {
        run(&cluster, &format!("member list {flags}")).expect(0);
    }
    for flags in ["-o json", "-w table"] {
        on_screen(&cluster, &format!("member list {flags}"), 0);
    }
    assert_eq!(calls(), [lists + 6, statuses + 2]);
    let list = run(&cluster, &format!("member list -o json {PATIENT}")).json();
    assert_eq!(list["leader"], list["members"][0]["id"]);
    assert_eq!(list["members"][0]["is_leader"], true);
}

#[test]
#[ignore = "full: four clusters"]
fn member_list_claims_only_what_is_seen_from_here() {
    let unreached = ["m1 leader", "m2 up, not reached", "m3 up, not reached", "m2, m3 could not"];
    for (layout, expected) in [
        (Layout::Balancer, &["m1 leader", "m2 follower", "m3 follower"][..]),
        (Layout::PortForward, &unreached),
        (Layout::GrpcProxy, &["not checked", "hides the members"]),
        (Layout::PrefixUser, &["m1", "m2", "m3"]),
    ] {
        let site = Site::start(layout, &newest());
        let line = format!("member list {PATIENT} {}", site.flags);
        let shown = screen(offline(words(&line)), 0);
        assert_in_order(&shown, expected);
        assert!(!text(&shown).contains("no response"), "{layout:?}");
    }
}

#[test]
#[ignore = "full: waits for the leader to step down"]
fn without_a_quorum_health_has_one_command() {
    // etcd 3.4 lists its members without a quorum.
    let mut members = Members::start(&newest_since(&[3, 5]), 3, &[]);
    members.kill(1);
    members.kill(2);
    let piped = || members.tool(words("health --sample 0")).run().expect(6);
    wait_for("no leader", || piped().stdout_text().contains("m1 has no leader"));
    let shown = screen(members.tool(words("health --sample 0")), 6);
    assert_eq!(shown.concat().matches('`').count(), 2, "{shown:#?}");
    assert!(shown.concat().contains("`etcdtool diagnose`"), "{shown:#?}");
    let piped = piped();
    for command in ["help lost-majority", "endpoint status --cluster", "diagnose"] {
        assert!(piped.stdout_text().contains(command), "{piped}");
    }
    let table = screen(members.tool(words("health --sample 0 -o table")), 6);
    assert_eq!(table.concat().matches("etcdtool ").count(), 1, "{table:#?}");
    let refused = screen(members.tool(words("member list --command-timeout 2s")), 3);
    let hint = "member list --consistency s` works without a quorum";
    assert_in_order(&refused, &["NAME", "m1", "m2", "m3", "no quorum has confirmed", hint]);
    let refused = members.tool(words("member list --command-timeout 2s")).run().expect(3);
    assert!(refused.stdout.is_empty() && refused.stderr_text().contains(hint), "{refused}");
    let line = format!("member list --consistency s {PATIENT}");
    let shown = screen(members.tool(words(&line)), 0);
    assert_in_order(&shown, &["m1 no leader", "m2 no response", "m3 no response", "from here"]);
}

#[test]
fn endpoint_status_keeps_a_quota_that_is_nearly_used() {
    for version in versions() {
        let cluster = Cluster::start(&version, 1, &["--etcd-arg=--quota-backend-bytes=2000000"]);
        let line = format!("endpoint status {PATIENT}");
        // Check only the heading, because the note below the table can name the hidden column.
        let heading = &on_screen(&cluster, &line, 0)[0];
        assert!(heading.contains("ROLE") && !heading.contains("QUOTA"), "{heading}");
        let size = || {
            let status = run(&cluster, "endpoint status -o json").expect(0).json();
            status["endpoints"][0]["status"]["db_size"].as_u64().unwrap()
        };
        tool(&cluster, ["put", "k"]).stdin(vec![b'x'; 1_500_000]).run().expect(0);
        wait_for("the commit", || size() >= 1_500_000);
        assert_in_order(&on_screen(&cluster, &line, 0), &["QUOTA", "m1", "% of 2.0 MB"]);
    }
}

#[test]
fn snapshot_status_says_that_there_is_no_alarm() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("snapshot.db").display().to_string();
    run(&cluster, &format!("snapshot save {file}")).expect(0);
    let line = format!("snapshot status {file}");
    assert_in_order(&on_screen(&cluster, &line, 0), &["Alarms none Leases"]);
    assert!(stdout_of(&cluster, &line).contains("\nAlarms      none\n"));
}

#[test]
fn ping_shows_steps_only_for_failures_and_with_verbose() {
    let cluster = Cluster::start(&newest(), 3, &["--tls"]);
    let shown = on_screen(&cluster, "ping", 0);
    assert!(shown.len() <= 10, "{shown:#?}");
    assert_in_order(&shown, &["m1 ", " ok ", "m2 ", "m3 ", "verified", "-v shows"]);
    let steps = |text: &str| text.matches("linearizable_read").count();
    assert_eq!(steps(&text(&on_screen(&cluster, "ping -v", 0))), 3);
    for line in ["ping", "ping -o table"] {
        assert_eq!(steps(&stdout_of(&cluster, line)), 3);
    }
    assert_eq!(stdout_of(&cluster, "ping -o table").matches("│ m").count(), 3);
    let dead = free_url();
    let endpoints = format!("{},{dead}", cluster.endpoint_list());
    let ping = tool(&cluster, ["ping"]).env("ETCDTOOL_ENDPOINTS", endpoints);
    let shown = screen(ping, 6);
    assert!(shown.len() < 24, "{shown:#?}");
    assert_in_order(&shown, &["m3 ok", &format!("{dead} failed"), "connect failed", "refused"]);

    let long = format!("unixs://{}/a-socket-with-a-long-name", std::env::temp_dir().display());
    assert_in_order(
        &on_screen(&cluster, &format!("ping --endpoints {long}"), 3),
        &["ENDPOINT failed"],
    );
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn good_verdicts_name_what_was_checked() {
    // `health` warns of the faults of earlier versions.
    let cluster = Cluster::start(&newest_since(&[3, 7, 1]), 1, &[]);
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("snapshot.db").display().to_string();
    run(&cluster, &format!("snapshot save {file}")).expect(0);
    let incident = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/incidents/healthy-3.7.json");
    let diagnose = format!("diagnose --from {}", incident.display());
    for (line, expected, absent) in [
        (
            "health --sample 0",
            "checked 1 member: quorum, reads, leader",
            &["certificates", "clock"][..],
        ),
        ("health --sample 0", "versions not measured: disk", &[]),
        ("health --sample 0 --deep", ", data", &["backups"]),
        ("health --live", "live checked one endpoint: the server responds", &["leader"]),
        ("health --ready", "ready checked one endpoint: it has a leader", &[]),
        (&diagnose, "nothing found checked 3 members for ", &["lines", "files"]),
        (&format!("snapshot check {file}"), "checked the checksum, all pages", &["write-ahead"]),
        (
            &format!("upgrade check --to {}", cluster.version),
            "checked 1 member: quorum",
            &["backups"],
        ),
    ] {
        let shown = text(&on_screen(&cluster, line, 0));
        assert!(shown.contains(expected), "{line}: {shown}");
        assert!(!absent.iter().any(|it| shown.contains(it)), "{line}: {shown}");
        let piped = run(&cluster, line).expect(0);
        assert!(!piped.snapshot().contains("checked "), "{piped}");
    }
}

#[test]
fn health_shows_a_known_fault_to_a_person_and_unmeasured_checks_in_json() {
    let folder = tempfile::tempdir().unwrap();
    let (cluster, file) = (Cluster::start(&newest(), 1, &[]), folder.path().join("h.json"));
    run(&cluster, &format!("health --sample 0 --exclude versions --save {}", file.display()))
        .expect(0);
    let saved = std::fs::read_to_string(&file).unwrap();
    let version = format!("\"{}\"", cluster.version);
    std::fs::write(&file, saved.replace(&version, "\"3.7.3\"")).unwrap();
    let health = |flags: &str| offline(words(&format!("health --from {} {flags}", file.display())));
    assert_in_order(&screen(health(""), 0), &["healthy note: etcd 3.7.3 can lose writes"]);
    assert_eq!(health("").run().expect(0).stdout_text(), "healthy\n");
    let document = health("-o json").run().expect(0).json();
    let unmeasured = document["unmeasured"].as_array().unwrap();
    assert!(unmeasured.contains(&"disk".into()) && document["ok"] == true, "{document}");
}

#[test]
fn defrag_leaves_one_line_for_each_member() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let mut shown = on_screen(&cluster, "defrag --cluster", 0);
    // A busy machine causes messages about the wait.
    shown.retain(|line| line.starts_with('m'));
    shown.sort();
    assert_eq!(shown.len(), 3, "{shown:#?}");
    assert_in_order(
        &shown,
        &["m1: defragmented in ", "m2: defragmented in ", "m3: defragmented in "],
    );
    let piped = run(&cluster, "defrag --cluster").expect(0);
    assert_eq!(piped.stderr_text().matches(" of 3): defragmenting ").count(), 3, "{piped}");
    assert!(piped.stdout_text().contains(&format!("{}, m1, ", cluster.endpoints[0])), "{piped}");
}

fn playground(version: &Version, arguments: &[&str]) -> Program {
    let etcd = version.program("etcd").display().to_string();
    let port = free_ports(6).to_string();
    let line = ["playground", "--size=3", "--etcd", &etcd, "--base-port", &port];
    offline(line.iter().chain(arguments))
}

#[test]
fn playground_exports_the_processes_and_outlives_a_member() {
    let mut terminal = Terminal::start(playground(&newest(), &[]));
    terminal.wait_for("export ETCDTOOL_ENDPOINTS=");
    let endpoints = terminal.wait_for("\r\n");
    terminal.wait_for("export PLAYGROUND_M3_PID=");
    signal(terminal.wait_for("\r\n").parse().unwrap(), Signal::TERM);
    terminal.wait_for("m3 has exited");
    let list = offline(
        ["member", "list", "--endpoints", endpoints.trim_matches('\'')]
            .into_iter()
            .chain(words(PATIENT)),
    );
    assert_in_order(&screen(list, 0), &["m3 no response"]);
    terminal.press_control('c');
    assert_eq!(terminal.end().1, 130);
}

#[test]
#[ignore = "full: health and diagnose take samples"]
fn demo_runs_with_and_without_a_terminal() {
    let tour = concat!(env!("CARGO_MANIFEST_DIR"), "/scripts/demo-tour");
    let programs = Path::new(env!("CARGO_BIN_EXE_etcdtool")).parent().unwrap();
    for version in versions() {
        let etcd = version.program("etcd");
        let directories = [programs, etcd.parent().unwrap()].map(Path::display);
        let path = std::env::var("PATH").unwrap();
        let path = format!("{}:{}:{path}", directories[0], directories[1]);
        let demo = || playground(&version, &["--", tour]).env("PATH", &path);
        let expected = [
            "CLIENT URLS",
            "app/color",
            "etcdtool watch",
            "app/size",
            "granted",
            "added user shop",
            "saved snapshot",
            "--exclude versions",
            "etcdtool undelete",
            "kill -KILL",
            "degraded",
            "m3 is down",
            "make playground",
        ];
        let shown = screen(demo(), 0);
        assert_in_order(&shown, &expected);
        // The lease's ID has only decimal digits, but is not aligned like a number.
        assert!(shown.iter().any(|it| it.starts_with("LEASE ")), "{shown:?}");
        let piped = demo().run().expect(0);
        assert_in_order(&[piped.stdout_text().to_owned()], &expected);
        assert!(piped.stdout_text().contains("versions\nhealthy\n"), "{piped}");
    }
}
