//! The one check of a deletion's extent, for `del` and for the requests of `txn`.

use etcdtool_client::kv::DeleteRequest;

/// What the user has said about a deletion, besides its keys.
#[derive(Clone, Copy)]
pub(crate) struct Intent {
    /// Whether the range's end is only a second argument, which may be meant as another key.
    pub(crate) has_bare_end: bool,
    pub(crate) allows_all: bool,
}

/// Why a deletion probably removes more than was meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Danger {
    RangeWithoutFlag,
    WholeStore,
}

pub(crate) fn find_danger(request: &DeleteRequest, intent: Intent) -> Option<Danger> {
    if intent.has_bare_end {
        Some(Danger::RangeWithoutFlag)
    } else if request.range.is_whole_keyspace() && !intent.allows_all {
        Some(Danger::WholeStore)
    } else {
        None
    }
}
