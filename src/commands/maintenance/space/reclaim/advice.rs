//! The next steps when `space reclaim` cannot free the space.

use etcdtool_client::base::{Message, Suggestion, message};
use etcdtool_client::kv::read_from_majority;
use etcdtool_cluster::defragmentation::DefragTargets;

use super::MAX_USED;
use super::output::SpaceReclaimOutput;
use crate::commands::kv::compaction::{has_history_before, revision_to_keep};
use crate::output::readable_size;
use crate::settings::context::Context;

const REACH_MEMBERS: &str =
    "start the members that are down, or add the unreachable members' addresses to --endpoints";

/// The advice if some members do not respond. With a quorum, the others can still be freed.
pub(super) async fn for_missing_members(
    targets: &DefragTargets,
    keep: i64,
    cx: &Context,
) -> Message {
    let responding = Vec::from_iter(targets.members.iter().map(|it| it.endpoint.clone()));
    let connection = cx.connector().connection_to(responding, cx.connector().fresh_deadline());
    if targets.members.is_empty() || read_from_majority(&connection).await.is_err() {
        return REACH_MEMBERS.into();
    }

    let mut compaction = Suggestion::on_cluster("compaction --physical");
    let mut reclaim = Suggestion::on_cluster("space reclaim");
    if keep == 0 {
        compaction = compaction.words("--latest");
    } else {
        compaction = compaction.words("--keep").arg(keep);
        reclaim = reclaim.words("--keep").arg(keep);
    }

    let missing = Vec::from_iter(targets.failed.iter().map(|(name, _)| name.as_str())).join(", ");
    message!(
        "{REACH_MEMBERS}. To free space only on the members that are responding:
        1. drop the history: `{}`
        2. defragment, and ignore exit code 6: `{}`
        3. allow writes: `{}`
        4. once {missing} can be reached again, free space there too, or the alarm may be raised again: `{}`
        If writes are still refused a minute after step 3, repeat steps 2 and 3 once. If that does not help, delete keys{}, and start again at step 1.",
        compaction,
        Suggestion::on_cluster("defrag --cluster --keep-going"),
        Suggestion::on_cluster("alarm disarm --type nospace"),
        reclaim,
        if keep == 0 { "" } else { " or lower --keep" }
    )
}

/// The advice if a voter is still full. It is to delete keys only if dropping more history cannot
/// be enough.
pub(super) async fn for_full_voter(
    reclaim: &SpaceReclaimOutput,
    keep: i64,
    cx: &Context,
) -> Message {
    let key_bytes = reclaim.keys.as_ref().map(|keys| keys.total.bytes);
    let mut used_by_keys = reclaim.members.iter().filter_map(|it| it.quota.used(key_bytes?));
    let is_full_of_keys = used_by_keys.any(|used| used >= MAX_USED);
    if keep == 0 || is_full_of_keys || !may_have_history(cx).await {
        return message!(
            "delete keys and run the command again{}, or raise --quota-backend-bytes; `{}` shows the largest prefixes",
            if keep == 0 { "" } else { " without --keep" },
            Suggestion::on_cluster("space --keys")
        );
    }

    let size = key_bytes.map(|it| format!("the current keys take {}, and ", readable_size(it)));
    let size = size.unwrap_or_default();
    message!(
        "{size}--keep {keep} has kept old revisions: run the command again with a smaller number or without --keep, or raise --quota-backend-bytes"
    )
}

async fn may_have_history(cx: &Context) -> bool {
    let connection = cx.connection_after_prompt();
    let Ok(current) = revision_to_keep(&connection, 0).await else {
        return true;
    };
    has_history_before(current, &connection).await.unwrap_or(true)
}
