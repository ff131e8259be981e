//! The API server's `EncryptionConfiguration` in `kube check` and `kube encryption`.

use super::{KEYS, Kubernetes};
use crate::recovery::Logged;
use crate::support::{Finished, newest, offline, put, run, tool, words};

const CONFIG: &str = include_str!("encryption.yaml");
const KEY1: &str = "Zmlyc3Qta2V5LTMyLWJ5dGVzLWxvbmctMDEyMzQ1Njc=";
const KEY2: &str = "c2Vjb25kLWtleS0zMi1ieXRlcy1sb25nLTAxMjM0NTY=";

impl Kubernetes {
    fn with_config(&self, line: &str, config: &str) -> Finished {
        let file = self.path("keys.yaml");
        std::fs::write(&file, config).unwrap();
        let line = words(line).chain(["--encryption-config", &file]);
        tool(&self.server, line).run()
    }

    fn secret(&self, name: &str) -> Vec<u8> {
        self.raw(&format!("secrets/shop/{name}"))
    }

    fn put_secret(&self, name: &str, value: &[u8]) {
        self.store_raw(&format!("secrets/shop/{name}"), value);
    }

    /// Runs a command below an API server with these flags, where it sees no other processes of
    /// this machine.
    fn beside_api_server(&self, flags: &[&str], line: &str) -> Finished {
        let server = self.path("kube-apiserver");
        let _ = std::os::unix::fs::symlink("/bin/sh", &server);
        let script = format!(r#"shift {}; "$@"; exit $?"#, flags.len());
        let start = [&server, "-c", &script, "sh"];
        let program = tool(&self.server, words(line));
        let program = program.started_by(&[&start, flags].concat());
        program.without_other_processes().run()
    }
}

#[track_caller]
fn assert_has(output: &Finished, text: &str) {
    let has = output.stdout_text().contains(text) || output.stderr_text().contains(text);
    assert!(has, "no '{text}' in {output}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn values_that_the_configuration_refuses_are_named_and_never_removed() {
    let kubernetes = Kubernetes::start();
    let other_entry = "- {resources: ['*.*'], providers: [identity: {}]}\n";
    for (config, expected) in [
        (
            CONFIG.replace("key1", "key0"),
            "secrets: 1 object encrypted with the aescbc key key1, which is not configured for this resource: shop/old-key-1",
        ),
        (
            CONFIG.replace("  - identity: {}\n", other_entry),
            "secrets: 1 object not encrypted, which the configuration does not accept: shop/plain-1",
        ),
        (
            CONFIG.replace("secrets, ", ""),
            "secrets: 2 objects encrypted with the secretbox key key3, but the configuration does not list the resource: shop/boxed, shop/web-token",
        ),
        (
            CONFIG.replace(KEY1, KEY2),
            "secrets: 1 object encrypted with the aescbc key key1, whose secret in the configuration does not decrypt any object: shop/old-key-1",
        ),
    ] {
        let found = kubernetes.with_config("kube check", &config).expect(6);
        assert_has(&found, expected);
        let found = kubernetes.with_config("kube check -o json", &config).json();
        let problems = found["problems"].as_array().unwrap();
        assert!(!problems.is_empty(), "{found}");
        for problem in problems {
            assert_eq!(problem["problem"], "no_key");
            assert!(problem["command"].as_str().unwrap().starts_with("# "));
        }
    }
    // The keys of all resources are still good for reading.
    let unlisted = CONFIG.replace("secrets, ", "");
    let line = "kube get secret/boxed -n shop";
    kubernetes.with_config(line, &unlisted).expect(0);

    let boxed = kubernetes.secret("boxed");
    kubernetes.put_secret("boxed", &boxed[..boxed.len() - 1]);
    let found = kubernetes.with_config("kube check", CONFIG).expect(6);
    assert_has(&found, "only decrypts other objects");
}

#[test]
#[ignore = "needs: namespaces"]
fn only_the_api_server_of_the_cluster_has_its_configuration() {
    let kubernetes = Kubernetes::start();
    let ours = format!("--etcd-servers={}", kubernetes.server.endpoint_list());
    let keys = KEYS.replace("--encryption-config ", "--encryption-provider-config=");
    let check = |flags: &[&str]| kubernetes.beside_api_server(flags, "kube check");
    assert_has(&check(&[&ours, &keys]).expect(0), "no problems");
    assert_has(&check(&[&ours]).expect(6), "does not list the resource");
    let other = check(&["--etcd-servers=http://other:1", &keys]).expect(6);
    assert_has(&other, "36 objects, result unknown");
    let line = format!("kube check --from {}", kubernetes.backup());
    kubernetes.beside_api_server(&[&keys], &line).expect(0);

    let file = kubernetes.path("broken.yaml");
    std::fs::write(&file, CONFIG.replace("=}]}", "=}")).unwrap();
    let broken = format!("--encryption-provider-config={file}");
    for (line, code) in
        [("kube check", 6), ("kube encryption", 0), ("kube get secret/boxed -n shop", 1)]
    {
        let found = kubernetes.beside_api_server(&[&ours, &broken], line);
        let found = found.expect(code);
        assert_has(&found, "broken.yaml is not an EncryptionConfiguration");
        assert!(!found.to_string().contains("LWtleS0z"), "{found}");
    }
}

#[test]
fn configurations_of_real_installations_are_read() {
    let kubernetes = Kubernetes::start();
    let old = kubernetes.secret("old-key-1");
    let data = old.strip_prefix(b"k8s:enc:aescbc:v1:key1:").unwrap();
    for name in ["aescbckey-2026-03-01T10:15:00Z", "team:a"] {
        let start = format!("k8s:enc:aescbc:v1:{name}:");
        kubernetes.put_secret("old-key-1", &[start.as_bytes(), data].concat());
        let config = format!(
            "apiVersion: v1
kind: EncryptionConfig
resources:
- resources: [configmaps]
  providers: &providers
  - aescbc:
      keys:
      - name: {name}
        secret: |
          {KEY1}
- resources: [secrets]
  providers: *providers
"
        );
        let found = kubernetes.with_config("kube get secret/old-key-1 -n shop", &config);
        assert_has(&found.expect(0), "b2xkLWtleS0x");
        let found = kubernetes.with_config("kube encryption", &config).expect(0);
        assert_has(&found, &format!("1 object with the aescbc key {name}\n"));
        assert_has(&found, "configmap: 2 objects not encrypted");
    }
}

#[test]
fn a_rotation_is_complete_once_all_objects_have_the_current_key() {
    let kubernetes = Kubernetes::start();
    let server = &kubernetes.server;
    let line = "kube encryption --check";
    let found = kubernetes.with_config(line, CONFIG).expect(6);
    assert_has(&found, "secret not encrypted: shop/plain-1\n");
    assert_has(&found, "secret with an old key: shop/old-key-1\n");
    let from = format!("{line} --current-key key3 -o json --from {}", kubernetes.backup());
    let found = offline(words(&from)).run().expect(6).json();
    assert_eq!(found["kinds"][1]["outdated_names"][0], "shop/old-key-1");
    assert_eq!(found["kinds"][3]["outdated"], 0);

    run(server, "del /registry/demo.example.com/ --prefix").expect(0);
    for name in ["plain-1", "old-key-1", "new-key-1"] {
        run(server, &format!("del /registry/secrets/shop/{name}")).expect(0);
    }
    let found = kubernetes.with_config(line, CONFIG).expect(0);
    assert_has(&found, "remain in backups and in each member's write-ahead log");
    assert_has(&run(server, line).expect(1), "the current key is unknown");
    let same_name = CONFIG.replace("dGhpcmQta2V5", "dGhpcmQta2V6");
    kubernetes.with_config(line, &same_name).expect(6);
    run(server, "del /registry/secrets/ --prefix").expect(0);
    assert_has(&run(server, line).expect(6), "no object is encrypted");
}

#[test]
fn kms_has_key_ids_and_cannot_be_checked() {
    let kubernetes = Kubernetes::start();
    for folder in ["secrets", "demo.example.com"] {
        let line = format!("del /registry/{folder}/ --prefix");
        run(&kubernetes.server, &line).expect(0);
    }
    let put = |name, id| {
        let value = format!("k8s:enc:kms:v2:vault:\n\x04data\x12\x05kek-{id}\x1a\x04seed");
        kubernetes.put_secret(name, value.as_bytes());
    };
    put("a", 1);
    put("b", 2);
    let config = "kind: EncryptionConfiguration
resources: [{resources: [secrets], providers: [kms: {apiVersion: v2, name: vault}]}]";
    let run = |line, code| kubernetes.with_config(line, config).expect(code);
    let line = "kube encryption --check --current-key kek-2";
    let found = run(line, 6);
    assert_has(&found, "1 object with the kms key vault (ID kek-1)\n");
    assert_has(&found, "secret with an old key: shop/a\n");
    put("a", 2);
    assert!(!run(line, 0).stderr_text().contains("KMS v1"));
    run("kube encryption --check", 1);

    assert_has(&run("kube check", 0), "not checked, because their key is unknown: 2");
    let removed = config.replace("vault", "other");
    let found = kubernetes.with_config("kube check --allow-unchecked", &removed);
    assert_has(&found.expect(6), "not configured for this resource");

    kubernetes.put_secret("a", b"k8s:enc:kms:v1:vault:data");
    assert!(!run(line, 6).stderr_text().contains("KMS v1"));
    kubernetes.put_secret("b", b"k8s:enc:kms:v1:vault:data");
    let v1 = |line| kubernetes.with_config(line, &config.replace("v2", "v1"));
    assert_has(&v1("kube encryption --check").expect(1), "KMS v1 values do not record their key");
    v1("kube encryption --check --current-key other").expect(6);
    let named = v1("kube encryption --check --current-key vault --quiet").expect(0);
    assert_has(&named, "cannot detect a rotation inside");
    assert!(!v1("kube encryption").expect(0).stderr_text().contains("KMS v1"));
}

#[test]
fn secret_of_a_kms_plugin_gets_hints_that_work() {
    let logged = Logged::start(&newest());
    let key = "/registry/secrets/shop/db";
    let value = "k8s:enc:kms:v1:vault:data";
    put(&logged.server, key, value);
    logged.run("snapshot save old.db");
    put(&logged.server, key, "k8s:enc:kms:v1:vault:other");
    for line in ["get secret/db -n shop -o json", "log secret/db -n shop", "diff old.db"] {
        let finished = logged.tool(&format!("kube {line}")).run();
        assert_has(&finished, "read existing objects with kubectl");
        assert!(!finished.stderr_text().contains("--encryption-config"), "{finished}");
    }

    put(&logged.server, key, value);
    let index = logged.mark();
    let deleted = put(&logged.server, key, value) + 1;
    for source in [
        format!("--rev {deleted}"),
        "--from old.db".to_owned(),
        "--from m1 --wal --base old.db".to_owned(),
        format!("--from m1 --wal --until-index {index}"),
    ] {
        if source.contains("--until-index") {
            put(&logged.server, key, "k8s:enc:kms:v1:vault:later");
        }
        logged.run(&format!("del {key}"));
        let line = format!("kube restore secret/db -n shop {source}");
        let failed = logged.tool(&line).run().expect(1);
        assert_has(&failed, &format!("`etcdtool undelete {key} "));
        assert_eq!(failed.stderr_text().contains(" --until-index "), source.contains("--wal"));
        let (_, hint) = failed.stderr_text().split_once("like `etcdtool ").unwrap();
        logged.run(hint.split_once('`').unwrap().0);
        assert_eq!(logged.run(&format!("get {key} --raw")).stdout_text(), value, "{source}");
    }
}

#[test]
fn rewrite_is_offered_only_for_kinds_that_it_encrypts() {
    let kubernetes = Kubernetes::start();
    let identity_first = "\nresources:\n- {resources: [secrets], providers: [identity: {}]}\n";
    for (config, warning) in [
        (
            CONFIG.replace("\nresources:\n", identity_first),
            "secret: identity is the first provider",
        ),
        (CONFIG.replace("secrets, ", ""), "secret: the configuration does not list the resource"),
    ] {
        let found = kubernetes.with_config("kube encryption --check", &config).expect(6);
        assert_has(&found, warning);
        assert_has(&found, "current key: kubectl get widgets.demo.example.com -A");
    }

    let found = kubernetes.with_config("kube encryption --current-key key1 -o json", CONFIG);
    assert_has(&found, "a rewrite would use the key key3");
    assert!(found.json()["rewrite"].is_null());
}

#[test]
fn rewrite_of_an_old_version_is_not_offered_if_it_would_decrypt() {
    let kubernetes = Kubernetes::start();
    let name = "widgets.demo.example.com";
    let definition = serde_json::json!({
        "apiVersion": "apiextensions.k8s.io/v1beta1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": name},
        "spec": {"versions": [{"name": "v1"}, {"name": "v2", "storage": true}]},
    });
    let key = format!("/registry/apiextensions.k8s.io/customresourcedefinitions/{name}");
    put(&kubernetes.server, &key, &definition.to_string());
    let rewrite = format!("kubectl get {name} -A");
    assert_has(&kubernetes.with_config("kube check", CONFIG), &rewrite);

    let identity_first = CONFIG.replace("providers:\n", "providers:\n  - identity: {}\n");
    let found = kubernetes.with_config("kube check", &identity_first);
    assert_has(&found, "stored as v1");
    assert_has(&found, "would decrypt");
    assert!(!found.stdout_text().contains(&rewrite), "{found}");
}
