use super::Syntax::{ConfigKey, Flag, NamedVariable, Passed, Variable, VariableInYaml};
use super::*;

/// The forms in which the text has `--logger=capnslog`.
fn forms(text: &str) -> Vec<Syntax> {
    let settings = EtcdSettings::of_file("it", text);
    assert_eq!(settings.problem, None, "{text}");
    let all = settings.all.into_iter();
    let found = all.filter(|it| it.name == "logger" && it.value_or_default() == "capnslog");
    found.map(|it| it.syntax).collect()
}

#[test]
fn setting_is_found_in_each_format() {
    #[rustfmt::skip]
    let cases = [
        ("[Service]\nExecStart=/usr/bin/etcd --name a \\\n  --logger capnslog", Flag),
        ("[Service]\nEnvironment=\"ETCD_OPTS=--logger=capnslog --name a\"", Flag),
        ("[Service]\nEnvironment=A=1 'ETCD_LOGGER=capnslog'", Variable),
        ("DAEMON_ARGS=\"--logger=capnslog\" # for the old parser", Flag),
        ("export ETCD_LOGGER='capnslog'", Variable),
        ("#!/bin/bash\nflags=(-logger capnslog)\nexec etcd \"${flags[@]}\"", Flag),
        ("exec etcd --name 'a #1' ${FLAGS:---logger=capnslog}", Flag),
        ("docker run --env=ETCD_LOGGER=capnslog etcd", Variable),
        ("ExecStart=/usr/local/bin/k3s server '--etcd-arg=logger=capnslog'", Passed),
        ("k3s server --etcd-arg logger=capnslog", Passed),
        ("FROM debian\nENV ETCD_LOGGER capnslog", Variable),
        ("ETCD_LOGGER=\"${LOGGER:-capnslog}\"", Variable),
        ("case $1 in a) true\n;; b) etcd ${OLD:+--logger=capnslog}>log&\nesac", Flag),
        ("ARGS=\"--name a\n--data-dir #1 --logger=capnslog\"", Flag),
        ("[ -f a ] && etcd --logger=capnslog", Flag),
        ("{{ header }}\nETCD_LOGGER=capnslog", Variable),
        ("logger: capnslog", ConfigKey),
        ("{\"logger\":\"capnslog\"}", ConfigKey),
        ("{\"spec\":{\"containers\":[{\"args\":[\"--logger\",\"capnslog\"]}]}}", Flag),
        ("[{\"Config\": {\"Env\": [\"ETCD_LOGGER=capnslog\"]}}]", Variable),
        ("kind: Service\n---\ncommand:\n- sh\n- -c\n- |\n  exec etcd \\\n  --logger=capnslog\n", Flag),
        ("env:\n- value: capnslog\n  name: ETCD_LOGGER", NamedVariable),
        ("services:\n  etcd:\n    environment:\n      ETCD_LOGGER: capnslog", VariableInYaml),
        ("etcd:\n  local:\n    extraArgs:\n      name: a\n      logger: capnslog", Flag),
        ("etcd:\n  local:\n    extraArgs:\n    - name: logger\n      value: capnslog", Flag),
        ("data:\n  kubeadm: |\n    etcd:\n      local:\n        extraArgs: {logger: capnslog}\n", Flag),
        ("etcd-arg:\n- name=a\n- --logger=capnslog", Passed),
        ("cat > kubeadm.yaml <<EOF\netcd:\n  extraArgs:\n    logger: capnslog\nEOF", Flag),
        (r#"{"data": {"a": "kind: b\netcd:\n  extraArgs:\n    logger: \"capnslog\"\n"}}"#, Flag),
        ("etcd-arg+: logger=capnslog", Passed),
    ];
    for (text, form) in cases {
        assert_eq!(forms(text), [form], "{text}");
        assert_eq!(forms(&text.replace('\n', "\r\n")), [form], "{text}");
    }
}

#[test]
fn comments_and_other_programs_have_no_settings() {
    for text in [
        "",
        "# --logger=capnslog",
        "[Service]\n; --logger=capnslog\nExecStart=/usr/bin/etcd",
        "A=1 # --logger=capnslog",
        "set -e\ngrep -q enable-v2 settings",
        "volumes:\n- name: log-output\nkube-proxy:\n  proxy-mode: ipvs",
        "apiServer:\n  extraArgs:\n    logger: capnslog",
        "kind: Pod # --logger=capnslog\nmetadata:\n  name: web",
    ] {
        assert_eq!(forms(text), [], "{text}");
        assert!(EtcdSettings::of_file("it", text).is_empty(), "{text}");
    }
}

#[test]
fn name_of_a_flag_counts_in_an_unknown_place() {
    for text in [
        "etcd_settings:\n  enable-v2: 'true'",
        "options:\n- name: enable-v2\n  value: 'true'",
        "- op: add\n  path: /cluster/etcd/extraArgs/enable-v2",
    ] {
        let all = EtcdSettings::of_file("it", text).all;
        let found = all.iter().find(|it| it.name == "enable-v2");
        assert_eq!(found.map(|it| it.syntax), Some(Passed), "{text}");
    }
}

#[test]
fn other_content_is_a_problem() {
    for (text, problem) in [
        ("\u{1f}\u{fffd}\u{8}\0", "not a text file"),
        ("args:\n  - --name=a\n {{- end }}", "invalid YAML in line"),
        ("{\"args\": [\"--name=a\"", "invalid YAML"),
        (&"- ".repeat(100_000), "line 1 is nested too deeply"),
        ("Error from server: pods \"etcd\" not found", "not a systemd unit"),
        ("{{- if .Values.on }}", "not a systemd unit"),
        ("<html\n  lang=en>Not found</html>", "not a systemd unit"),
        ("-----BEGIN CERTIFICATE-----\nMIIB=\n", "not a systemd unit"),
    ] {
        let found = EtcdSettings::of_file("it", text).problem;
        assert!(found.is_some_and(|it| it.contains(problem)), "{text}");
    }
}

#[test]
fn included_files_are_named() {
    let unit = "[Service]\nEnvironmentFile=-/etc/default/etcd\nExecStart=etcd --config-file a.yaml";
    let settings = EtcdSettings::of_file("it", unit);
    let files = Vec::from_iter(settings.included_files());
    assert_eq!(files, ["/etc/default/etcd", "a.yaml"]);
    for text in [". etcd.env\nexec etcd $ARGS", "etcd:\n  env_file: [etcd.env]"] {
        let settings = EtcdSettings::of_file("it", text);
        assert_eq!(Vec::from_iter(settings.included_files()), ["etcd.env"]);
    }
}

#[test]
fn value_is_that_which_etcd_uses() {
    let settings = EtcdSettings::of_process(&["--name=a", "--name", "b c"], &["ETCD_NAME="]);
    assert_eq!((settings.value("name"), settings.value("wal-dir")), (Some("b c"), None));

    for text in ["etcd --name a \\\n --name b", "name: a\nargs: -e ETCD_NAME=b --name c"] {
        let settings = EtcdSettings::of_file("it", text);
        assert_eq!(settings.effective("name").map(|it| (it.text(), it.line)), Some(("b", 1)));
    }
}

#[test]
fn each_item_in_a_list_of_environment_files_is_named() {
    let settings = EtcdSettings::of_file("it", "etcd:\n  env_file:\n  - a.env\n  - path: b.env");
    assert_eq!(Vec::from_iter(settings.included_files()), ["a.env", "b.env"]);
}

#[test]
fn output_of_a_failed_command_is_not_taken_for_settings() {
    for text in ["[ERROR no such container", "https://host/etcd.env?ref=main: 404"] {
        assert!(EtcdSettings::of_file("it", text).problem.is_some(), "{text}");
    }
}

#[test]
fn truncated_output_of_docker_inspect_is_a_problem() {
    let settings = EtcdSettings::of_file("it", "[\n{\"Args\": [\"--name=a\",");
    assert!(settings.problem.unwrap().contains("invalid YAML"));
}

#[test]
fn next_flag_is_not_the_value_of_a_flag() {
    let settings = EtcdSettings::of_file("it", "etcd --wal-dir --name a");
    assert_ne!(settings.value("wal-dir"), Some("--name"));
}

#[test]
fn list_in_json_can_span_lines() {
    assert_eq!(forms("{\n  \"etcd-arg\": [\n    \"logger=capnslog\"\n  ]\n}"), [Passed]);
}
