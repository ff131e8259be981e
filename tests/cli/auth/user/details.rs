//! `user list --detail` and `role list --detail`.

use serde_json::{Value, json};

use crate::support::{Cluster, newest, run};

#[test]
fn detail_only_adds_what_the_tables_show() {
    let server = Cluster::start(&newest(), 1, &[]);
    run(&server, "user add ann --no-password --read shop/").expect(0);
    let details = |list: &str| {
        let mut detailed = run(&server, &format!("{list} --detail -o json")).expect(0).json();
        let details = detailed["details"].take();
        assert_eq!(detailed, run(&server, &format!("{list} -o json")).expect(0).json());
        for format in ["plain", "jsonl"] {
            let names = run(&server, &format!("{list} --detail -o {format}")).expect(0);
            assert_eq!(names.stdout_text().trim().trim_matches('"'), "ann");
            assert!(names.stderr_text().contains("--detail has no effect"), "{names}");
        }
        details
    };
    assert_eq!(details("user list"), json!([{"user": "ann", "roles": ["ann"]}]));
    let role: Value = run(&server, "role get ann -o json").expect(0).json();
    let expected = json!([{"role": "ann", "users": ["ann"], "permissions": role["permissions"]}]);
    assert_eq!(details("role list"), expected);
}
