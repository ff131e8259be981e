//! Finds the key prefix that receives most of a write load, because the metrics do not show keys.

use std::time::Duration;

use etcdtool_client::base::{Suggestion, message, shell_bytes};
use etcdtool_cluster::causes::{Diagnosis, Gap};

use crate::commands::maintenance::top::writes::sample;
use crate::settings::context::Context;

/// The IDs of the causes that come from a write load, for which the busiest key prefix is useful
/// evidence.
const OF_WRITES: [&str; 3] = ["write-flood", "many-watchers", "lease-flood"];
const SAMPLE: Duration = Duration::from_millis(1500);
/// The number of path levels in a prefix, as in `/registry/pods/`.
const LEVELS: usize = 2;

/// Adds the busiest prefix as evidence. Watches all keys only briefly, and only if a cause needs
/// it, because the watch adds load.
pub(super) async fn add(diagnosis: &mut Diagnosis, cx: &Context) {
    let Some(cause) = diagnosis.causes.iter_mut().find(|it| OF_WRITES.contains(&it.id)) else {
        return;
    };
    let writes = sample(cx, SAMPLE, LEVELS).await;
    if let Some(most) = writes.prefixes.first() {
        let percent = most.writes_per_second / writes.writes_per_second * 100.0;
        let keys = match most.prefix.as_slice() {
            [] => "keys without a /".to_owned(),
            prefix => format!("the prefix {}", shell_bytes(prefix)),
        };
        cause.evidence.push(format!("{percent:.0}% of the writes go to {keys}"));
    } else {
        let reason = writes.error.as_deref().unwrap_or("the watch received no events");
        diagnosis.gaps.push(Gap {
            subject: format!("which keys are being written: {reason}"),
            needs: message!(
                "run `{}` as a user that can read all keys",
                Suggestion::on_cluster("top")
            ),
            is_essential: false,
        });
    }
}
