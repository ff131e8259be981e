//! `space`: what uses the databases, and `space reclaim` for a cluster without space.

use rustix::process::Signal;
use serde_json::Value;

use crate::conventions::schema::check;
use crate::support::{
    Cluster, Finished, Members, NewMember, Program, SLOW_ELECTIONS, Servers, Terminal,
    USUAL_ELECTIONS, Version, free_url, installed, newest, offline, run, signal, tool, versions,
    wait_for, words,
};

static SERVERS: Servers = Servers::new();

const QUOTA: u64 = 8 << 20;

fn start_with_quota(version: &Version, size: usize) -> Cluster {
    let quota = format!("--etcd-arg=--quota-backend-bytes={QUOTA}");
    Cluster::start(version, size, &[&quota])
}

/// Writes 400 kB to each key until the cluster accepts no more writes.
fn fill(cluster: &Cluster, keys: impl Iterator<Item = String>) {
    let put = |key: String| {
        let put = tool(cluster, ["put", &key]).stdin(vec![b'v'; 400_000]);
        put.run().code
    };
    let codes: Vec<_> = keys.take(100).map(put).take_while(|code| *code == 0).collect();
    assert!((5..100).contains(&codes.len()), "{codes:?}");
    wait_for("the alarm", || alarms(cluster).contains("NOSPACE"));
}

fn alarms(cluster: &Cluster) -> String {
    run(cluster, "alarm list").expect(0).stdout_text().to_owned()
}

fn reclaim(cluster: &Cluster, flags: &str) -> Finished {
    run(cluster, &format!("space reclaim {flags}"))
}

#[test]
fn databases_and_prefixes_are_shown() {
    SERVERS.each(|server| {
        for number in 0..3 {
            let put = tool(server, ["put", "space/rewritten/a"]).stdin(vec![b'0' + number; 50_000]);
            put.run().expect(0);
        }
        run(server, "put space/small x").expect(0);
        let space = run(server, "space -o json").expect(0).json();
        check("space", &space);
        assert_eq!(space["keys"], serde_json::Value::Null);
        let sizes = &space["databases"][0]["sizes"];
        assert_eq!(sizes["quota"], 2_147_483_648_u64, "{space}");
        assert_eq!(sizes["quota_is_assumed"], false, "{space}");

        let prefix = |document: &serde_json::Value| {
            check("space", document);
            let prefixes = document["keys"]["prefixes"].as_array().unwrap().clone();
            let mut prefixes = prefixes.into_iter();
            prefixes.find(|it| it["key"] == "space/rewritten/").unwrap()
        };
        let found = prefix(&run(server, "space --keys -o json").expect(0).json());
        assert_eq!((&found["keys"], &found["bytes"]), (&1.into(), &50_017.into()));
        assert_eq!(found["written_bytes"], 150_051);
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("backup.db");
        let file = file.to_str().unwrap();
        tool(server, ["snapshot", "save", file]).run().expect(0);
        let of_file = offline(["space", "--from", file, "-o", "json"]).run().expect(0).json();
        assert_eq!(prefix(&of_file), found);
        assert!(of_file["keys"]["old_bytes"].as_u64() >= Some(100_034), "{of_file}");
        for (format, quota) in
            [("plain", "2.1 GB"), ("table", "2.1 GB"), ("yaml", "quota: 2147483648\n")]
        {
            let shown = run(server, &format!("space --keys -o {format}")).expect(0);
            assert!(shown.stdout_text().contains(quota), "{shown}");
        }
    });
}

#[test]
fn full_cluster_is_writable_after_reclaim() {
    for version in versions() {
        let cluster = start_with_quota(&version, 3);
        run(&cluster, "put kept x").expect(0);
        fill(&cluster, std::iter::repeat_with(|| "jobs/state".to_owned()));
        run(&cluster, "put refused x").expect(1);
        let plan = reclaim(&cluster, "--dry-run").expect(0);
        assert!(plan.stdout_text().contains("under the prefix 'jobs/'"), "{plan}");
        check("space-reclaim", &reclaim(&cluster, "--dry-run -o json").expect(0).json());
        run(&cluster, "get kept --rev 2").expect(0);

        let done = reclaim(&cluster, "--yes -o json").expect(0).json();
        check("space-reclaim", &done);
        assert!(!done["disarmed"].as_array().unwrap().is_empty(), "{done}");
        assert!(!done["members"].as_array().unwrap().is_empty(), "{done}");
        for member in done["members"].as_array().unwrap() {
            assert!(member["db_size_after"].as_u64() < Some(QUOTA / 4), "{done}");
        }
        assert_eq!(alarms(&cluster), "");
        run(&cluster, "put accepted x").expect(0);
        assert_eq!(run(&cluster, "get kept --raw").expect(0).stdout, b"x");
        // Running it again changes nothing.
        let again = reclaim(&cluster, "--yes --skip-keys").expect(0);
        assert!(!again.stdout_text().contains("disarmed"), "{again}");
    }
}

/// Writes keys until they alone fill the database. Returns the attempt to reclaim space.
fn overfill(tool: impl Fn(&str) -> Program, flags: &str) -> Finished {
    // The first rounds leave free pages.
    let rounds = (0..20).map(|round| {
        let value = "v".repeat(1_000);
        let line = |number| format!("{{\"key\":\"{round}/{number}\",\"value\":\"{value}\"}}\n");
        let lines: String = (0..QUOTA / 1_000).map(line).collect();
        tool("import -").stdin(lines).run();
        // The member can accept all keys of a round, because it measures the database from time to
        // time. Only a refused write raises the alarm.
        wait_for("a refused write", || tool("put refused x").run().code == 1);
        tool(&format!("space reclaim --yes --skip-keys {flags}")).run()
    });
    rounds.into_iter().find(|round| round.code != 0).unwrap()
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn cluster_that_stays_full_keeps_its_alarm() {
    for version in versions() {
        let cluster = start_with_quota(&version, 1);
        let full = overfill(|line| tool(&cluster, words(line)), "");
        let full = full.expect(6);
        assert!(full.stderr_text().contains("still full: m1 uses"), "{full}");
        let kept = reclaim(&cluster, "--yes --keep 5 --skip-keys").expect(6);
        assert!(kept.stderr_text().contains("hint: delete keys"), "{kept}");
        assert!(alarms(&cluster).contains("NOSPACE"));
        run(&cluster, "put refused x").expect(1);
    }
}

#[test]
#[ignore = "full: older etcd"]
fn unknown_quota_is_never_assumed() {
    // Only the metrics have the quota, and they are at another address.
    let version = installed(&[3, 5]);
    let [http, metrics] = [free_url(), free_url()];
    let flags = [
        format!("--quota-backend-bytes={QUOTA}"),
        format!("--listen-client-http-urls={http}"),
        format!("--listen-metrics-urls={metrics}"),
    ];
    let member = Members::start(&version, 1, &flags.each_ref().map(String::as_str));
    let run = |line: &str| member.tool(words(line)).run();
    let unknown = run("space -o json").expect(0).json();
    let sizes = &unknown["databases"][0]["sizes"];
    assert_eq!((&sizes["quota"], &sizes["quota_is_assumed"]), (&Value::Null, &true.into()));
    let known = run(&format!("space -o json --metrics-url {metrics}")).expect(0).json();
    assert_eq!(known["databases"][0]["sizes"]["quota"], QUOTA);

    let tool = |line: &str| member.tool(words(line));
    let full = overfill(tool, &format!("--metrics-url {metrics}"));
    let full = full.expect(6);
    assert!(full.stderr_text().contains("still full: m1 uses"), "{full}");
    let disarmed = run("space reclaim --yes").expect(0);
    assert!(disarmed.stdout_text().contains("unknown quota\ndisarmed NOSPACE: m1"), "{disarmed}");
    let warning = "the quota of m1 is unknown: ";
    assert!(disarmed.stderr_text().contains(warning), "{disarmed}");
}

#[test]
fn largest_prefixes_are_those_of_du() {
    let server = SERVERS.newest();
    // The subdirectories of `many/` are small, but not all of them together.
    let many = (0..200).map(|number| (format!("many/{number}/key"), 1_000));
    let one = (0..10).map(|number| (format!("one/large/{number}"), 5_000));
    let line = |(key, size): (String, usize)| {
        format!("{{\"key\":\"{key}\",\"value\":\"{}\"}}\n", "v".repeat(size))
    };
    let lines: String = many.chain(one).map(line).collect();
    tool(server, ["import", "-"]).stdin(lines).run().expect(0);
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("backup.db");
    let file = file.to_str().unwrap();
    tool(server, ["snapshot", "save", file]).run().expect(0);
    let [space, status] = [
        run(server, "space --keys -o json").expect(0).json(),
        offline(["snapshot", "status", file, "-o", "json"]).run().expect(0).json(),
    ];
    let used = run(server, "du --depth 2 -o json").expect(0).json();
    let used = used["entries"].as_array().unwrap();
    for prefixes in [&space["keys"]["prefixes"], &status["prefixes"]] {
        let prefixes = prefixes.as_array().unwrap();
        let sizes = prefixes.iter().map(|it| it["bytes"].as_u64().unwrap());
        assert!(sizes.is_sorted_by(|one, next| one >= next), "{prefixes:?}");
        for name in ["many/", "one/", "one/large/"] {
            let find = |rows: &[Value]| {
                let row = rows.iter().find(|it| it["key"] == name).unwrap();
                (row["keys"].clone(), row["bytes"].clone())
            };
            assert_eq!(find(prefixes), find(used), "{name}");
        }
    }
}

#[test]
fn deleted_and_grown_keys_are_attributed_beside_larger_present_ones() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let write = |key| tool(&cluster, ["put", key]).stdin(vec![b'v'; 1_000_000]).run().expect(0);
    for key in ["present/a", "present/b", "present/c"] {
        write(key);
    }
    run(&cluster, "compact 4 --yes").expect(0);
    for _ in 0..2 {
        write("deleted/a");
    }
    run(&cluster, "del deleted/a").expect(0);
    wait_for("the commit of the writes", || {
        let space = run(&cluster, "space -o json").expect(0).json();
        space["databases"][0]["sizes"]["in_use"].as_u64() > Some(5_000_000)
    });
    let plan = reclaim(&cluster, "--dry-run").expect(0);
    assert!(plan.snapshot().contains("prefix 'deleted/'"), "{plan}");

    // The estimate must also exceed the pages that etcd has not released yet.
    for _ in 0..15 {
        run(&cluster, "put grown/a small").expect(0);
    }
    write("grown/a");
    let plan = reclaim(&cluster, "--dry-run").expect(0);
    assert!(plan.snapshot().contains("prefix 'deleted/'"), "{plan}");
}

#[test]
fn old_revisions_of_deleted_and_shrunk_keys_are_attributed() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let write = |key: &str, times| {
        for _ in 0..times {
            let put = tool(&cluster, ["put", key]).stdin(vec![b'v'; 1_000_000]);
            put.run().expect(0);
        }
    };
    run(&cluster, "put present/a 1").expect(0);
    write("deleted/a", 3);
    write("shrunk/a", 2);
    run(&cluster, "del deleted/a").expect(0);
    run(&cluster, "put shrunk/a small").expect(0);
    wait_for("the commit of the writes", || {
        let space = run(&cluster, "space -o json").expect(0).json();
        space["databases"][0]["sizes"]["in_use"].as_u64() > Some(5_000_000)
    });
    let space = run(&cluster, "space --keys -o json").expect(0).json();
    let prefixes = space["keys"]["prefixes"].as_array().unwrap();
    for (name, megabytes) in [("deleted/", 3), ("shrunk/", 2), ("present/", 0)] {
        let prefix = prefixes.iter().find(|it| it["key"] == name).unwrap();
        let written = prefix["written_bytes"].as_u64().unwrap();
        assert_eq!(written / 1_000_000, megabytes, "{space}");
    }
    let plan = reclaim(&cluster, "--dry-run").expect(0);
    assert!(plan.snapshot().contains("prefix 'deleted/'"), "{plan}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn reclaim_needs_all_members() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    for value in ["1", "2", "3"] {
        run(&cluster, &format!("put a {value}")).expect(0);
    }
    signal(cluster.pids[1], Signal::KILL);
    wait_for("a leader without it", || run(&cluster, "put a b --command-timeout 1s").code == 0);
    let refused = reclaim(&cluster, "--yes").expect(6);
    assert!(refused.stderr_text().contains("not all members are responding"), "{refused}");
    // Nothing was compacted.
    run(&cluster, "get a --rev 2").expect(0);
    let space = run(&cluster, "space").expect(6);
    assert!(space.stdout_text().contains("connect: "), "{space}");
    let (shown, _) = Terminal::start(tool(&cluster, ["space"])).end();
    let row = shown.lines().find(|line| line.starts_with("m2 ")).unwrap();
    assert!(row.contains("unknown") && !row.contains("connect"), "{shown}");
    assert!(shown.contains("m2: connect: "), "{shown}");
}

#[test]
fn printed_commands_free_a_cluster_with_a_dead_member() {
    let quota = format!("--etcd-arg=--quota-backend-bytes={QUOTA}");
    let cluster = Cluster::start(&newest(), 3, &[&quota, SLOW_ELECTIONS]);
    signal(cluster.pids[2], Signal::KILL);
    wait_for("a leader without it", || run(&cluster, "put a b --command-timeout 1s").code == 0);
    fill(&cluster, std::iter::repeat_with(|| "jobs/state".to_owned()));

    let refused = reclaim(&cluster, "--yes --keep 1").expect(6);
    for text in [
        "--physical --keep 1`",
        "repeat steps 2 and 3",
        "or lower --keep",
        "4. once m3",
        "reclaim --keep 1`",
    ] {
        assert!(refused.stderr_text().contains(text), "{refused}");
    }

    let commands = refused.stderr_text().split('`').filter_map(|it| it.strip_prefix("etcdtool "));
    let commands: Vec<_> = commands.collect();
    run(&cluster, commands[0]).expect(0);

    // The compaction waits only for one member, so the other one may be defragmented too early.
    wait_for("an accepted write", || {
        run(&cluster, commands[1]).expect(6);
        run(&cluster, commands[2]).code == 0 && run(&cluster, "put accepted x").code == 0
    });
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn smaller_keep_is_advised_if_the_history_fills_the_database() {
    let mut members = Members::start(&newest(), 1, &[]);
    for _ in 0..5 {
        members.tool(["put", "k"]).stdin(vec![b'v'; 400_000]).run().expect(0);
    }
    members.stop(0);
    members.start_one(0, &newest(), &["--quota-backend-bytes=2100000"]);
    wait_for("the member", || members.tool(["get", "other"]).run().code == 0);

    let full = members.tool(words("space reclaim --yes --keep 1000")).run().expect(6);
    let hint = "the current keys take 400 kB, and --keep 1000 has kept old revisions";
    assert!(full.stderr_text().contains(hint), "{full}");
    members.tool(words("space reclaim --yes --keep 1")).run().expect(0);
}

#[test]
fn learner_that_has_not_started_does_not_keep_the_alarm() {
    let cluster = start_with_quota(&newest(), 1);
    let line = format!("member add m2 --learner --peer-urls {}", free_url());
    run(&cluster, &line).expect(0);
    fill(&cluster, std::iter::repeat_with(|| "jobs/state".to_owned()));
    reclaim(&cluster, "--yes").expect(0);
    run(&cluster, "put accepted x").expect(0);
}

#[test]
#[ignore = "full: size"]
fn hint_for_a_full_learner_is_to_promote_it() {
    let (cluster, url) = (Cluster::start(&newest(), 1, &[USUAL_ELECTIONS]), free_url());
    let line = format!("member add m2 --learner --peer-urls {url}");
    let added = run(&cluster, &line).expect(0);
    // With a quota of its own, it is certainly the learner that raises the alarm.
    let variables = format!("{}ETCD_QUOTA_BACKEND_BYTES={QUOTA}", added.stdout_text());
    let _learner = NewMember::start(&newest(), &variables, &url);
    wait_for("the learner", || run(&cluster, "member promote m2 --dry-run").code == 0);
    fill(&cluster, std::iter::repeat_with(|| "jobs/state".to_owned()));
    let full = reclaim(&cluster, "--yes").expect(6);
    assert!(full.stderr_text().contains("'member promote'"), "{full}");

    run(&cluster, "member promote m2 --wait=2m").expect(0);
    reclaim(&cluster, "--yes").expect(0);
    run(&cluster, "put accepted x").expect(0);
}
