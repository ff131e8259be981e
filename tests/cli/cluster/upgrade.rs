//! `upgrade check`: refusals, and an upgrade by the printed steps.

mod flags;

use std::io::{Read, Write};
use std::net::TcpStream;

use serde_json::Value;

use crate::conventions::schema::check;
use crate::support::{
    Action, Cluster, Finished, Members, Program, Proxy, Version, file, installed, newest_since,
    run, tool_as, wait_for, words,
};

/// Fails the test unless the upgrade is refused for this reason.
fn expect_refusal(checked: Finished, reason: &str) {
    let checked = checked.expect(5);
    let document = checked.json();
    check("upgrade-check", &document);
    assert_eq!(document["ok"], false);
    assert_eq!(document["steps"], serde_json::json!([]));
    let findings = document["findings"].as_array().unwrap().iter();
    let mut critical = findings.filter(|finding| finding["level"] == "critical");
    let is_named = |finding: &Value| finding["message"].as_str().unwrap().contains(reason);
    assert!(critical.any(is_named), "{reason}: {checked}");
}

#[test]
#[ignore = "full: older etcd"]
fn target_with_a_known_fault_is_allowed_with_a_warning() {
    let members = Members::start(&installed(&[3, 5, 32]), 1, &[]);
    for (target, is_faulty) in [("3.6.4", true), ("3.6.18", false), ("3.6", false)] {
        let checked = members.tool(["upgrade", "check", "--to", target]).run().expect(0);
        let warning = format!("warning: etcd {target} can corrupt its data");
        assert_eq!(checked.stderr_text().contains("warning: "), is_faulty, "{checked}");
        assert_eq!(checked.stderr_text().contains(&warning), is_faulty, "{checked}");
    }
}

#[test]
#[ignore = "full: older etcd"]
fn upgrade_by_the_printed_steps_keeps_the_data() {
    let (old, new) = (installed(&[3, 6, 11]), installed(&[3, 7]));
    let mut members = Members::start(&old, 3, &[]);
    members.tool(["put", "k", "kept"]).run().expect(0);
    let check_upgrade =
        |members: &Members| members.tool(words("upgrade check --to 3.7 -o json")).run();
    let mut restarted = 0;
    loop {
        wait_for("the member to have rejoined", || check_upgrade(&members).code == 0);
        let checked = check_upgrade(&members).json();
        check("upgrade-check", &checked);
        let steps = checked["steps"].as_array().unwrap().iter();
        let next = steps.clone().find(|step| !step["member"].is_null());
        let Some(next) = next else {
            assert_eq!(checked["from"], "3.7");
            break;
        };
        assert_eq!(next["command"], "systemctl restart etcd");
        let member: usize = next["member"].as_str().unwrap()[1..].parse().unwrap();
        members.stop(member - 1);
        members.start_one(member - 1, &new, &[]);
        restarted += 1;
    }
    assert_eq!(restarted, 3);
    let read = members.tool(["get", "k", "--raw"]).run().expect(0);
    assert_eq!(read.stdout_text(), "kept");
    members.tool(["health", "--sample", "0", "--fail-on", "critical"]).run().expect(0);
}

#[test]
#[ignore = "needs: etcd 3.7"]
fn members_of_an_earlier_patch_do_not_have_the_target() {
    let cluster = Cluster::start(&installed(&[3, 7]), 1, &[]);
    let later = run(&cluster, "upgrade check --to 3.7.999").expect(0);
    for text in ["to 3.7.999: the upgrade can start", "m1, install etcd 3.7.999 or later"] {
        assert!(later.stdout_text().contains(text), "{later}");
    }
    let reached = run(&cluster, "upgrade check --to 3.7.0").expect(0);
    assert!(reached.stdout_text().starts_with("all members run"), "{reached}");
}

#[test]
#[ignore = "full: older etcd"]
fn upgrade_is_refused_with_the_reason() {
    let cluster = Cluster::start(&installed(&[3, 5]), 1, &[]);
    let check = |flags: &str| run(&cluster, &format!("upgrade check -o json {flags}"));
    let earlier = earlier_patch(&cluster);
    let url = earlier.url();
    let through = format!("--endpoints {url} --endpoint-map {}={url}", cluster.endpoints[0]);
    expect_refusal(check(&through), "the upgrade to 3.6 needs 3.5.32 or later");
    expect_refusal(check("--to 3.7"), "upgrade from 3.5 to 3.6 first");
    expect_refusal(check("--to v3.4.1"), "3.4 would be a downgrade");
    expect_refusal(check("--endpoints 127.0.0.1:1"), "the members cannot be listed");
    check("--to three").expect(2);
    check("--flags-from /no/such/file").expect(2);

    let cluster = Cluster::start(&installed(&[3, 4]), 1, &["--auth"]);
    expect_refusal(run(&cluster, "upgrade check -o json"), "authentication is on");

    let flag = "--etcd-arg=--experimental-warning-apply-duration=1s";
    let cluster = Cluster::start(&installed(&[3, 6, 11]), 1, &[flag]);
    let reason = "the process of m1 sets --experimental-warning-apply-duration";
    expect_refusal(run(&cluster, "upgrade check -o json"), reason);
    let learner = "member add m2 --peer-urls http://127.0.0.1:1 --learner";
    run(&cluster, learner).expect(0);
    expect_refusal(run(&cluster, "upgrade check -o json"), " has not started yet");
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn upgrade_to_an_older_version_is_refused() {
    let cluster = Cluster::start(&newest_since(&[3, 5]), 1, &[]);
    let checked = run(&cluster, "upgrade check --to 3.4 -o json");
    expect_refusal(checked, "3.4 would be a downgrade");
}

/// Sends a request to the v2 API of a member.
pub(super) fn request_v2(url: &str, method: &str, key: &str, form: &str) {
    let address = url.strip_prefix("http://").unwrap();
    let mut stream = TcpStream::connect(address).unwrap();
    let length = form.len();
    write!(
        stream,
        "{method} /v2/keys/{key} HTTP/1.1\r\nHost: {address}\r\nConnection: close\r\n\
         Content-Type: application/x-www-form-urlencoded\r\nContent-Length: {length}\r\n\r\n{form}"
    )
    .unwrap();
    let mut answer = String::new();
    stream.read_to_string(&mut answer).unwrap();
    assert!(answer.starts_with("HTTP/1.1 20"), "{answer}");
}

#[test]
#[ignore = "full: older etcd"]
fn data_of_the_v2_api_prevents_an_upgrade_to_3_6() {
    let (old, new) = (installed(&[3, 5, 32]), installed(&[3, 6]));
    let mut members = Members::start(&old, 1, &["--enable-v2"]);
    let database = members.database(0);
    let data_dir = database.ancestors().nth(3).unwrap();
    let check_data = |expected: u8, found: &str| {
        let line = ["check", "v2store", "--data-dir", data_dir.to_str().unwrap()];
        let ours = tool_as("etcdutl", line).run().expect(expected.into());
        let theirs = Program::new(old.program("etcdutl"), line).run();
        assert_eq!(ours.code, theirs.code, "{theirs}");
        assert_eq!(ours.stdout, theirs.stdout, "{theirs}");
        for checked in [ours, theirs] {
            let output = format!("{}{}", checked.stdout_text(), checked.stderr_text());
            assert!(output.contains(found), "{checked}");
        }
    };
    let check_upgrade = |members: &Members| members.tool(words("upgrade check -o json")).run();
    let reason = "m1 has v2 API data, which would prevent etcd 3.6";
    let restart = |members: &mut Members, flags: &[&str]| {
        members.stop(0);
        members.start_one(0, &old, flags);
        for number in ["1", "2", "3"] {
            wait_for("a write", || members.tool(["put", "k", number]).run().code == 0);
        }
    };

    check_data(0, "No custom content found");
    request_v2(&members.client_urls[0], "PUT", "old", "value=x");
    check_data(1, "detected custom v2 content in WAL records");
    expect_refusal(check_upgrade(&members), reason);
    // A snapshot keeps the key.
    restart(&mut members, &["--snapshot-count=1", "--enable-v2"]);
    wait_for("the snapshot", || {
        let line = ["check", "v2store", "--data-dir", data_dir.to_str().unwrap()];
        let checked = tool_as("etcdutl", line).run();
        checked.stderr_text().contains("custom content in v2store")
    });
    expect_refusal(check_upgrade(&members), reason);
    let unit = file("skip.sh", "etcd --config-file a.yaml --v2-deprecation=write-only-skip-check");
    let line = format!("upgrade check -o json --flags-from {}", unit.display());
    expect_refusal(members.tool(words(&line)).run(), "delete its v2 keys");

    // The printed steps.
    request_v2(&members.client_urls[0], "DELETE", "old", "");
    restart(&mut members, &["--snapshot-count=1"]);
    restart(&mut members, &[]);
    wait_for("an upgrade that is allowed", || check_upgrade(&members).code == 0);
    members.stop(0);
    members.start_one(0, &new, &[]);
    wait_for("the new version", || members.tool(["get", "k", "--raw"]).run().stdout == b"3");
}

#[test]
#[ignore = "full: older etcd"]
fn v2_api_must_be_off_but_its_data_can_be_skipped() {
    let old = installed(&[3, 5, 32]);
    let check = |members: &Members| members.tool(words("upgrade check -o json"));
    let write = |members: &Members| {
        wait_for("a write", || members.tool(["put", "k", "v"]).run().code == 0);
    };
    let mut members = Members::planned(1);
    members.start_by(&["env", "ETCD_ENABLE_V2=true"], 0, &old, &[]);
    write(&members);
    expect_refusal(check(&members).without_other_processes().run(), "m1 serves the v2 API");
    let local = check(&members).run();
    assert!(!local.stdout_text().contains("v2_data"), "the check wrote a v2 request: {local}");
    expect_refusal(local, "m1 sets ETCD_ENABLE_V2: a single v2 request");

    request_v2(&members.client_urls[0], "PUT", "old", "value=x");
    let skip = "--v2-deprecation=write-only-skip-check";
    members.stop(0);
    members.start_one(0, &old, &[skip]);
    write(&members);
    expect_refusal(check(&members).run(), "from starting: restart it with --snapshot-count=1");

    members.stop(0);
    members.start_one(0, &old, &[skip, "--snapshot-count=1"]);
    write(&members);
    members.wait_for_log(0, 1, "saved snapshot");
    wait_for("an upgrade that is allowed", || check(&members).run().code == 0);
    expect_refusal(
        members.tool(words("upgrade check --to 3.6.12 -o json")).run(),
        "3.6.13 or later",
    );
    members.stop(0);
    members.start_one(0, &installed(&[3, 6]), &[skip]);
    write(&members);
}

#[test]
#[ignore = "full: older etcd"]
fn log_entries_of_3_5_prevent_an_upgrade_to_3_7() {
    let [oldest, old, new] = [&[3, 5, 32][..], &[3, 6, 11], &[3, 7]].map(installed);
    let mut members = Members::start(&oldest, 1, &[]);
    let check_upgrade = |members: &Members| {
        let line = "upgrade check --to 3.7 -o json";
        members.tool(words(line)).run()
    };
    let restart = |members: &mut Members, version: &Version, flags: &[&str]| {
        members.stop(0);
        members.start_one(0, version, flags);
        for number in ["1", "2"] {
            wait_for("a write", || members.tool(["put", "k", number]).run().code == 0);
        }
    };
    restart(&mut members, &old, &[]);
    // In its own namespace, the program does not find the files of the member.
    let check_elsewhere = |members: &Members| {
        let check = members.tool(words("upgrade check --to 3.7"));
        check.without_other_processes().run()
    };
    let unknown = "the files of m1 were not searched for etcd 3.5 log entries";
    let checked = check_elsewhere(&members).expect(0);
    assert!(checked.stdout_text().contains(unknown), "{checked}");
    let reason = "m1 has etcd 3.5 log entries, which would prevent etcd 3.7";
    expect_refusal(check_upgrade(&members), reason);
    expect_refusal(members.tool(words("upgrade check --to 3.7.3 -o json")).run(), "use --to 3.7.4");
    let skipped = members.tool(words("upgrade check --to 3.7.4")).run().expect(0);
    assert!(skipped.stdout_text().contains("--to 3.7.4`"), "{skipped}");
    let step = "install etcd 3.7.4 or later";
    assert!(skipped.stdout_text().contains(step), "{skipped}");

    // The printed steps.
    restart(&mut members, &old, &["--snapshot-count=1"]);
    wait_for("the snapshot in the metrics", || {
        let checked = check_elsewhere(&members);
        checked.code == 0 && !checked.stdout_text().contains(unknown)
    });
    restart(&mut members, &old, &[]);
    wait_for("an upgrade that is allowed", || check_upgrade(&members).code == 0);
    restart(&mut members, &new, &[]);
    assert_eq!(check_upgrade(&members).expect(0).json()["from"], "3.7");
}

/// A proxy in whose responses the member of etcd 3.5 has version 3.5.10.
fn earlier_patch(cluster: &Cluster) -> Proxy {
    let version = cluster.version.to_string().into_bytes();
    Proxy::filtering(&cluster.endpoints[0], move |chunk, _| {
        if let Some(place) = chunk.windows(version.len()).position(|it| it == version) {
            chunk[place..place + version.len()].copy_from_slice(b"3.5.10");
        }
        Action::Forward
    })
}

#[test]
#[ignore = "full: older etcd"]
fn removed_flags_are_found_in_files() {
    let cluster = Cluster::start(&installed(&[3, 6, 11]), 1, &[]);
    let check = |text: &str| {
        let unit = file("etcd.service", text);
        let line = format!("upgrade check -o json --flags-from {}", unit.display());
        run(&cluster, &line)
    };
    check("ExecStart=/usr/bin/etcd --name m1").expect(0);
    let flag = "--experimental-initial-corrupt-check";
    expect_refusal(
        check(&format!("ExecStart=/usr/bin/etcd \\\n  {flag}=true")),
        &format!("etcd.service sets {flag}, which etcd 3.7 does not accept"),
    );
    let name = &flag[2..];
    for text in [
        format!("DAEMON_ARGS=\"{flag}=true\""),
        format!("etcd:\n  local:\n    extraArgs:\n      {name}: 'true'"),
        format!("etcd-arg:\n  - {name}=true"),
    ] {
        let reason = format!("{name}, which etcd 3.7 does not accept");
        expect_refusal(check(&text), &reason);
    }
    expect_refusal(check("args: [--name=m1"), "cannot be searched");
    for (text, code, warning) in [
        ("", 5, "has no etcd settings"),
        ("ExecStart=etcd --name m1 {{ flags }}", 0, "is a template"),
        ("envFrom:\n- configMapRef: {name: etcd}", 5, "from the ConfigMap etcd"),
        ("EnvironmentFile=/etc/default/etcd", 5, "from /etc/default/etcd"),
    ] {
        let warned = check(text).expect(code);
        assert!(warned.stderr_text().contains(warning), "{warned}");
    }
    let unit = file("bare.service", "EnvironmentFile=/etc/default/etcd");
    let variables = file("etcd.env", "ETCD_NAME=m1");
    let files = format!("--flags-from {} --flags-from {}", unit.display(), variables.display());
    run(&cluster, &format!("upgrade check {files}")).expect(0);
    let variable = "Environment=ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK=true";
    let ignored = check(variable).expect(0);
    assert!(ignored.stdout_text().contains("which etcd 3.7 ignores"), "{ignored}");
}
