//! The role root may do everything, whatever etcd has stored for it.

use super::screens::screen;
use crate::support::{Cluster, run, stdout_of, tool, versions, words};

fn assert_full_access(cluster: &Cluster, line: &str) {
    let shown = screen(tool(cluster, words(line)), 80);
    for shown in [shown, stdout_of(cluster, &format!("{line} -o table"))] {
        assert!(shown.contains("all keys") && !shown.contains("app/"), "{line}: {shown}");
    }
}

#[test]
fn root_has_all_keys_in_tables_before_it_is_added_and_with_a_stored_permission() {
    for version in versions() {
        let cluster = Cluster::start(&version, 1, &[]);
        let lines = [
            "user get ops",
            "user get ops --detail",
            "role list",
            "user add next --role root --no-password --dry-run",
        ];

        run(&cluster, "user add ops --no-password").expect(0);
        run(&cluster, "user grant-role ops root").expect(0);
        for line in lines {
            assert_full_access(&cluster, line);
        }
        assert_eq!(stdout_of(&cluster, "role list"), "");
        let missing = run(&cluster, "role get root").expect(4);
        assert!(missing.stderr_text().contains("have all permissions"), "{missing}");

        run(&cluster, "role add root").expect(0);
        run(&cluster, "role grant-permission root read app/ --prefix").expect(0);
        for line in lines.into_iter().chain(["role get root"]) {
            assert_full_access(&cluster, line);
        }
    }
}
