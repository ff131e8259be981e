//! `member list`.

mod add;
mod can_stop;
mod changes;
mod corrupt;
mod join;
mod promote;
mod prompt;
mod remove;
mod replace;
mod silent;
mod update;

use crate::support::{Cluster, Terminal, Transcript, newest, run, tool, versions, words};

fn sorted(text: &str) -> Vec<String> {
    let mut lines: Vec<_> = text.lines().map(str::to_owned).collect();
    lines.sort_unstable();
    lines
}

#[test]
fn member_list_in_every_format() {
    let cluster = Cluster::start(&newest(), 3, &[]);
    let mut transcript = Transcript::default();
    for format in ["plain", "table", "jsonl", "yaml", "json"] {
        let listed = run(&cluster, &format!("member list -o {format}"));
        transcript.record(&format!("member list -o {format}"), &listed);
    }
    // Members are sorted by their IDs, which differ between runs. IDs with leading zeros are
    // shorter.
    let names = (1..=3).fold(transcript.text().to_owned(), |text, number| {
        text.replace(&format!("m{number}"), "m[n]")
    });
    let names = names.replace("[id]  ┆", "[id] ┆");
    let names = names.replace("┆ leader   ┆", "┆ [role] ┆").replace("┆ follower ┆", "┆ [role] ┆");
    let is_leader = regex::Regex::new(r#"(is_leader"?: ?)(true|false)"#).unwrap();
    let names = is_leader.replace_all(&names, "$1[bool]");
    insta::assert_snapshot!(names, @r#"
        $ etcdtool member list -o plain
        code: 0
        --- stdout
        [id], started, m[n], http://127.0.0.1:[port], http://127.0.0.1:[port], false
        [id], started, m[n], http://127.0.0.1:[port], http://127.0.0.1:[port], false
        [id], started, m[n], http://127.0.0.1:[port], http://127.0.0.1:[port], false
        --- stderr

        $ etcdtool member list -o table
        code: 0
        --- stdout
        ┌──────┬──────────┬──────────────────┬────────────────────────┬────────────────────────┐
        │ NAME ┆ STATUS   ┆ ID               ┆ CLIENT URLS            ┆ PEER URLS              │
        ╞══════╪══════════╪══════════════════╪════════════════════════╪════════════════════════╡
        │ m[n]   ┆ [role] ┆ [id] ┆ http://127.0.0.1:[port] ┆ http://127.0.0.1:[port] │
        │ m[n]   ┆ [role] ┆ [id] ┆ http://127.0.0.1:[port] ┆ http://127.0.0.1:[port] │
        │ m[n]   ┆ [role] ┆ [id] ┆ http://127.0.0.1:[port] ┆ http://127.0.0.1:[port] │
        └──────┴──────────┴──────────────────┴────────────────────────┴────────────────────────┘
        --- stderr

        $ etcdtool member list -o jsonl
        code: 0
        --- stdout
        {"id":"[id]","name":"m[n]","started":true,"peer_urls":["http://127.0.0.1:[port]"],"client_urls":["http://127.0.0.1:[port]"],"is_learner":false,"is_leader":[bool],"status":null}
        {"id":"[id]","name":"m[n]","started":true,"peer_urls":["http://127.0.0.1:[port]"],"client_urls":["http://127.0.0.1:[port]"],"is_learner":false,"is_leader":[bool],"status":null}
        {"id":"[id]","name":"m[n]","started":true,"peer_urls":["http://127.0.0.1:[port]"],"client_urls":["http://127.0.0.1:[port]"],"is_learner":false,"is_leader":[bool],"status":null}
        --- stderr

        $ etcdtool member list -o yaml
        code: 0
        --- stdout
        header:
          cluster_id: [id]
          member_id: [id]
          revision: 0
          raft_term: [term]
        leader: [id]
        members:
        - id: [id]
          name: m[n]
          started: true
          peer_urls:
          - http://127.0.0.1:[port]
          client_urls:
          - http://127.0.0.1:[port]
          is_learner: false
          is_leader: [bool]
          status: null
        - id: [id]
          name: m[n]
          started: true
          peer_urls:
          - http://127.0.0.1:[port]
          client_urls:
          - http://127.0.0.1:[port]
          is_learner: false
          is_leader: [bool]
          status: null
        - id: [id]
          name: m[n]
          started: true
          peer_urls:
          - http://127.0.0.1:[port]
          client_urls:
          - http://127.0.0.1:[port]
          is_learner: false
          is_leader: [bool]
          status: null
        --- stderr

        $ etcdtool member list -o json
        code: 0
        --- stdout
        {
          "header": {
            "cluster_id": "[id]",
            "member_id": "[id]",
            "revision": 0,
            "raft_term": [term]
          },
          "leader": "[id]",
          "members": [
            {
              "id": "[id]",
              "name": "m[n]",
              "started": true,
              "peer_urls": [
                "http://127.0.0.1:[port]"
              ],
              "client_urls": [
                "http://127.0.0.1:[port]"
              ],
              "is_learner": false,
              "is_leader": [bool],
              "status": null
            },
            {
              "id": "[id]",
              "name": "m[n]",
              "started": true,
              "peer_urls": [
                "http://127.0.0.1:[port]"
              ],
              "client_urls": [
                "http://127.0.0.1:[port]"
              ],
              "is_learner": false,
              "is_leader": [bool],
              "status": null
            },
            {
              "id": "[id]",
              "name": "m[n]",
              "started": true,
              "peer_urls": [
                "http://127.0.0.1:[port]"
              ],
              "client_urls": [
                "http://127.0.0.1:[port]"
              ],
              "is_learner": false,
              "is_leader": [bool],
              "status": null
            }
          ]
        }
        --- stderr
        "#);
    let document = run(&cluster, "member list -o json").json();
    let mut names: Vec<_> = document["members"]
        .as_array()
        .unwrap()
        .iter()
        .map(|member| member["name"].as_str().unwrap())
        .collect();
    names.sort_unstable();
    assert_eq!(names, ["m1", "m2", "m3"]);
}

#[test]
fn serializable_member_list_is_the_same() {
    for version in versions() {
        let server = Cluster::start(&version, 1, &[]);
        let all = run(&server, "member list").expect(0);
        let one = run(&server, "member list --consistency s").expect(0);
        assert_eq!(sorted(all.stdout_text()), sorted(one.stdout_text()));
        assert!(all.stdout_text().contains(", started, m1, http://127.0.0.1:"), "{all}");
        run(&server, "member list --consistency x").expect(2);
    }
}

#[test]
fn member_list_is_a_table_only_on_a_terminal() {
    let server = Cluster::start(&newest(), 1, &[]);
    let mut terminal = Terminal::start(tool(&server, words("member list")));
    terminal.wait_for("CLIENT URLS");
    assert_eq!(terminal.end().1, 0);
    assert!(run(&server, "member list").stdout_text().contains(", started, m1, "));
}
