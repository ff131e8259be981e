use super::*;

const MEMBERS: &str = "m1=http://a:2380,m3=http://c:2380";

fn urls(host: &str) -> Vec<String> {
    vec![format!("http://{host}:2380")]
}

fn changes(settings: &Settings) -> Vec<Change> {
    settings.changes("m3", &urls("c"), MEMBERS)
}

#[test]
fn only_the_variables_for_joining_change() {
    let kept = "# ETCD_NAME=old\nETCD_LISTEN_CLIENT_URLS='http://c:2379,http://127.0.0.1:2379'\n";
    let text = format!(
        "{kept}ETCD_INITIAL_CLUSTER=\"m3=http://c:2380\"\nETCD_FORCE_NEW_CLUSTER=true\nETCD_DISCOVERY=\nOTHER=1"
    );
    for end in ["\n", "\r\n"] {
        let settings = Settings::new(&text.replace('\n', end));
        let edited = settings.edited(&changes(&settings));
        let expected = format!(
            "{kept}ETCD_INITIAL_CLUSTER={MEMBERS}\n# ETCD_FORCE_NEW_CLUSTER=true\nETCD_DISCOVERY=\nOTHER=1\nETCD_INITIAL_CLUSTER_STATE=existing\n"
        );
        assert!(settings.is_editable());
        assert_eq!(edited, expected.replace('\n', end));
        assert!(changes(&Settings::new(&edited)).is_empty());
    }
}

#[test]
fn settings_without_the_member_get_its_name_and_urls() {
    let settings = Settings::new("export ETCD_DISCOVERY_SRV=example.org\n");
    let edited = settings.edited(&changes(&settings));
    assert!(
        edited.starts_with("# export ETCD_DISCOVERY_SRV")
            && edited.contains("\nexport ETCD_NAME=m3\n"),
        "{edited}"
    );
    assert_eq!(Settings::new(&edited).peer_urls(), Some(urls("c")));
}

#[test]
fn flags_are_found_and_not_edited() {
    let manifest = "metadata:\n  name: etcd\n    - --initial-cluster=m3=http://c:2380\n    - --name=m3\n    - --force-new-cluster\n";
    let settings = Settings::new(manifest);
    assert_eq!(
        Vec::from_iter(changes(&settings).iter().map(|it| settings.instruction(it))),
        [
            &format!(
                "replace the whole setting that starts on line 3 with --initial-cluster={MEMBERS}"
            ),
            "add --initial-cluster-state=existing",
            "remove force-new-cluster from line 5"
        ]
    );
    assert!(
        settings.check_member("m3", &urls("c")).is_ok()
            && settings.check_member("m2", &urls("c")).is_err()
    );
    for text in [
        manifest,
        "DAEMON_ARGS='--initial-cluster-state new'",
        "ETCD_CONFIG_FILE=/etc/etcd.yml",
        "ETCD_LOG_LEVEL=info;ETCD_INITIAL_CLUSTER_STATE=new",
        "A=\"two\nlines\"",
        "[Service]\nUser=etcd",
        "ETCD_INITIAL_CLUSTER_STATE=new etcd",
        "name: m3",
    ] {
        assert!(!Settings::new(text).is_editable(), "{text}");
    }
}

#[test]
fn variable_that_compose_only_lists_does_not_contradict_a_flag() {
    let settings = Settings::new(
        "command: etcd --initial-advertise-peer-urls=http://c:2380\nenvironment:\n- ETCD_INITIAL_ADVERTISE_PEER_URLS\n- ETCD_FORCE_NEW_CLUSTER\n",
    );
    assert!(settings.check_member("m3", &urls("c")).is_ok());
    assert_eq!(settings.force_warnings().len(), 1);
}

#[test]
fn only_a_variable_without_a_value_is_inherited() {
    for (value, is_inherited) in
        [("", true), (" # off\r", true), (" ''", false), (" false", false), ("\n    false", false)]
    {
        let settings = Settings::new(&format!("  ETCD_FORCE_NEW_CLUSTER:{value}\n"));
        assert_eq!(settings.force_warnings().concat().contains("Compose"), is_inherited, "{value}");
    }
    assert_eq!(Settings::new("  \"ETCD_FORCE_NEW_CLUSTER\":\n").force_warnings().len(), 1);
}

#[test]
fn force_new_cluster_is_refused_as_a_setting_and_warned_of_elsewhere() {
    for (text, expected) in [
        ("DAEMON_ARGS=\"--force-new-cluster\"", "refused"),
        ("DAEMON_ARGS='-force-new-cluster'\n", "refused"),
        ("DAEMON_ARGS=--force-new-cluster", "refused"),
        ("  - \"--force-new-cluster\"\r\n", "refused"),
        ("command: [\"etcd\", \"--force-new-cluster\", \"--name\", \"m3\"]", "refused"),
        ("etcd --force-new-cluster --name m3", "refused"),
        ("ARGS=(--force-new-cluster)", "refused"),
        ("exec etcd --force-new-cluster;", "refused"),
        ("etcd --force-new-cluster\\\n  --name m3", "refused"),
        ("etcd --force-new-cluster>log", "refused"),
        ("etcd ${RECOVER:+--force-new-cluster}", "refused"),
        ("DAEMON_ARGS=\"${MODE:---force-new-cluster}\"", "refused"),
        ("echo \"try #2\"; etcd --force-new-cluster", "refused"),
        (
            "if x; then etcd --force-new-cluster; else etcd --force-new-cluster=false ; fi",
            "refused",
        ),
        (": ${ETCD_FORCE_NEW_CLUSTER:=true}", "warned"),
        ("  - name: force-new-cluster\n    value: 'true'", "refused"),
        ("ETCD_FORCE_NEW_CLUSTER=true;OTHER=1", "refused"),
        ("sh -c 'echo member #3; exec etcd --force-new-cluster'", "refused"),
        ("[Service]\nExecStart=/bin/start-etcd force-new-cluster", "warned"),
        ("unset ETCD_FORCE_NEW_CLUSTER; etcd --force-new-cluster", "refused warned"),
        ("sh -c \"echo member #3; etcd --force-new-cluster \\\n --debug\"", "refused"),
        ("for name in debug force-new-cluster; do", "warned"),
        ("echo \"it's up\" # don't add --force-new-cluster", ""),
        ("env --unset OTHER ETCD_FORCE_NEW_CLUSTER=true etcd", "refused"),
        (r#"sh -c "echo \"member #3\"; etcd --force-new-cluster""#, "refused"),
        ("sh -c \"\\\n echo \\\"member #3\\\"; etcd --force-new-cluster\"", "refused"),
        ("sh -c 'unset ETCD_FORCE_NEW_CLUSTER; exec etcd'", "warned"),
        ("[Unit]\nDescription=etcd (without --force-new-cluster)", "warned"),
        ("[Service]\nExecStartPost=sed -i 's/ --force-new-cluster//' /etc/default/etcd", "warned"),
        ("sed -i 's/ --force-new-cluster//' unit; etcd --force-new-cluster", "refused warned"),
        ("sed -i 's/^etcd/etcd --force-new-cluster/' start", "warned"),
        ("sed -i '/--force-new-cluster/d' start", "warned"),
        ("sed -i 's| --force-new-cluster||' start", "warned"),
        ("sed -i \"s| --force-new-cluster||g\" start", "warned"),
        ("sed -i 's#--force-new-cluster##' start", "warned"),
        ("  -e 's/--force-new-cluster[^ ]*//' start", "warned"),
        ("sed -i '/--force-new-cluster$/d' start", "warned"),
        ("etcd ${ARGS//--force-new-cluster/}", "warned"),
        ("sed -i s/a/b/ start; etcd --force-new-cluster||exit", "refused"),
        ("etcd ${ARGS%--force-new-cluster}", "warned"),
        ("etcd %{ if r }--force-new-cluster%{ endif }", "warned"),
        ("  ETCD_FORCE_NEW_CLUSTER: &force true", "refused"),
        ("  ETCD_FORCE_NEW_CLUSTER: &force false", ""),
        ("etcd --force-new-cluster=\\\ntrue", "refused"),
        ("sed -i '/ExecStart/{s/$/ --force-new-cluster/}' unit", "warned"),
        ("sed -i '/--force-new-cluster/s/^#//' start", "warned"),
        ("sed -i 's/force-new-cluster.*/force-new-cluster: true/' etcd.yml", "warned"),
        ("etcd --force-new-cluster||exit", "refused"),
        ("rm -f /var/lib/etcd/force-new-cluster", "warned"),
        ("unset -v OTHER ETCD_FORCE_NEW_CLUSTER", "warned"),
        ("unset ETCD_FORCE_NEW_CLUSTER", "warned"),
        ("[Service]\nUnsetEnvironment=ETCD_FORCE_NEW_CLUSTER", "warned"),
        ("  - ./force-new-cluster.sh:/recover.sh", "warned"),
        ("ARGS=\"--debug \\\n --name=m3\" # no --force-new-cluster here", ""),
        ("etcd --force-new-cluster=false;", ""),
        ("cut -d' ' -f1\necho m3's\netcd # never --force-new-cluster", ""),
        ("[member]\n  ETCD_FORCE_NEW_CLUSTER= true", "refused"),
        (r#"echo -e "\n# start"; etcd --force-new-cluster"#, "refused"),
        (r#"printf "\n# start"; etcd --force-new-cluster; printf "\n""#, "warned"),
        (r#"sh -c "etcd --force-new-cluster=\"\$F\"""#, "warned"),
        (r#"{"command": "etcd\t--force-new-cluster"}"#, "refused"),
        ("note: 19\" rack\nname: m3 # never --force-new-cluster", ""),
        ("etcd --force-new-cluster=0", ""),
        ("etcd # --force-new-cluster", ""),
        ("{\"force-new-cluster\": false}", ""),
        ("ETCD_FORCE_NEW_CLUSTER=false\nDAEMON_ARGS=--force-new-cluster", "refused"),
        ("  - name: ETCD_FORCE_NEW_CLUSTER\n    value: 'true'", "refused"),
        ("  - value: 'true'\n    name: ETCD_FORCE_NEW_CLUSTER", "refused"),
        ("  \"ETCD_FORCE_NEW_CLUSTER\": \"true\"", "refused"),
        ("{\"name\": \"m3\", \"force-new-cluster\": true}", "refused"),
        ("export ETCD_NAME=m3 ETCD_FORCE_NEW_CLUSTER=true", "refused"),
        ("  - name: ETCD_FORCE_NEW_CLUSTER\n    value: 'false'", ""),
        ("force-new-cluster: false", ""),
        ("force-new-cluster: False", ""),
        ("force-new-cluster: FALSE", ""),
        ("  - --force-new-cluster=false", ""),
        ("  - --force-new-cluster-bump-amount=0", ""),
    ] {
        let settings = Settings::new(text);
        let is_removed =
            changes(&settings).iter().any(|it| settings.instruction(it).starts_with("remove"));
        assert_eq!(is_removed, expected.contains("refused"), "{text}");
        assert_eq!(!settings.force_warnings().is_empty(), expected.contains("warned"), "{text}");
        assert!(!settings.is_editable(), "{text}");
    }
    for text in [
        "DAEMON_ARGS=--initial-cluster-token=a",
        "NOTE=\"never use force-new-cluster here\"",
        "OLD=$ETCD_FORCE_NEW_CLUSTER",
        "ETCD_LOG_PACKAGE_LEVELS=etcdserver=WARNING;security=DEBUG",
    ] {
        assert!(Settings::new(text).is_editable(), "{text}");
    }
}

#[test]
fn instructions_have_the_syntax_of_the_file() {
    for (text, expected) in [
        ("name: m3\ninitial-cluster:\n", "add initial-cluster-state: existing"),
        (
            "ETCD_INITIAL_CLUSTER_STATE=new\nDAEMON_ARGS='--initial-cluster-token=a --name m3'",
            "replace the whole setting that starts on line 1 with ETCD_INITIAL_CLUSTER_STATE=existing",
        ),
        (
            "[Service]\nEnvironment=\"ETCD_NAME=m3\"",
            "add Environment=ETCD_INITIAL_CLUSTER_STATE=existing",
        ),
        ("  environment:\n    ETCD_NAME: m3", "add ETCD_INITIAL_CLUSTER_STATE: existing"),
        ("ExecStart=etcd -name m3", "add --initial-cluster-state=existing"),
        ("[member]\nETCD_NAME=m3\n", "add ETCD_INITIAL_CLUSTER_STATE=existing"),
        (
            "ETCD_INITIAL_CLUSTER_STATE=new  # or ETCD_INITIAL_CLUSTER_STATE=existing",
            "replace the whole setting that starts on line 1 with ETCD_INITIAL_CLUSTER_STATE=existing",
        ),
    ] {
        let settings = Settings::new(text);
        assert_eq!(settings.instruction(&changes(&settings)[1]), expected);
    }
}

#[test]
fn settings_that_may_not_be_those_of_the_member_are_refused() {
    for (text, expected) in [
        ("LANG=C", "neither the name"),
        ("ETCD_NAME=m3\nDAEMON_ARGS='--config-file /etc/etcd.yml'", "reads only /etc/etcd.yml"),
        ("ETCD_INITIAL_CLUSTER=m2=http://c:2380", "are for m2"),
        ("ETCD_NAME=m3\nETCD_INITIAL_ADVERTISE_PEER_URLS=http://b:2380", "are for http://b:2380"),
    ] {
        let error = Settings::new(text).check_member("m3", &urls("c")).unwrap_err();
        assert!(error.message().contains(expected), "{error}");
    }
}

#[test]
fn name_is_found_in_the_settings_of_containers() {
    for text in [
        "Environment=ETCD_NAME=m3\nExecStart=docker run --name etcd",
        "command: [etcd, --name=m3, --debug]",
        "command: [etcd, --name, m3]",
    ] {
        assert_eq!(Settings::new(text).value("name"), Some("m3"), "{text}");
    }
}

#[test]
fn instructions_follow_the_form_of_the_settings() {
    let old = "m3=http://c:2380";
    for (text, replacement, addition) in [
        (
            format!("- --name\n- m3\n- --initial-cluster\n- \"{old}\"\n- --debug\n"),
            format!("line 3 with --initial-cluster={MEMBERS}"),
            "--initial-cluster-state=existing",
        ),
        (
            format!("etcd --name \\\n  m3 \\\n  --initial-cluster \\\n  {old}\n"),
            format!("line 3 with --initial-cluster={MEMBERS}"),
            "--initial-cluster-state=existing",
        ),
        (
            format!(
                "- {{name: ETCD_NAME, value: m3}}\n- name: ETCD_INITIAL_CLUSTER\n  value: {old}\n"
            ),
            format!("line 2 with {{name: ETCD_INITIAL_CLUSTER, value: \"{MEMBERS}\"}}"),
            "{name: ETCD_INITIAL_CLUSTER_STATE, value: \"existing\"}",
        ),
        (
            format!(
                "docker run --name etcd -e ETCD_NAME=m3 \\\n -e ETCD_INITIAL_CLUSTER={old} image\n"
            ),
            format!("line 2 with ETCD_INITIAL_CLUSTER={MEMBERS}"),
            "-e ETCD_INITIAL_CLUSTER_STATE=existing",
        ),
        (
            format!("export ETCD_NAME=m3\nexport ETCD_INITIAL_CLUSTER={old}\nexec etcd\n"),
            format!("line 2 with ETCD_INITIAL_CLUSTER={MEMBERS}"),
            "export ETCD_INITIAL_CLUSTER_STATE=existing",
        ),
        (
            format!("name: m3\ninitial-cluster: >-\n  {old}\n"),
            format!("line 2 with initial-cluster: {MEMBERS}"),
            "initial-cluster-state: existing",
        ),
    ] {
        let settings = Settings::new(&text);
        assert_eq!(settings.value("name"), Some("m3"), "{text}");
        assert_eq!(
            Vec::from_iter(changes(&settings).iter().map(|change| settings.instruction(change))),
            [
                format!("replace the whole setting that starts on {replacement}"),
                format!("add {addition}")
            ]
        );
    }
}

#[test]
fn each_place_that_etcd_can_get_must_be_right() {
    let right = format!("ETCD_INITIAL_CLUSTER={MEMBERS}\nETCD_INITIAL_CLUSTER_STATE=existing\n");
    for (rest, count) in [
        ("exec etcd --initial-cluster-state $ETCD_INITIAL_CLUSTER_STATE", 0),
        ("exec etcd --initial-cluster-state new", 1),
        (
            "if true; then\nETCD_INITIAL_CLUSTER_STATE=new\nelse\nETCD_INITIAL_CLUSTER_STATE=existing\nfi",
            1,
        ),
        ("etcd --initial-cluster-state new \\\n  --initial-cluster-state existing", 0),
        ("discovery:\ndiscovery-srv:\n", 0),
        ("export ETCD_NAME=m3\nexec etcd", 2),
        ("export ETCD_INITIAL_CLUSTER ETCD_INITIAL_CLUSTER_STATE\nexec etcd", 0),
    ] {
        assert_eq!(changes(&Settings::new(&format!("{right}{rest}"))).len(), count, "{rest}");
    }
    assert_eq!(Settings::new("name: infra\n  - --name=m3").value("name"), Some("m3"));
    let peer = |host| format!("  - --initial-advertise-peer-urls=http://{host}:2380\n");
    for text in [peer("b") + &peer("c"), peer("c") + "  - --config-file=${FILE}"] {
        assert!(Settings::new(&text).check_member("m3", &urls("c")).is_err(), "{text}");
    }
}

#[test]
fn settings_name_the_hosts_of_the_other_members() {
    let text = "    - --initial-advertise-peer-urls=https://10.0.0.2:2380\n    - --initial-cluster=a=https://10.0.0.1:2380,b=https://10.0.0.2:2380,c=https://[fd00::3]:2380\n";
    assert_eq!(Settings::new(text).other_hosts(), ["10.0.0.1", "[fd00::3]"]);
}

#[test]
fn member_at_a_new_address_gets_its_peer_urls() {
    let settings = Settings::new("ETCD_INITIAL_CLUSTER=m3=http://old:2380\n");
    let edited = settings.edited(&changes(&settings));
    assert!(edited.contains("ETCD_INITIAL_ADVERTISE_PEER_URLS=http://c:2380"), "{edited}");
}
