//! `kube get`.

use std::os::unix::process::CommandExt;
use std::process::{Command, Stdio};

use super::{KEYS, Kubernetes};
use crate::local::completion::{candidates, request};
use crate::support::{
    Running, Terminal, lines, offline, offline_line, put, run, stderr_of, tool, words,
};

#[test]
fn objects_are_shown_as_by_the_api_server() {
    let kubernetes = Kubernetes::start();
    let line = "kube get ns/shop";
    let namespace = run(&kubernetes.server, line).expect(0);
    insta::assert_snapshot!(namespace.stdout_text(), @r#"
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-24T00:06:30Z"
      labels:
        kubernetes.io/metadata.name: shop
      name: shop
      resourceVersion: "2"
      uid: 5d8c6283-30f2-4746-94ad-5b29b0c96238
    spec:
      finalizers:
      - kubernetes
    status:
      phase: Active
    "#);

    // Stored as CBOR.
    let gadget = run(&kubernetes.server, "kube get gadget packed -o json").expect(0).json();
    let spec = serde_json::json!({
        "mode": "fast", "ratio": 1.5, "offset": -3, "big": 12_345_678_901_u64, "parts": [true, null, "x"]
    });
    assert_eq!(gadget["spec"], spec);

    for (line, expected) in [
        (
            "kube get wd,svc -n shop -l !app",
            "service/web -n shop\nwidget.demo.example.com/left -n shop\n",
        ),
        ("kube get deployments.apps -A -l app=web", "deployment.apps/web -n shop\n"),
        ("kube get deployments.v1.apps -A", "deployment.apps/web -n shop\n"),
        ("kube get ns", "namespace/default\nnamespace/shop\n"),
        ("kube get wd,svc -n shop -l !app -o name", "service/web\nwidget.demo.example.com/left\n"),
        ("kube get ns/shop -o name", "namespace/shop\n"),
    ] {
        let found = run(&kubernetes.server, &format!("{line} {KEYS}")).expect(0);
        let mut lines: Vec<_> = found.stdout_text().lines().collect();
        lines.retain(|line| !line.contains("-key-"));
        lines.sort_unstable();
        assert_eq!(lines.join("\n") + "\n", expected, "{line}");
    }
    let list = run(&kubernetes.server, "kube get sa,pvc -n shop -o json").expect(0).json();
    assert_eq!((list["kind"].as_str(), list["items"].as_array().unwrap().len()), (Some("List"), 4));

    let program = tool(&kubernetes.server, words("kube get roles,pv -n shop"));
    let (table, code) = Terminal::start(program.with_columns(120)).end();
    assert_eq!(code, 0, "{table}");
    for cell in ["NAME", "AGE", "role.rbac.authorization.k8s.io/reader", "persistentvolume/disk1"] {
        assert!(table.contains(cell), "{table}");
    }
}

#[test]
fn custom_kinds_and_sets_of_labels_have_the_forms_of_kubectl() {
    let kubernetes = Kubernetes::start();
    let server = &kubernetes.server;
    let get = |kind: &str| {
        let line = ["kube", "get", kind, "-l", "app in (a, b),tier notin (db)"];
        tool(server, line).run().expect(0).stdout_text().to_owned()
    };
    for (group, name, app) in [
        ("scheduling.k8s.io", "built-in", "a"),
        ("example.com", "x", "b"),
        ("example.com", "y", "c"),
    ] {
        let metadata =
            serde_json::json!({"name": name, "namespace": "default", "labels": {"app": app}});
        let object = serde_json::json!({"apiVersion": format!("{group}/v1"), "kind": "Workload", "metadata": metadata});
        let folder = if name == "built-in" { "" } else { "example.com/" };
        put(server, &format!("/registry/{folder}workloads/default/{name}"), &object.to_string());
    }
    assert_eq!(get("workloads"), "workload.scheduling.k8s.io/built-in -n default\n");
    // A definition has precedence over a built-in kind without a stable version.
    let names = serde_json::json!({"plural": "workloads", "singular": "load", "kind": "Workload"});
    let spec = serde_json::json!({"group": "example.com", "scope": "Namespaced", "names": names});
    let definition = serde_json::json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "spec": spec});
    put(
        server,
        "/registry/apiextensions.k8s.io/customresourcedefinitions/workloads.example.com",
        &definition.to_string(),
    );
    for kind in ["workloads", "load", "workloads.v1.example.com"] {
        assert_eq!(get(kind), "workload.example.com/x -n default\n");
    }
}

#[test]
fn get_and_watch_show_objects_as_yaml_for_people() {
    let kubernetes = Kubernetes::start();
    let key = "/registry/namespaces/shop";
    let yaml = run(&kubernetes.server, "kube get ns/shop").expect(0);
    let expected = format!("{key}\n{}", yaml.stdout_text());
    let line = format!("get {key}");
    let decoded = run(&kubernetes.server, &format!("{line} --decode")).expect(0);
    // `kube get` hides the managed fields.
    let visible = |text: &str| text.lines().filter(|line| expected.contains(line)).count();
    assert_eq!(visible(decoded.stdout_text()), expected.lines().count());
    let (shown, _) =
        Terminal::start(tool(&kubernetes.server, words(&line)).with_columns(200)).end();
    assert_eq!(shown.replace("\r\n", "\n"), decoded.stdout_text());
    let bytes = run(&kubernetes.server, &format!("{line} --raw")).expect(0);
    assert!(bytes.stdout.starts_with(b"k8s\0"), "{bytes}");
    run(&kubernetes.server, &format!("{line} --decode -o json")).expect(2);

    let watch = tool(&kubernetes.server, words(&format!("watch {key} --rev 1 --decode")));
    let mut watch = Running::start(watch);
    assert_eq!(lines(&mut watch, 3), ["PUT", key, "apiVersion: v1"]);
    drop(watch);
    run(&kubernetes.server, &format!("del {key}")).expect(0);
    let diff =
        offline(["diff", "--values", &kubernetes.backup(), &kubernetes.server.endpoint_list()])
            .run()
            .expect(5);
    assert!(diff.stdout_text().contains("    -  phase: Active"), "{diff}");
}

#[test]
fn a_backup_has_the_same_objects_as_its_cluster() {
    let kubernetes = Kubernetes::start();
    for line in [
        "kube get -A",
        "kube get -n shop -o yaml",
        "kube get -A -o json",
        "kube get po/db-0 -n shop",
    ] {
        let line = format!("{line} {KEYS}");
        let expected = run(&kubernetes.server, &line).expect(0);
        let found = offline(words(&line).chain(["--from", &kubernetes.backup()])).run().expect(0);
        assert!(found.stdout.len() > 500, "{found}");
        assert_eq!(found.stdout_text(), expected.stdout_text(), "{line}");
    }
}

#[test]
fn encrypted_objects_need_the_keys_of_the_api_server() {
    let kubernetes = Kubernetes::start();
    let line =
        "kube get secret/old-key-1 secret/new-key-1 secret/boxed secret/plain-1 -n shop -o jsonl";
    // Without this file, an API server on the developer's machine could have the keys.
    let no_keys = kubernetes.path("no-keys.yaml");
    std::fs::write(&no_keys, "{kind: EncryptionConfiguration, resources: []}").unwrap();
    let no_keys = ["--encryption-config", &*no_keys];
    let locked = tool(&kubernetes.server, words(line).chain(no_keys)).run().expect(1);
    assert_eq!(locked.stdout_text().lines().count(), 1, "{locked}");
    let message = "secret/old-key-1 in shop: the value is encrypted with the aescbc key key1";
    assert!(locked.stderr_text().contains(message), "{locked}");
    assert!(locked.stderr_text().contains("--encryption-config"), "{locked}");
    let words_before = words("kube restore secret/boxed -n shop --from");
    let restored = offline(words_before.chain([&*kubernetes.backup()])).run().expect(1);
    assert!(
        restored.stderr_text().contains("secret/boxed in shop: the value is encrypted"),
        "{restored}"
    );
    // A list of names needs no keys.
    let names = run(&kubernetes.server, "kube get secrets -n shop").expect(0);
    assert_eq!(names.stdout_text().lines().count(), 5, "{names}");

    let passwords = ["b2xkLWtleS0x", "bmV3LWtleS0x", "Ym94ZWQ=", "cGxhaW4="];
    let expect_passwords = |line: &str| {
        let found = run(&kubernetes.server, line).expect(0);
        assert_eq!(found.stdout_text().lines().count(), 4, "{found}");
        for (object, password) in found.stdout_text().lines().zip(passwords) {
            assert!(object.contains(password), "{object}");
        }
    };
    expect_passwords(&format!("{line} {KEYS}"));

    // The flag of a running API server names the file.
    let file = KEYS.split(' ').next_back().unwrap();
    let mut server = Command::new("sh")
        .arg0("kube-apiserver")
        .args(["-c", "read line", "--encryption-provider-config", file])
        .stdin(Stdio::piped())
        .spawn()
        .unwrap();
    expect_passwords(line);
    server.kill().unwrap();
    server.wait().unwrap();
}

#[test]
fn mistakes_are_refused_with_a_hint() {
    let kubernetes = Kubernetes::start();
    for (line, code, message) in [
        ("kube get cm/nothing", 4, "there is no configmap nothing in the namespace default"),
        ("kube get gizmo", 4, "there is no kind 'gizmo'"),
        ("kube get cm/a b", 2, "KIND/NAME cannot be mixed"),
        ("kube get cm/", 2, "a kind or a name is missing"),
        ("kube get cm -l a,,b", 2, "the form LABEL=VALUE"),
        ("kube get cm -A --encryption-config /dev/null", 2, "is not an EncryptionConfiguration"),
        ("kube get ns/shop --etcd-prefix other", 4, "no Kubernetes objects under /other"),
    ] {
        let error = stderr_of(tool(&kubernetes.server, words(line)), code);
        assert!(error.contains(message), "{line}: {error}");
    }
    let error = stderr_of(offline_line("kube get --from /nowhere"), 2);
    assert!(error.contains("/nowhere"), "{error}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn tab_completes_kinds_names_and_namespaces() {
    let kubernetes = Kubernetes::start();
    kubernetes.lose_namespace();
    let backup = kubernetes.backup();
    let complete = |line: &str| candidates(tool(&kubernetes.server, request(line)));
    assert_eq!(complete("etcdtool kube get dep"), ["deployments"]);
    assert_eq!(complete("etcdtool kube get wid"), ["widgets.demo.example.com"]);
    assert_eq!(complete("etcdtool kube get -n d"), ["default"]);
    let from = format!("--from {backup}");
    for (line, expected) in [
        (format!("restore {from} --namespace sh"), "shop"),
        (format!("restore {from} ns/s"), "ns/shop"),
        (format!("get {from} -n shop deploy/"), "deploy/web"),
        (format!("get {from} -A deploy w"), "web"),
        (format!("get {from} -n shop wd/l"), "wd/left"),
        (format!("get {from} cm/a sts"), ""),
        (format!("get {from} cm/a statef"), "statefulsets"),
    ] {
        let expected: Vec<_> = words(expected).collect();
        assert_eq!(complete(&format!("etcdtool kube {line}")), expected, "{line}");
    }
    // Kinds need no cluster.
    let program = offline(request("etcdtool kube log --endpoints 127.0.0.1:1 secr"));
    assert_eq!(candidates(program), ["secrets"]);
}

#[test]
fn lists_of_keys_name_the_objects_on_a_terminal() {
    let kubernetes = Kubernetes::start();
    let list = |line: &str| {
        let piped = run(&kubernetes.server, line).expect(0);
        let program = tool(&kubernetes.server, words(line)).with_columns(200);
        let (shown, _) = Terminal::start(program).end();
        (piped.stdout_text().to_owned(), shown.replace("\r\n", "\n"))
    };
    let (piped, shown) = list("ls /registry/");
    assert!(piped.contains("/registry/configmaps/\n"), "{piped}");
    let line = format!("{:<48}  configmap\n", "/registry/configmaps/");
    assert!(shown.contains(&line), "{shown}");
    let (piped, shown) = list("ls /registry/deployments/shop/");
    assert_eq!(piped, "/registry/deployments/shop/web\n");
    assert!(shown.ends_with("  deployment.apps/web -n shop\n"), "{shown}");
    let (_, shown) = list("tree /registry/secrets/");
    assert!(shown.contains("/registry/secrets/ (5) secret\n"), "{shown}");
    let (_, shown) = list("du /registry/secrets/");
    assert!(shown.contains("  secret -n shop\n"), "{shown}");

    // Other keys with such a prefix are no objects.
    run(&kubernetes.server, "del /registry/namespaces/default").expect(0);
    let (piped, shown) = list("ls /registry/");
    assert_eq!(piped, shown);
}
