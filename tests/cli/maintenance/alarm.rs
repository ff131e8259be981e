//! `alarm list` and `alarm disarm`, with a full store.

use serde_json::{Value, json};

use crate::conventions::schema::check;
use crate::support::{Cluster, Servers, Terminal, Transcript, run, tool, versions};

static SERVERS: Servers = Servers::new();

/// Writes until the quota is used up.
fn fill(server: &Cluster) {
    let put = || {
        let put = tool(server, ["put", "full"]);
        put.stdin(vec![b'x'; 500_000]).run().code
    };
    while put() == 0 {}
}

fn alarms(server: &Cluster) -> Value {
    run(server, "alarm list -o json").expect(0).json()["alarms"].clone()
}

#[test]
fn alarm_commands_succeed_without_alarms() {
    SERVERS.each(|server| {
        assert_eq!(alarms(server), json!([]));
        for line in ["alarm list", "alarm disarm", "alarm disarm --member m1"] {
            assert_eq!(run(server, line).expect(0).stdout_text(), "");
        }
        let (shown, code) = Terminal::start(tool(server, ["alarm", "list"])).end();
        assert_eq!((shown.trim(), code), ("no alarms", 0));
        let missing = run(server, "alarm disarm --member m9").expect(4);
        let error = "no member has the ID or name 'm9'";
        assert!(missing.stderr_text().contains(error), "{missing}");
        for wrong in ["disarm --type full", "list x", "disarm x", "list -w table"] {
            run(server, &format!("alarm {wrong}")).expect(2);
        }
    });
}

#[test]
fn nospace_alarm_is_listed_and_disarmed() {
    for version in versions() {
        let server = Cluster::start(&version, 1, &["--etcd-arg=--quota-backend-bytes=1048576"]);
        fill(&server);
        let listed = alarms(&server);
        let member = listed[0]["member_id"].as_str().unwrap();
        let raised = json!([{"member_id": member, "name": "m1", "alarm": "NOSPACE"}]);
        assert_eq!(listed, raised);
        let status = run(&server, "endpoint status -o json").expect(0).json();
        let status = &status["endpoints"][0]["status"];
        assert_eq!(status["alarms"], json!(["NOSPACE"]));
        assert!(status["errors"].to_string().contains("NOSPACE"), "{status}");
        let unhealthy = run(&server, "endpoint health").expect(6);
        let problem = "is unhealthy: alarm raised: NOSPACE";
        assert!(unhealthy.stderr_text().contains(problem), "{unhealthy}");
        let used = status["quota_used_percent"].as_f64();
        assert_eq!(used.is_some_and(|used| used > 90.0), version.at_least(&[3, 6]));
        check("alarm", &run(&server, "alarm list -o json").json());
        let mut seen = Transcript::default();
        for format in ["plain", "table", "json", "jsonl", "yaml"] {
            seen.run(&server, &format!("alarm list -o {format}"));
        }
        seen.run(&server, "alarm disarm --type corrupt");
        insta::allow_duplicates! {
        insta::assert_snapshot!(seen.text(), @r#"
            $ etcdtool alarm list -o plain
            code: 0
            --- stdout
            [id], m1, NOSPACE
            --- stderr

            $ etcdtool alarm list -o table
            code: 0
            --- stdout
            ┌──────┬──────────────────┬─────────┐
            │ NAME ┆ ID               ┆ ALARM   │
            ╞══════╪══════════════════╪═════════╡
            │ m1   ┆ [id] ┆ NOSPACE │
            └──────┴──────────────────┴─────────┘
            --- stderr

            $ etcdtool alarm list -o json
            code: 0
            --- stdout
            {
              "alarms": [
                {
                  "member_id": "[id]",
                  "name": "m1",
                  "alarm": "NOSPACE"
                }
              ]
            }
            --- stderr

            $ etcdtool alarm list -o jsonl
            code: 0
            --- stdout
            {"member_id":"[id]","name":"m1","alarm":"NOSPACE"}
            --- stderr

            $ etcdtool alarm list -o yaml
            code: 0
            --- stdout
            alarms:
            - member_id: [id]
              name: m1
              alarm: NOSPACE
            --- stderr

            $ etcdtool alarm disarm --type corrupt
            code: 0
            --- stdout
            --- stderr
            nothing to disarm
            "#);
            }
        assert_eq!(alarms(&server), raised);
        let by_id = format!("alarm disarm --type nospace --member {member} -o json");
        assert_eq!(run(&server, &by_id).expect(0).json()["alarms"], raised);
        assert_eq!(alarms(&server), json!([]));
        fill(&server);
        let by_name = run(&server, "alarm disarm --member m1").expect(0);
        assert_eq!(by_name.stdout_text(), format!("{member}, m1, NOSPACE\n"));
        let warning = "% of its quota, and will soon raise the alarm again";
        assert_eq!(by_name.stderr_text().contains(warning), version.at_least(&[3, 6]));
        fill(&server);
        let all = run(&server, "alarm disarm").expect(0);
        assert_eq!(all.stdout_text(), by_name.stdout_text());
        fill(&server);
        let (shown, _) = Terminal::start(tool(&server, ["alarm", "disarm"])).end();
        assert!(shown.ends_with("disarmed NOSPACE: m1\r\n"), "{shown}");
        run(&server, "endpoint health").expect(0);
    }
}
