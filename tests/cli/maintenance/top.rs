//! `top`: the live view of all members, and its lines in a pipe.

mod charts;

use rustix::process::Signal;
use serde_json::Value;

use crate::conventions::schema::check;
use crate::support::{
    Cluster, Members, NewMember, Program, Running, Screen, Servers, free_url, metric, newest,
    newest_since, offline_line, put, run, signal, tool, versions, wait_for, words,
};

static SERVERS: Servers = Servers::new();

fn start(server: &Cluster, line: &str) -> Running {
    Running::start(tool(server, words(line)))
}

/// Reads documents until one meets the condition.
fn wait_for_document(running: &mut Running, condition: impl Fn(&Value) -> bool) -> Value {
    loop {
        let document: Value = serde_json::from_str(&running.line()).unwrap();
        check("top", &document);
        if condition(&document) {
            return document;
        }
    }
}

#[test]
fn pipe_gets_a_line_per_interval() {
    SERVERS.each(|server| {
        let shown = run(server, "top -i 200ms -c 2").expect(0);
        let lines: Vec<_> = shown.stdout_text().lines().collect();
        assert_eq!(lines.len(), 2, "{shown}");
        for line in lines {
            assert!(line.contains(" healthy=1/1 leader=m1 quota=0"), "{shown}");
            assert!(line.ends_with(" alarms=-"), "{shown}");
            assert!(!line.contains("requests=-"), "{shown}");
        }
        assert_eq!(shown.stderr_text(), "");
        let documents = run(server, "top -i 200ms -c 1 -o json").expect(0).json();
        assert_eq!(documents.as_array().unwrap().len(), 1);
    });
}

#[test]
fn writes_are_counted_by_prefix() {
    SERVERS.each(|server| {
        let mut running = start(server, "top -i 300ms -o jsonl");
        let writer = start(server, "bench put --clients 2 --duration 60s --prefix top/busy/");
        let busy = wait_for_document(&mut running, |document| {
            document["writes"]["prefixes"][0]["key"] == "top/busy/"
        });
        let member = &busy["members"][0];
        assert!(member["requests_per_second"].as_f64().unwrap() > 1.0, "{busy}");
        assert!(busy["writes"]["bytes_per_second"].as_f64().unwrap() > 1.0);
        assert_eq!(busy["writes"]["error"], Value::Null);
        writer.signal(Signal::INT);
        assert_eq!(running.signal(Signal::TERM).0, 143);
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn writes_are_counted_while_a_member_is_frozen() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let mut running = start(&cluster, "top -i 500ms -o jsonl");
    let watched = |member: &Value| member["watchers"].as_u64() > Some(0);
    let busy = wait_for_document(&mut running, |document| {
        document["members"].as_array().unwrap().iter().any(watched)
    });
    let members = busy["members"].as_array().unwrap();
    let name = members.iter().find(|it| watched(it)).unwrap()["name"].as_str();
    let number: usize = name.unwrap().trim_start_matches('m').parse().unwrap();
    signal(cluster.pids[number - 1], Signal::STOP);
    let writer = start(&cluster, "bench put -y --clients 2 --duration 60s --prefix top/frozen/");
    wait_for_document(&mut running, |document| {
        document["writes"]["prefixes"][0]["key"] == "top/frozen/"
    });
    writer.signal(Signal::INT);
    signal(cluster.pids[number - 1], Signal::CONT);
}

#[test]
fn closed_pipe_ends_it_quietly() {
    let mut running = start(SERVERS.newest(), "top -i 100ms");
    running.line();
    assert_eq!(running.close_stdout(), (0, String::new()));
}

#[test]
fn top_mistakes_are_usage_errors() {
    for line in
        ["top -i 1ms", "top -i 0s", "top -c 0", "top --levels 5", "top -o table", "top extra"]
    {
        offline_line(&format!("{line} --endpoints 127.0.0.1:1")).run().expect(2);
    }
    let dead = offline_line("top --endpoints 127.0.0.1:1 -c 1").run();
    assert!(dead.expect(3).stderr_text().contains("refused"));
}

/// The user may not read all keys, and on some versions neither the status nor the members.
#[test]
fn user_without_permissions_sees_what_is_allowed() {
    for version in versions() {
        println!("on etcd {version}");
        let cluster = Cluster::start(&version, 1, &["--auth"]);
        let add = tool(&cluster, words("user add guest --new-password-stdin"));
        add.stdin("pw").run().expect(0);
        let line = "top -i 200ms -o jsonl --user guest";
        let mut top = Running::start(tool(&cluster, words(line)).env("ETCDTOOL_PASSWORD", "pw"));
        // The watch logs in before it is refused, which can take several intervals.
        let mut documents = (0..600).map(|_| serde_json::from_str::<Value>(&top.line()).unwrap());
        let last = documents.find(|it| it["writes"]["error"].is_string()).unwrap();
        let problem = last["writes"]["error"].as_str().unwrap();
        assert!(problem.contains("guest"), "{last}");
        assert!(last["members"][0]["requests_per_second"].is_number());
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn view_survives_the_loss_of_members_and_of_the_quorum() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    // Only the first endpoint is known.
    let line = format!("top -i 500ms --endpoints {}", cluster.endpoints[0]);
    let mut screen = Screen::start(tool(&cluster, words(&line)));
    let texts =
        ["3 of 3 voters healthy, 1 more may fail", "m1 ", "m2 ", "m3 ", "leader", "follower"];
    screen.wait_until("all members", |shown| texts.iter().all(|text| shown.contains(text)));
    signal(cluster.pids[0], Signal::KILL);
    let shown = screen.wait_until("a member that is down", |shown| {
        shown.contains("2 of 3 voters healthy, 0 more may fail") && shown.contains("down")
    });
    assert_eq!(shown.matches("voters").count(), 1, "{shown}");
    // Writes are counted through another member.
    screen.wait_for("PREFIX");
    put(&cluster, "top/lost/key", "1");
    signal(cluster.pids[1], Signal::KILL);
    let shown = screen.wait_for("no quorum: ");
    assert!(!shown.contains("voters healthy"), "{shown}");
    screen.press("q");
    assert_eq!(screen.end(), 0);
}

#[test]
#[ignore = "slow: takes several seconds"]
fn learner_has_only_the_errors_of_other_clients() {
    // Older learners do not count the calls that they refuse.
    let version = newest_since(&[3, 6]);
    let cluster = Cluster::start(&version, 1, &[]);
    let url = free_url();
    let added = run(&cluster, &format!("member add m2 --learner --peer-urls {url}")).expect(0);
    let learner = NewMember::start(&version, added.stdout_text(), &url);
    let at_learner =
        |line: &str| offline_line(&format!("{line} --endpoints {}", learner.client_url)).run();
    wait_for("the learner", || at_learner("get k --consistency s").code == 0);

    let errors = |document: &Value| {
        let members = document["members"].as_array().unwrap();
        let learner = members.iter().find(|it| it["role"] == "learner").unwrap();
        learner["failed_requests_per_second"].as_f64().unwrap()
    };
    let mut running = start(&cluster, "top -i 300ms -o jsonl");
    for _ in 0..3 {
        let document = wait_for_document(&mut running, |_| true);
        assert_eq!(errors(&document), 0.0, "{document}");
    }
    assert_ne!(at_learner("put k v").code, 0);
    wait_for_document(&mut running, |document| errors(document) > 0.0);
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn elections_are_a_warning_unless_restarts_explain_them() {
    let version = newest();
    // A busy machine must not cause an election.
    let flags = ["--election-timeout=3000"];
    let mut members = Members::start(&version, 3, &flags);
    let top = members.tool(words("top -i 200ms --no-writes"));
    let mut screen = Screen::with_size(top, 30, 200);
    screen.wait_for("3 of 3 voters healthy");

    for _ in 0..4 {
        members.tool(["move-leader"]).run().expect(0);
    }
    assert_ne!(screen.color_of("4 elections within"), vt100::Color::Default);

    // Restart a follower, so that the number of elections stays the same.
    let leads = |url: &String| metric(url, "etcd_server_is_leader") == 1.0;
    let follower = members.client_urls.iter().position(|url| !leads(url)).unwrap();
    members.stop(follower);
    members.start_one(follower, &version, &flags);
    let note = "4 elections within 15 minutes, and 1 voter restarted";
    assert_eq!(screen.color_of(note), vt100::Color::Default);
}

#[test]
fn wide_view_names_the_cluster_and_has_the_usage_of_each_member() {
    let server = SERVERS.newest();
    let mut running = start(server, "top -i 200ms -o jsonl");
    let document = wait_for_document(&mut running, |it| it["members"][0]["cpu_cores"].is_number());
    for field in ["memory_bytes", "db_size_in_use"] {
        assert!(document["members"][0][field].as_u64() > Some(0), "{document}");
    }
    let mut screen = Screen::with_size(tool(server, ["top"]), 50, 200);
    let id = document["cluster_id"].as_str().unwrap();
    screen.wait_for(&format!("cluster {id}  {}", server.endpoints[0]));
    for heading in ["IN-USE", "CPU", "MEM"] {
        screen.wait_for(heading);
    }
    screen.press("q");
    assert_eq!(screen.end(), 0);
}

#[test]
fn keys_change_the_view() {
    let mut screen = Screen::start(tool(SERVERS.newest(), words("top -i 1s")));
    screen.wait_for("every 1s");
    screen.press("+");
    screen.wait_for("every 2s");
    screen.press(" ");
    screen.wait_for("PAUSED");
    screen.press("w");
    screen.press(" ");
    screen.wait_for("press w to count them");
    screen.press("?");
    screen.wait_for("longer or shorter interval");
    screen.press("?");
    screen.wait_for_loss("longer or shorter interval");
    screen.resize(12, 50);
    // Wait for all of it, because the emulator keeps a part of the old screen until the next draw.
    screen.wait_until("small screen", |shown| {
        shown.contains("q quit") && shown.contains("NAME") && !shown.contains("VERSION")
    });
    screen.press_control('c');
    assert_eq!(screen.end(), 130);
}

#[test]
fn terminal_is_restored_by_signals_and_while_stopped() {
    let top = tool(SERVERS.newest(), words("top"));
    let mut screen = Screen::start(in_shell(top));
    screen.wait_for("1 of 1 voters healthy");
    screen.press_control('z');
    screen.wait_for("stopped 148");
    assert!(screen.is_restored());
    // The shell continues it.
    screen.press("\n");
    screen.wait_for("1 of 1 voters healthy");
    assert!(!screen.is_restored());
    screen.signal(Signal::TERM);
    screen.wait_for("ended 143");
    assert!(screen.is_restored());
    assert_eq!(screen.end(), 0);
}

/// Runs the program as a job of a shell, which continues it after a line of input if it stops.
fn in_shell(program: Program) -> Program {
    let script = "set -m; \"$@\"; echo \"stopped $?\"; read -r _; fg; echo \"ended $?\"";
    program.started_by(&["bash", "-c", script, "bash"])
}

#[test]
fn short_command_timeout_is_accepted() {
    let ran = run(SERVERS.newest(), "top --count 1 --command-timeout 500ms");
    // A slow machine can miss the timeout.
    assert!(matches!(ran.code, 0 | 3), "{ran}");
}
