//! The lines of the manual's page on deploys.

use serde_json::Value;

use super::Checkout;
use crate::manual::{scripts, section, shell, write_files};
use crate::support::{Cluster, Running, lines, newest, put, run, stdout_of, tool, words};

fn first_line(heading: &str) -> String {
    scripts(&section("deploy", heading))[0].lines().next().unwrap().to_owned()
}

/// Saves the files of a program's recipe, and runs its command. Returns that command's arguments.
pub(super) fn follow_recipe(program: &str, checkout: &Checkout, cluster: &Cluster) -> String {
    write_files(&section("deploy", program), &checkout.path(""));
    let script = recipe(program);
    shell(&checkout.path(""), &script).at(cluster).run().expect(0);
    script.trim().replace("etcdtool ", "")
}

pub(super) fn recipe(program: &str) -> String {
    scripts(&section("deploy", program)).swap_remove(0)
}

#[test]
fn recipes_for_apisix_and_patroni_leave_the_programs_own_keys_alone() {
    let (cluster, checkout) = (Cluster::start(&newest(), 1, &[]), Checkout::with(&[]));
    for key in ["/apisix/routes/", "/service/shop/initialize"] {
        put(&cluster, key, "own");
    }
    // A key that exists before Patroni's first start would make it skip its bootstrap settings.
    write_files(&section("deploy", "Patroni"), &checkout.path(""));
    let script = format!("set -e\n{}\necho deployed", recipe("Patroni"));
    shell(&checkout.path(""), &script).at(&cluster).run().expect(4);
    put(&cluster, "/service/shop/config", r#"{"pause":true}"#);
    for program in ["APISIX", "Patroni"] {
        follow_recipe(program, &checkout, &cluster);
    }
    let expected = [
        "own",
        r#"{"uri":"/shop/*","upstream":{"type":"roundrobin","nodes":{"127.0.0.1:8080":1}}}"#,
        r#"{"pause":true,"ttl":30,"postgresql":{"parameters":{"max_connections":200,"hot_standby":"on"}}}"#,
        "own\n",
    ];
    assert_eq!(stdout_of(&cluster, "get / --prefix --print-value-only"), expected.join("\n"));
}

#[test]
#[ignore = "slow: three members with TLS"]
fn restricted_user_deploys_in_one_revision_beside_a_service() {
    let [export, drift, locked] =
        ["Adopt an existing prefix", "Check for drift, and roll back", "Overlapping deploys"]
            .map(first_line);
    let (export, drift, locked) = (&*export, &*drift, &*locked);
    let plan = drift.trim_suffix(" --exit-code");
    let deploy = plan.trim_suffix(" --dry-run");
    let cluster = Cluster::start(&newest(), 3, &["--tls", "--auth"]);
    run(&cluster, "user add ci:pw --readwrite app/ --readwrite deploy/").expect(0);
    for key in ["app/db/host", "app/equal", "app/old", "apple"] {
        put(&cluster, key, "1");
    }
    let mut holder = Running::start(tool(&cluster, words("lock app/lock")));
    let lock = holder.line();

    let checkout = Checkout::with(&["prod/.gitkeep"]);
    let as_ci = |line: &str| {
        let program = shell(&checkout.path(""), line).at(&cluster);
        program.env("ETCDTOOL_USER", "ci").env("ETCDTOOL_PASSWORD", "pw").run()
    };
    as_ci("etcdtool get apple").expect(7);
    as_ci(export).expect(0);
    as_ci(drift).expect(0);
    checkout.write("prod/db/host", b"db2\n");
    checkout.write("config/new", b"\0\xff");
    std::fs::remove_file(checkout.path("config/old")).unwrap();
    as_ci(drift).expect(5);
    assert_eq!(as_ci(plan).expect(0).stdout_text().lines().count(), 4);

    let start = put(&cluster, "apple", "2");
    let watch = format!("watch app/ --prefix --rev {start} -o jsonl");
    let mut watcher = Running::start(tool(&cluster, words(&watch)));
    let deployed = as_ci(locked).expect(0);
    assert!(!deployed.stderr_text().contains("warning"), "{deployed}");
    as_ci(drift).expect(0);
    as_ci(deploy).expect(0);
    let end = put(&cluster, "app/end", "1");

    // The lock `deploy` takes the revision before the transaction.
    let revision = start + 2;
    let expected = [
        format!(r#""put" "app/db/host" {revision}"#),
        format!(r#""put" "app/new" {revision}"#),
        format!(r#""delete" "app/old" {revision}"#),
        format!(r#""put" "app/end" {end}"#),
    ];
    let mut events = Vec::new();
    for line in lines(&mut watcher, expected.len()) {
        let event: Value = line.parse().unwrap();
        let kv = &event["kv"];
        events.push(format!("{} {} {}", event["type"], kv["key"], kv["mod_revision"]));
    }
    assert_eq!(events, expected);
    assert_eq!(stdout_of(&cluster, "get app/db/host --raw"), "db2");
    let left = format!("app/db/host\napp/end\napp/equal\n{lock}\napp/new\napple\n");
    assert_eq!(stdout_of(&cluster, "get app --prefix --keys-only"), left);
}
