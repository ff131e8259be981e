//! The second cluster of a command, such as the destination of `mirror`. The usual flags and
//! variables select the first cluster, so a hint about the second one must not name them.

use std::sync::Arc;

use crate::base::{ConnectionFlags, Message};

/// The words of hints, and their replacements for a destination. Longer phrases come first.
const FOR_DESTINATION: &[(&str, &str)] = &[
    ("--endpoints or ETCDTOOL_ENDPOINTS", "the destination's endpoints"),
    ("--endpoints", "the destination's endpoints"),
    ("ETCDTOOL_USER", "ETCDTOOL_DEST_USER"),
    ("ETCDTOOL_PASSWORD", "ETCDTOOL_DEST_PASSWORD"),
    ("--user", "--dest-user"),
    ("--cacert", "--dest-cacert"),
    ("--cert", "--dest-cert"),
    ("--key", "--dest-key"),
];
/// The same for a cluster that an argument of `diff` names.
const FOR_ARGUMENT: &[(&str, &str)] = &[
    ("--endpoints or ETCDTOOL_ENDPOINTS", "that cluster's endpoints"),
    ("--endpoints", "that cluster's endpoints"),
];

#[derive(Clone, Debug)]
pub(crate) struct SecondCluster {
    /// Whether the cluster is a destination, whose flags begin with `--dest-`.
    pub is_destination: bool,
    /// The flags that reach this cluster. Suggested commands would otherwise go to the first one.
    pub flags: Arc<ConnectionFlags>,
}

impl SecondCluster {
    /// Makes the hint's commands go to this cluster, and its other words name this cluster's
    /// settings.
    pub(crate) fn adapt_hint(&self, hint: &Message) -> String {
        let replacements = if self.is_destination { FOR_DESTINATION } else { FOR_ARGUMENT };
        let hint = hint.render(&self.flags);
        let mut parts: Vec<String> = hint.split('`').map(str::to_owned).collect();
        // Every second part is a command, which has the right flags already.
        for part in parts.iter_mut().step_by(2) {
            for (usual, own) in replacements {
                *part = part.replace(usual, own);
            }
        }
        parts.join("`")
    }
}
