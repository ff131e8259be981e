//! The whole outputs of `kube restore`, for each command that it advises.

use serde_json::json;

use super::{Kubernetes, messages};
use crate::support::{Transcript, run};

#[test]
fn advised_commands() {
    let kubernetes = Kubernetes::start();
    let annotations = json!({"kubectl.kubernetes.io/last-applied-configuration": "{}"});
    let spec = json!({"containers": [{"env": [{"name": "MODE"}, {"name": "MODE"}]}]});
    let pod = json!({"metadata": {"annotations": annotations}, "spec": spec});
    kubernetes.store("pods/shop/twice", "v1 Pod", pod);
    kubernetes.store("configmaps/shop/created", "v1 ConfigMap", json!({}));
    kubernetes.save();
    let mut transcript = Transcript::default();
    let mut restore = |objects: &str| {
        let line = format!("restore {objects} -n shop --from monday.db");
        let finished = kubernetes.kube(&line);
        let (code, stdout, stderr) = (finished.code, finished.stdout_text(), messages(&finished));
        let text = format!("code: {code}\n--- stdout\n{stdout}--- stderr\n{stderr}");
        transcript.record_text(&format!("kube {line}"), &text);
    };
    let delete = |key: &str| run(&kubernetes.server, &format!("del /registry/{key}")).expect(0);

    restore("cm/created");
    restore("cm/settings");
    restore("rs");
    restore("cm/nothing");
    let other = json!({"spec": {"volumeName": "empty"}});
    let claim = "persistentvolumeclaims/shop/files";
    kubernetes.store(claim, "v1 PersistentVolumeClaim", other);
    restore("pvc/files");

    delete("configmaps/shop/created");
    restore("cm/created cm/settings");
    delete("pods/shop/twice");
    restore("pod/twice cm/settings");
    delete("apiextensions.k8s.io/customresourcedefinitions/widgets.demo.example.com");
    restore("crd/widgets.demo.example.com --with-resources");

    delete(claim);
    kubernetes.import(include_bytes!("after.jsonl.zst"));
    restore("pvc/files");
    restore("pvc/files --free-volumes");
    insta::assert_snapshot!(transcript.text());
}
