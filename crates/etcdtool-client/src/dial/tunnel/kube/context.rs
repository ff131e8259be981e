//! Chooses the kubectl context that leads to the intended Kubernetes cluster.

use std::process::Command;

use ring::digest::{SHA256, digest};
use serde_json::Value;

use crate::base::{Message, Suggestion, message, to_hex};
use crate::dial::tunnel::program;

pub(super) const KUBECTL: &str = "kubectl";

/// The kubectl context and API server recorded in the settings.
#[derive(Clone, Debug, Default)]
pub struct KubeRecord {
    /// The name of the config file's context that defines the tunnel; `None` if that context
    /// follows kubectl's current one.
    pub owner: Option<String>,
    pub context: Option<String>,
    /// The recorded API server of kubectl's context, as in [`ApiServer::Known`].
    pub server: Option<String>,
    /// Whether the user has named the tunnel and not the context, and so may expect kubectl's
    /// current context.
    pub is_implied: bool,
    /// The value of `--confirm-context`.
    pub confirmed: Option<String>,
}

/// The API server of a context of kubectl.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ApiServer {
    /// A hash of the server's CA, and its address. A loopback address is left out if there is a CA:
    /// every k3s has the same one, and kind gets a new one at each start. The CA alone is not
    /// enough, because all clusters behind a proxy share it.
    Known(String),
    NoContext,
    Unknown,
}

/// The context to pass to every kubectl process of a command.
#[derive(Debug, Default)]
pub(super) struct Choice {
    pub(super) context: Option<String>,
    pub(super) warning: Option<Message>,
    /// Whether the cluster may differ from the recorded one.
    pub(super) is_doubtful: bool,
}

pub(super) fn kubectl(flags: &[String], words: &[&str]) -> Command {
    let mut command = Command::new(KUBECTL);
    command.args(words).args(flags);
    command
}

/// kubectl's current context; `None` if it has none, as inside a pod.
pub async fn current_context() -> Option<String> {
    let name = program::output(KUBECTL, kubectl(&[], &["config", "current-context"]), None).await;
    Some(String::from_utf8(name.ok()?).ok()?.trim().to_owned()).filter(|name| !name.is_empty())
}

pub async fn api_server(context: &str) -> ApiServer {
    // The JSONPath selects only the cluster, so that the user's keys are not printed.
    let words =
        ["config", "view", "--minify", "--flatten", "--output=jsonpath={.clusters[0].cluster}"];
    let command = kubectl(&[format!("--context={context}")], &words);
    let cluster = match program::output(KUBECTL, command, None).await {
        Ok(output) => serde_json::from_slice::<Value>(&output).unwrap_or_default(),
        Err(error) if error.message.contains("cannot locate context") => {
            return ApiServer::NoContext;
        }
        Err(_) => return ApiServer::Unknown,
    };
    let text = |name| cluster.get(name).and_then(Value::as_str);
    let authority = text("certificate-authority-data")
        .map(|data| format!("ca:{:.16}", to_hex(digest(&SHA256, data.as_bytes()).as_ref())));
    let is_local = |url: &&str| {
        ["//127.0.0.1", "//localhost", "//[::1]", "//0.0.0.0"].iter().any(|host| url.contains(host))
    };
    let address = text("server").filter(|url| authority.is_none() || !is_local(url));
    let parts: Vec<_> = authority.as_deref().into_iter().chain(address).collect();
    if parts.is_empty() {
        return ApiServer::Unknown;
    }
    ApiServer::Known(parts.join(" "))
}

impl KubeRecord {
    /// Chooses between the recorded context of kubectl and its current one.
    pub(super) async fn choose(&self) -> Choice {
        let Some(recorded) = &self.context else {
            return self.without_record(current_context().await);
        };
        let recorded_server = api_server(recorded).await;
        // The current context matters only if the recorded one is not accepted.
        let mut current = None;
        if !self.accepts(&recorded_server)
            && let Some(name) = current_context().await
        {
            let server = api_server(&name).await;
            current = Some((name, server));
        }
        let mut choice = self.decide(recorded, &recorded_server, current);
        if self.is_implied
            && choice.warning.is_none()
            && current_context().await != choice.context
            && let Some(owner) = &self.owner
            && let Some(used) = &choice.context
        {
            choice.warning = Some(format!("--via is using the kubectl context {used}, taken from the context {owner}; pass --context '' to use kubectl's current one").into());
        }
        choice
    }

    fn without_record(&self, context: Option<String>) -> Choice {
        let warning = self.owner.as_ref().zip(context.as_ref()).map(|(owner, current)| {
            let bind = Suggestion::on_config("config set").arg(owner).words("kube-context=NAME");
            message!("the context {owner} follows kubectl's current context, which is now {current}; pin it with `{}`, or set follow-kubectl=true to silence this warning", bind)
        });
        Choice { context, warning, is_doubtful: false }
    }

    fn accepts(&self, found: &ApiServer) -> bool {
        match (&self.server, found) {
            (_, ApiServer::NoContext) => false,
            (None, _) => true,
            (Some(recorded), found) => *found == ApiServer::Known(recorded.clone()),
        }
    }

    fn decide(
        &self,
        recorded: &str,
        found: &ApiServer,
        current: Option<(String, ApiServer)>,
    ) -> Choice {
        let certain = |name: &str| Choice { context: Some(name.to_owned()), ..Choice::default() };
        let (context, reason) = match (found, current) {
            _ if self.accepts(found) => return certain(recorded),
            // The context was renamed.
            (_, Some((name, server))) if self.server.is_some() && self.accepts(&server) => {
                return certain(&name);
            }
            (ApiServer::NoContext, current) => {
                let current = current.map(|(name, _)| name);
                let used = current.as_deref().unwrap_or("none");
                let reason = format!(
                    "the kubeconfig has no context {recorded}, so its current one is used: {used}"
                );
                (current, reason)
            }
            (ApiServer::Known(_), _) => (
                Some(recorded.to_owned()),
                format!(
                    "the API server of kubectl's context {recorded} differs from the recorded one"
                ),
            ),
            (ApiServer::Unknown, _) => (
                Some(recorded.to_owned()),
                format!("kubectl does not show the API server of its context {recorded}"),
            ),
        };

        let owner = self.owner.as_deref().unwrap_or_default();
        let warning =
            format!("the context {owner} may lead to another cluster: {reason}; check KUBECONFIG");
        Choice { context, warning: Some(warning.into()), is_doubtful: true }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_recorded_api_server_is_certain() {
        let known = |name: &str| ApiServer::Known(name.to_owned());
        let record = KubeRecord { server: Some("ours".to_owned()), ..KubeRecord::default() };
        for (found, current, context, is_doubtful) in [
            (known("ours"), known("other"), "recorded", false),
            (known("other"), known("other"), "recorded", true),
            (known("other"), known("ours"), "current", false),
            (ApiServer::NoContext, known("ours"), "current", false),
            (ApiServer::NoContext, known("other"), "current", true),
            (ApiServer::Unknown, ApiServer::Unknown, "recorded", true),
        ] {
            let choice = record.decide("recorded", &found, Some(("current".to_owned(), current)));
            assert_eq!(
                (choice.context.as_deref(), choice.is_doubtful),
                (Some(context), is_doubtful)
            );
            assert_eq!(choice.warning.is_some(), is_doubtful);
        }
    }
}
