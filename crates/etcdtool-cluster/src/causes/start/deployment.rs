//! The programs that run etcd, and how each one stops a member and lets it join again.

use std::path::Path;

use etcdtool_client::base::Suggestion;

use crate::Id;
use crate::causes::RemedyAction;
use crate::logs::LogOutput;

const MANIFESTS: &str = "/etc/kubernetes/manifests";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Deployment {
    /// The operator sets etcd's flags directly.
    Plain,
    Kubeadm,
    /// k3s or RKE2, with the name of its service.
    Rancher(&'static str),
    Talos,
    OpenShift,
    Bitnami,
}

const K3S: Deployment = Deployment::Rancher("k3s");
const RKE2: Deployment = Deployment::Rancher("rke2-server");

/// Data directory suffixes that identify a deployment. They also match below another mount point.
const DATA_DIRS: [(&str, Deployment); 2] =
    [("rancher/k3s/server/db/etcd", K3S), ("rancher/rke2/server/db/etcd", RKE2)];
/// The paths at which a deployment mounts the certificates into the container.
const CERTIFICATES: [(&str, Deployment); 3] = [
    ("/system/secrets/etcd/", Deployment::Talos),
    ("/etc/kubernetes/static-pod-", Deployment::OpenShift),
    ("/etc/kubernetes/pki/etcd/", Deployment::Kubeadm),
];

/// Returns the real data directory for a logged one. k3s and RKE2 first start etcd on a temporary
/// copy.
pub(super) fn real_data_dir(logged: &str) -> &Path {
    let real = logged.strip_suffix("-tmp");
    Path::new(real.filter(|it| it.ends_with("db/etcd")).unwrap_or(logged))
}

impl Deployment {
    /// Detects the deployment. Falls back to `Plain`, whose steps are generic.
    pub(super) fn of(log: Option<&LogOutput>, given: Option<&Path>) -> Self {
        match log.and_then(|it| it.service.as_deref()) {
            Some("k3s") => return K3S,
            Some("rke2") => return RKE2,
            // etcd runs as its own service, so ignore what the paths suggest.
            Some("etcd" | "bash" | "sh") => return Self::Plain,
            _ => {}
        }
        let flags = log.map(|it| &it.flags);
        let logged = flags.and_then(|it| it.data_dir.as_deref().map(real_data_dir));
        let has_data_in = |end: &str| logged.iter().chain(&given).any(|it| it.ends_with(end));
        // Bitnami's image also runs outside Kubernetes, so look for the chart's headless service in
        // the peer URLs.
        let has_headless_url =
            flags.iter().flat_map(|it| &it.peer_urls).any(|url| url.contains("-headless."));
        if has_data_in("bitnami/etcd/data") && has_headless_url {
            return Self::Bitnami;
        }
        let certificate = flags.and_then(|it| it.cert_file.as_deref());
        let is_mounted = |start: &str| certificate.is_some_and(|it| it.starts_with(start));
        let by_data = DATA_DIRS.into_iter().find(|(suffix, _)| has_data_in(suffix));
        let found = by_data.or_else(|| CERTIFICATES.into_iter().find(|(path, _)| is_mounted(path)));
        found.map_or(Self::Plain, |(_, deployment)| deployment)
    }

    /// Whether the operator sets `--initial-cluster` and adds the member by hand. Other deployments
    /// do both automatically.
    pub(super) fn has_own_flags(self) -> bool {
        matches!(self, Self::Plain | Self::Kubeadm)
    }

    /// Stops etcd so that nothing restarts it.
    pub(super) fn stop(self, who: &str) -> RemedyAction {
        RemedyAction::advice(match self {
            Self::Kubeadm => format!(
                "on {who}, move etcd.yaml out of {MANIFESTS}, and wait until the kubelet has stopped etcd"
            ),
            Self::OpenShift => format!(
                "on {who}, move etcd-pod.yaml out of {MANIFESTS}, and wait until the kubelet has stopped etcd"
            ),
            Self::Rancher("rke2-server") => format!(
                "on {who}, stop the rke2-server service, and then stop its containers with rke2-killall.sh"
            ),
            Self::Rancher(service) => format!("on {who}, stop the {service} service"),
            Self::Plain | Self::Talos | Self::Bitnami => {
                format!("stop etcd on {who}, and make sure that nothing restarts it")
            }
        })
    }

    /// Where the flags of etcd are set.
    pub(super) fn configuration(self, who: &str) -> String {
        match self {
            Self::Kubeadm => format!("{who}'s etcd.yaml"),
            _ => format!("{who}'s configuration"),
        }
    }

    /// Starts etcd after [`stop`](Self::stop).
    pub(super) fn start(self, who: &str) -> String {
        match self {
            Self::Kubeadm => format!("move etcd.yaml back into {MANIFESTS} on {who}"),
            _ => format!("start {who}"),
        }
    }

    /// Returns the rejoin steps for a deployment that adds the member itself, or `None` for other
    /// deployments. `removed` is the ID of the member to remove, if the cluster still lists it.
    pub(super) fn rejoin(
        self,
        who: &str,
        removed: Option<Id>,
        set_aside: RemedyAction,
    ) -> Option<Vec<RemedyAction>> {
        let advice = |text: String| Some(RemedyAction::advice(text));
        let remove =
            removed.map(|id| RemedyAction::Tool(Suggestion::on_cluster("member remove").arg(id)));

        let steps = match self {
            Self::Plain | Self::Kubeadm => return None,
            Self::Rancher(service) => vec![
                Some(self.stop(who)),
                advice(format!(
                    "in {who}'s configuration, set 'server' to another server's URL, set the token, and remove cluster-init"
                )),
                Some(set_aside),
                advice(format!(
                    "on another server, delete {who}'s node with kubectl delete node, which also removes the member"
                )),
                advice(format!("on {who}, start the {service} service")),
            ],
            Self::OpenShift => vec![
                advice("take a backup, and turn off the quorum guard as described in OpenShift's \"Replacing an unhealthy etcd member\"".to_owned()),
                Some(self.stop(who)),
                Some(set_aside),
                remove,
                advice(format!(
                    "continue that procedure: delete {who}'s secrets in openshift-etcd, set a new forceRedeploymentReason, and turn the guard back on"
                )),
            ],
            Self::Talos => vec![
                advice(format!("save /var/lib/etcd from {who} with talosctl copy")),
                removed.map(|id| {
                    RemedyAction::advice(format!("on another node, run talosctl etcd remove-member {id}"))
                }),
                advice(format!(
                    "reset only {who} with talosctl reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL, which erases all of /var, including local volumes"
                )),
                advice(format!("wait until {who} has joined, and do not run talosctl bootstrap")),
            ],
            Self::Bitnami => vec![
                advice(format!("save a copy of {who}'s volume")),
                advice("if the chart has initialClusterState, set it to existing, and turn off startFromSnapshot".to_owned()),
                remove,
                advice(format!(
                    "while the other pods are running, delete {who}'s volume claim and then its pod: the new pod adds itself to the cluster"
                )),
            ],
        };
        Some(steps.into_iter().flatten().collect())
    }
}
