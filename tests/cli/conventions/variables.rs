//! Variables with a slightly wrong name.

use crate::support::{Cluster, drop_in, newest, offline_line, tool};

/// The warnings of a command that sends nothing.
fn warnings(variables: &[(&str, &str)]) -> String {
    let explain = offline_line("config explain");
    let explain = variables.iter().fold(explain, |it, (name, value)| it.env(name, value));
    explain.run().expect(0).stderr_text().to_owned()
}

#[test]
fn misspelled_variable_causes_a_warning_with_the_right_name() {
    for (wrong, right) in [
        ("ETCDCTL_ENDPOINT", "ETCDCTL_ENDPOINTS"),
        ("ETCDTOOL_ENDPOINT", "ETCDTOOL_ENDPOINTS"),
        ("ETCDCTL_PEERS", "ETCDCTL_ENDPOINTS"),
        ("ETCDCTL_endpoints", "ETCDCTL_ENDPOINTS"),
        ("ETCDCTL_CA_FILE", "ETCDCTL_CACERT"),
        ("ETCDCTL_CA_CERT", "ETCDCTL_CACERT"),
        ("ETCDCTL_CERT_FILE", "ETCDCTL_CERT"),
        ("ETCDCTL_KEY_FILE", "ETCDCTL_KEY"),
        ("ETCDCTL_USERNAME", "ETCDCTL_USER"),
        ("ETCDTOOL_PASSWD", "ETCDTOOL_PASSWORD"),
        ("ETCDCTL_CONTEXT", "ETCDTOOL_CONTEXT"),
    ] {
        let expected = format!("warning: the variable {wrong} is ignored: did you mean {right}?\n");
        let warnings = warnings(&[(wrong, "secret")]);
        assert!(warnings.starts_with(&expected) && !warnings.contains("secret"), "{warnings}");
    }
}

#[test]
fn other_variables_cause_no_warning() {
    let variables = [
        ("ETCDCTL_API", "3"),
        ("ETCDCTL_VERSION", "3.5.0"),
        ("ETCDCTL_SERVICE_HOST", "10.0.0.1"),
        ("ETCDCTL_WATCH_KEY", "k"),
        ("ETCDTOOL_DEST_USER", "u"),
        ("ETCDCTL_CA_FILE", ""),
        ("ETCDCTL_ENDPOINT", "127.0.0.1:1"),
        ("ETCDCTL_ENDPOINTS", "127.0.0.1:1"),
    ];
    assert_eq!(warnings(&variables), "");
}

#[test]
fn write_is_sent_after_the_warning_and_etcdctl_has_none() {
    let server = Cluster::start(&newest(), 1, &[]);
    let put = ["put", "k", "v"];
    let [ours, etcdctl] = [tool(&server, put), drop_in(&server, put)]
        .map(|it| it.env("ETCDCTL_ENDPOINT", "127.0.0.1:1").run().expect(0));
    assert!(ours.stderr_text().contains("did you mean ETCDCTL_ENDPOINTS?"), "{ours}");
    assert_eq!((etcdctl.stdout_text(), etcdctl.stderr_text()), ("OK\n", ""));
}
