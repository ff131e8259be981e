//! Long values and the names of real objects, on a terminal and in a pipe.

use serde_json::json;
use unicode_width::UnicodeWidthStr;

use super::{KEYS, Kubernetes, held};
use crate::support::{Terminal, tool, words};

const POD: &str = "kube-prometheus-stack-operator-6b7d9c5f84-x2x9k";
const IMAGE: &str =
    "europe-west1-docker.pkg.dev/example-production/payments/checkout-service-backend";

/// A cluster in which a pod has changed since the backup, and the revision of that change.
fn with_changed_pod() -> (Kubernetes, i64) {
    let kubernetes = Kubernetes::start();
    let store = |version: u8, port| {
        let config = format!("first: {version}\n{}last: {version}\n", "same: line\n".repeat(20));
        let container = json!({"name": "app", "image": format!("{IMAGE}:1.4{version}.0")});
        let manager = json!({
            "manager": "kubectl-client-side-apply", "time": format!("2026-01-01T00:00:0{version}Z"),
            "fieldsV1": {"f:spec": {"f:containers": {}}},
        });
        let spec = json!({"containers": [container], "config": config, "port": port});
        let pod = json!({"metadata": {"managedFields": [manager]}, "spec": spec});
        kubernetes.store(&format!("pods/monitoring/{POD}"), "v1 Pod", pod)
    };
    store(1, json!(80));
    kubernetes.save();
    let revision = store(2, json!("80"));
    (kubernetes, revision)
}

fn screen(kubernetes: &Kubernetes, line: &str, columns: usize) -> String {
    let line = format!("kube {line} {KEYS}");
    let program = tool(&kubernetes.server, words(&line)).in_folder(kubernetes.folder.path());
    Terminal::start(program.env("NO_COLOR", "1").with_columns(columns)).end().0
}

#[test]
fn different_values_never_look_alike_in_a_pipe() {
    let (kubernetes, _) = with_changed_pod();
    for line in ["diff monday.db", "log -n monitoring"] {
        let piped = kubernetes.kube(line);
        for text in
            ["backend:1.41.0 -> ...", "backend:1.42.0\n", r#"80 -> "80""#, r#"... -> "first: 2\n"#]
        {
            assert!(piped.stdout_text().contains(text), "{text}: {piped}");
        }
    }
}

#[test]
fn terminal_shows_each_difference_within_its_width() {
    let (kubernetes, revision) = with_changed_pod();
    let log = format!("log pod/{POD} -n monitoring");
    for columns in [80, 160] {
        for line in
            ["diff monday.db", &log, &format!("{log} -o table"), "log -n monitoring -o table"]
        {
            let shown = screen(&kubernetes, line, columns);
            assert!(shown.lines().all(|it| it.width() <= columns), "{line}:\n{shown}");
            for text in ["1.41.0", "1.42.0", "first: 2", "last: 2", "long values are cut"] {
                assert!(shown.contains(text), "{text}: {line}:\n{shown}");
            }
            if line.ends_with("table") {
                for text in ["REVISION", &format!(" {revision}"), "kubectl-client-side-apply"] {
                    assert!(shown.contains(text), "{text}: {line}:\n{shown}");
                }
            }
        }
    }

    let wide = screen(&kubernetes, &format!("{log} -o wide"), 80);
    assert!(wide.contains(&format!("{IMAGE}:1.42.0")) && !wide.contains('…'), "{wide}");
}

#[test]
fn terminal_leaves_out_columns_that_repeat_the_command_line() {
    let (kubernetes, _) = with_changed_pod();
    for (command, column) in [("get", "NAMESPACE"), ("log", "OBJECT")] {
        let line = format!("{command} pod/{POD} -n monitoring -o table");
        let shown = screen(&kubernetes, &line, 80);
        assert!(shown.contains("REVISION") && !shown.contains(column), "{shown}");
        assert!(kubernetes.kube(&line).stdout_text().contains(column));
        assert!(screen(&kubernetes, &format!("{command} pods -A -o table"), 80).contains(column));
    }
}

#[test]
fn findings_keep_their_object_in_one_piece() {
    let kubernetes = Kubernetes::start();
    kubernetes.store(&format!("configmaps/shop/{POD}"), "v1 ConfigMap", held("a", true));
    for columns in [80, 160] {
        for (line, text) in [("check", "finalizer"), ("undelete cm -A --dry-run", "cancelled")] {
            let shown = screen(&kubernetes, &format!("{line} -o table"), columns);
            let row = format!("configmap/{POD} -n shop");
            assert!(
                shown.lines().any(|it| it.starts_with(&row)) && shown.contains(text),
                "{shown}"
            );
        }
    }
}

#[test]
fn terminal_shows_changes_on_adjacent_lines() {
    let kubernetes = Kubernetes::start();
    for value in ["old", "new"] {
        let config: String = (1..=6)
            .map(|line| format!("connectionTimeoutSeconds{line}: {value}{line}\n"))
            .collect();
        kubernetes.store("configmaps/default/app", "v1 ConfigMap", json!({"data": {"a": config}}));
    }
    let shown = screen(&kubernetes, "log cm/app", 80);
    assert!((1..=6).all(|line| shown.contains(&format!("new{line}"))), "{shown}");
}

#[test]
fn log_of_ordinary_pods_keeps_its_times() {
    let shown = screen(&Kubernetes::start(), "log pods -n shop -o table", 80);
    assert!(shown.contains("TIME") && !shown.contains("hidden"), "{shown}");
}
