//! `ping`: the steps of a connection to each endpoint.

mod failures;
mod gateway;

use std::process::Stdio;

use serde_json::{Value, json};

use crate::faults::endpoints::Refusing;
use crate::support::{
    Cluster, Finished, Servers, Transcript, newest, offline_line, require_etcd, run, tool_as,
};

static SERVERS: Servers = Servers::new();

/// Runs `ping` with these endpoints; returns its JSON.
fn ping(endpoints: &[&str], flags: &str, code: i32) -> Value {
    let line = format!("ping -o json --endpoints {} {flags}", endpoints.join(","));
    let finished = offline_line(&line).run().expect(code);
    let mut stderr = finished.stderr_text().lines();
    assert!(stderr.all(|line| line.contains("is visible in the process list")), "{finished}");
    finished.json()
}

fn step<'a>(endpoint: &'a Value, name: &str) -> &'a Value {
    let mut steps = endpoint["steps"].as_array().unwrap().iter();
    steps.find(|step| step["step"] == name).unwrap()
}

/// The failed step and its message; both are empty if no step failed.
fn failure(endpoint: &Value) -> (&str, &str) {
    let mut steps = endpoint["steps"].as_array().unwrap().iter();
    let failed = steps.find(|step| step["result"] == "failed");
    assert_eq!(endpoint["ok"], failed.is_none(), "{endpoint}");
    let text = |value: &'static str, step: &'static str| (value, step);
    failed.map_or(text("", ""), |step| {
        let message = step["error"]["message"].as_str().unwrap();
        (step["step"].as_str().unwrap(), message)
    })
}

/// Removes borders and padding, which depend on the width of columns.
pub(crate) fn without_padding(text: &str) -> String {
    let lines = text.lines().filter(|line| !line.starts_with(['┌', '╞', '└']));
    let lines = lines.map(|line| {
        if line.starts_with('│') {
            line.split_whitespace().collect::<Vec<_>>().join(" ") + "\n"
        } else {
            line.to_owned() + "\n"
        }
    });
    lines.collect()
}

/// The output without times, which are plain numbers in JSON and YAML.
fn without_times(finished: &Finished) -> String {
    let line = |line: &str| match line.split_once("took_seconds") {
        Some((before, after)) if !after.contains("null") => {
            let end = after.rfind(|c: char| c.is_ascii_digit()).unwrap();
            format!("{before}took_seconds[time]{}", &after[end + 1..])
        }
        _ => line.to_owned(),
    };
    let text = without_padding(&finished.snapshot());
    text.lines().map(|text| line(text) + "\n").collect()
}

#[test]
fn ping_succeeds_on_every_version() {
    SERVERS.each(|server| {
        let endpoint = server.endpoints[0].as_str();
        let answer = ping(&[endpoint], "", 0);
        assert_eq!(answer["ok"], true);
        let endpoint = &answer["endpoints"][0];
        assert_eq!(failure(endpoint), ("", ""));
        let results = endpoint["steps"].as_array().unwrap().iter();
        let results: Vec<_> = results.map(|step| step["result"].as_str().unwrap()).collect();
        let expected = ["skipped", "ok", "skipped", "ok", "skipped", "ok", "ok", "ok"];
        assert_eq!(results, expected);
        let version = server.version.to_string();
        assert_eq!(endpoint["member"]["version"], version.as_str());
        assert_eq!(endpoint["member"]["role"], "leader");
        assert!(step(endpoint, "linearizable_read")["took_seconds"].as_f64() > Some(0.0));
        assert_eq!(step(endpoint, "tls")["took_seconds"], Value::Null);
    });
}

#[test]
#[ignore = "needs: etcd 3.7 or later"]
fn ping_in_every_format() {
    require_etcd(&[3, 7]);
    let server = SERVERS.newest();
    let mut transcript = Transcript::default();
    for format in ["plain", "table", "json", "yaml"] {
        let line = format!("ping -o {format}");
        transcript.record_text(&line, &without_times(&run(server, &line).expect(0)));
    }
    insta::assert_snapshot!(transcript.text(), @r#"
    $ etcdtool ping -o plain
    code: 0
    --- stdout
    http://127.0.0.1:[port] dns skipped - it is an IP address
    http://127.0.0.1:[port] connect ok [time] 127.0.0.1:[port]
    http://127.0.0.1:[port] tls skipped - the endpoint does not use TLS
    http://127.0.0.1:[port] http2 ok [time] the server speaks HTTP/2
    http://127.0.0.1:[port] authentication skipped - no user is set
    http://127.0.0.1:[port] status ok [time] etcd 3.7.5, leader [id] of cluster [id]
    http://127.0.0.1:[port] serializable_read ok [time] at revision 1
    http://127.0.0.1:[port] linearizable_read ok [time] at revision 1
    --- stderr

    $ etcdtool ping -o table
    code: 0
    --- stdout
    │ STEP ┆ RESULT ┆ TOOK ┆ DETAIL │
    │ m1 ┆ ok ┆ [time] ┆ http://127.0.0.1:[port] │
    │ dns ┆ skipped ┆ - ┆ it is an IP address │
    │ connect ┆ ok ┆ [time] ┆ 127.0.0.1:[port] │
    │ tls ┆ skipped ┆ - ┆ the endpoint does not use TLS │
    │ http2 ┆ ok ┆ [time] ┆ the server speaks HTTP/2 │
    │ authentication ┆ skipped ┆ - ┆ no user is set │
    │ status ┆ ok ┆ [time] ┆ etcd 3.7.5, leader [id] of cluster [id] │
    │ serializable_read ┆ ok ┆ [time] ┆ at revision 1 │
    │ linearizable_read ┆ ok ┆ [time] ┆ at revision 1 │
    --- stderr

    $ etcdtool ping -o json
    code: 0
    --- stdout
    {
      "ok": true,
      "remarks": [],
      "endpoints": [
        {
          "endpoint": "http://127.0.0.1:[port]",
          "ok": true,
          "error": null,
          "took_seconds[time],
          "addresses": [
            "127.0.0.1:[port]"
          ],
          "address": "127.0.0.1:[port]",
          "steps": [
            {
              "step": "dns",
              "result": "skipped",
              "took_seconds": null,
              "detail": "it is an IP address",
              "error": null
            },
            {
              "step": "connect",
              "result": "ok",
              "took_seconds[time],
              "detail": "127.0.0.1:[port]",
              "error": null
            },
            {
              "step": "tls",
              "result": "skipped",
              "took_seconds": null,
              "detail": "the endpoint does not use TLS",
              "error": null
            },
            {
              "step": "http2",
              "result": "ok",
              "took_seconds[time],
              "detail": "the server speaks HTTP/2",
              "error": null
            },
            {
              "step": "authentication",
              "result": "skipped",
              "took_seconds": null,
              "detail": "no user is set",
              "error": null
            },
            {
              "step": "status",
              "result": "ok",
              "took_seconds[time],
              "detail": "etcd 3.7.5, leader [id] of cluster [id]",
              "error": null
            },
            {
              "step": "serializable_read",
              "result": "ok",
              "took_seconds[time],
              "detail": "at revision 1",
              "error": null
            },
            {
              "step": "linearizable_read",
              "result": "ok",
              "took_seconds[time],
              "detail": "at revision 1",
              "error": null
            }
          ],
          "tls": null,
          "member": {
            "cluster_id": "[id]",
            "member_id": "[id]",
            "version": "3.7.5",
            "role": "leader",
            "leader": "[id]",
            "revision": 1
          },
          "warnings": []
        }
      ]
    }
    --- stderr

    $ etcdtool ping -o yaml
    code: 0
    --- stdout
    ok: true
    remarks: []
    endpoints:
    - endpoint: http://127.0.0.1:[port]
      ok: true
      error: null
      took_seconds[time]
      addresses:
      - 127.0.0.1:[port]
      address: 127.0.0.1:[port]
      steps:
      - step: dns
        result: skipped
        took_seconds: null
        detail: it is an IP address
        error: null
      - step: connect
        result: ok
        took_seconds[time]
        detail: 127.0.0.1:[port]
        error: null
      - step: tls
        result: skipped
        took_seconds: null
        detail: the endpoint does not use TLS
        error: null
      - step: http2
        result: ok
        took_seconds[time]
        detail: the server speaks HTTP/2
        error: null
      - step: authentication
        result: skipped
        took_seconds: null
        detail: no user is set
        error: null
      - step: status
        result: ok
        took_seconds[time]
        detail: etcd 3.7.5, leader [id] of cluster [id]
        error: null
      - step: serializable_read
        result: ok
        took_seconds[time]
        detail: at revision 1
        error: null
      - step: linearizable_read
        result: ok
        took_seconds[time]
        detail: at revision 1
        error: null
      tls: null
      member:
        cluster_id: [id]
        member_id: [id]
        version: "3.7.5"
        role: leader
        leader: [id]
        revision: 1
      warnings: []
    --- stderr
    "#);
    let line = run(server, "ping -o jsonl").expect(0).json();
    assert_eq!(line["endpoint"], server.endpoints[0].as_str());
    run(server, "ping -w json").expect(2);
    run(server, "ping extra").expect(2);
    let unknown = tool_as("etcdctl", ["ping"]).run().expect_unknown(1);
    let stderr = unknown.stderr_text();
    assert!(stderr.contains("unknown command \"ping\""), "{unknown}");
}

#[test]
fn ping_shows_every_address_of_a_host_name() {
    let server = SERVERS.newest();
    let url = server.endpoints[0].replace("127.0.0.1", "localhost");
    let answer = ping(&[&url], "", 0);
    let endpoint = &answer["endpoints"][0];
    assert_eq!(step(endpoint, "dns")["result"], "ok");
    let detail = step(endpoint, "dns")["detail"].as_str().unwrap();
    assert!(detail.contains("127.0.0.1"), "{detail}");
    let address = server.endpoints[0].trim_start_matches("http://");
    assert_eq!(endpoint["address"], address);
    let addresses = endpoint["addresses"].as_array().unwrap();
    assert!(addresses.contains(&json!(address)), "{endpoint}");

    let answer = ping(&["nowhere.invalid:2379"], "", 3);
    assert_eq!(failure(&answer["endpoints"][0]).0, "dns");
    assert_eq!(answer["endpoints"][0]["addresses"], json!([]));
}

#[test]
fn ping_detects_endpoints_of_different_clusters() {
    let (one, other) = (SERVERS.newest(), Cluster::start(&newest(), 1, &[]));
    let (one, other) = (one.endpoints[0].as_str(), other.endpoints[0].as_str());
    let answer = ping(&[one, other], "", 6);
    assert_eq!(answer["ok"], false);
    assert_eq!(answer["endpoints"][0]["ok"], true);
    assert_eq!(answer["endpoints"][1]["ok"], true);
    let remark = answer["remarks"][0].as_str().unwrap();
    assert!(remark.starts_with("the endpoints belong to 2 clusters: "), "{remark}");
    for endpoint in [one, other] {
        assert!(remark.contains(endpoint), "{remark}");
    }
    for format in ["plain", "table"] {
        let shown =
            offline_line(&format!("ping -o {format} --endpoints {one},{other}")).run().expect(6);
        assert!(shown.stdout_text().contains("belong to 2 clusters"), "{shown}");
    }
}

#[test]
fn ping_detects_one_member_behind_two_endpoints() {
    let server = SERVERS.newest();
    let url = server.endpoints[0].as_str();
    let again = url.replace("127.0.0.1", "localhost");
    let answer = ping(&[url, &again], "", 0);
    let remark = answer["remarks"][0].as_str().unwrap();
    assert!(remark.starts_with("these endpoints have the same member ID, "), "{remark}");
    assert!(remark.ends_with(&format!("{url}, {again}")), "{remark}");
}

#[test]
fn ping_count_ends_with_the_verdict_so_far_when_its_reader_leaves() {
    let good = &SERVERS.newest().endpoints[0];
    let refusing = Refusing::new();
    for (endpoints, code) in [(good.clone(), 0), (format!("{good},{}", refusing.url()), 6)] {
        let line = format!("ping -c 20 -i 1ms --endpoints {endpoints}");
        let closed_pipe = std::io::pipe().unwrap().1;
        let mut ping = offline_line(&line).command();
        let ended = ping.stdout(closed_pipe).stderr(Stdio::piped()).output().unwrap();
        let stderr = String::from_utf8_lossy(&ended.stderr);
        assert_eq!(ended.status.code(), Some(code), "{stderr}");
        let summary = stderr.lines().next().unwrap();
        assert!(summary.contains(" 0 failed") && !summary.contains(": 20 successful"), "{stderr}");
    }
}

#[test]
fn ping_count_repeats_and_prints_a_summary() {
    let server = SERVERS.newest();
    let refusing = Refusing::new();
    let endpoints = format!("{},{}", server.endpoints[0], refusing.url());
    let line = format!("ping -c 3 -i 1ms --endpoints {endpoints}");
    let plain = offline_line(&line).run().expect(6);
    let reads = plain.stdout_text().matches(" linearizable_read ok ").count();
    assert_eq!(reads, 3, "{plain}");
    let sums: Vec<_> = plain.stderr_text().lines().collect();
    assert_eq!(sums.len(), 2, "{plain}");
    assert!(sums[0].contains(": 3 successful, 0 failed; min/median/max: "), "{plain}");
    assert!(sums[1].ends_with(": 0 successful, 3 failed"), "{plain}");
    let quiet = offline_line(&format!("{line} -q -o jsonl")).run().expect(6);
    assert_eq!(quiet.stderr_text(), "");
    assert_eq!(quiet.stdout_text().lines().count(), 6, "{quiet}");
    let json = run(server, "ping -c 2 -i 1ms -o json").expect(0).json();
    assert_eq!(json.as_array().unwrap().len(), 2);
    offline_line(&format!("ping -c 2 -i 1ms --endpoints {}", refusing.url())).run().expect(3);
    for wrong in ["-c 0", "-c x", "-i 1s", "-c 2 -i 0s", "-c 2 -o table"] {
        run(server, &format!("ping {wrong}")).expect(2);
    }
}
