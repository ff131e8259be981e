//! Asks kubectl for the pods of the named service, or for the named pod.

use serde_json::Value;

use super::Kube;
use super::context::{KUBECTL, kubectl};
use super::pods::{self, Pod};
use super::port_forward::shell_words;
use crate::base::Reporter;
use crate::dial::error::DialError;
use crate::dial::tunnel::program;
use crate::dial::via::KubeObject;

/// Maximum number of pods, because each needs its own process. A service with more pods is not
/// etcd's.
const MAX_PODS: usize = 32;

impl Kube {
    fn flag_words(&self) -> String {
        shell_words(&self.flags())
    }

    async fn get(
        &self,
        kind: &str,
        argument: &str,
        reporter: Option<&Reporter>,
    ) -> Result<Value, DialError> {
        let command = kubectl(&self.flags(), &["get", kind, argument, "--output=json"]);
        let output = program::output(KUBECTL, command, reporter).await.map_err(|mut error| {
            let check = || format!("check that `kubectl get {kind} {}` works", self.flag_words());
            error.hint.get_or_insert_with(check);
            error
        })?;
        serde_json::from_slice(&output).map_err(|error| {
            program::failure(KUBECTL, [format!("its output is not JSON: {error}")])
        })
    }

    /// Lists the pods. Includes those that are not ready, because no pod is ready in a cluster
    /// without a quorum.
    pub(super) async fn find_pods(
        &self,
        reporter: Option<&Reporter>,
    ) -> Result<Vec<Pod>, DialError> {
        let object = &self.object;
        let KubeObject { namespace, name, .. } = object;
        let failed = |problem: &str| {
            let kind = if object.is_pod { "pod" } else { "service" };
            DialError::of_intermediary(format!("the {kind} {name} {problem}"))
                .hint(&format!("`kubectl get services,pods {}` lists them; to select a single pod, use kube://{namespace}/pod/NAME", self.flag_words()))
        };

        if object.is_pod {
            let pod = Pod::parse(
                &self.get("pod", name, reporter).await?,
                object.port.map(Value::from).as_ref(),
                object,
            );
            return Ok(vec![pod.ok_or_else(|| failed("has terminated"))?]);
        }

        let service = self.get("service", name, reporter).await?;
        let selector = pods::selector(&service).ok_or_else(|| failed("has no selector"))?;
        let target = pods::target_port(&service, object.port).ok_or_else(|| {
            failed("has several ports")
                .hint(&format!("specify the client port: kube://{namespace}/{name}:PORT"))
        })?;

        let list = self.get("pods", &format!("--selector={selector}"), reporter).await?;
        let pods: Vec<_> = pods::items(&list, "/items")
            .iter()
            .filter_map(|pod| Pod::parse(pod, Some(&target), object))
            .collect();
        match pods.len() {
            0 => Err(failed("has no pods")),
            1..=MAX_PODS => Ok(pods),
            count => Err(failed(&format!("has {count} pods, too many for etcd"))),
        }
    }
}
