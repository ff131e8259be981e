//! Decides whether the source of `copy` and `rename` is one key or a prefix.

use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::printable;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};
use etcdtool_keys::PrefixRewrite;
use etcdtool_keys::copy_rename::CopyRequest;

use crate::settings::context::Context;

/// The keys that a command reads.
pub(super) struct Selection {
    pub(super) keys: u64,
    /// Whether the source is the name of a key.
    pub(super) is_key: bool,
}

/// Rejects names that are invalid regardless of which keys exist.
pub(crate) fn check_names(
    rewrite: &PrefixRewrite,
    is_exact: bool,
    is_one_cluster: bool,
) -> Result<()> {
    let from = rewrite.from();
    let to = rewrite.to();
    if is_exact && (from.is_empty() || to.is_empty()) {
        return Err(Error::usage("--exact: a key cannot be empty"));
    }
    if is_one_cluster && from == to {
        return Err(Error::usage(
            "the source and the destination are the same: use another name or another cluster",
        ));
    }
    if is_one_cluster && !is_exact && rewrite.overlaps() && (is_folder(from) || is_folder(to)) {
        return Err(overlapping_prefixes());
    }
    Ok(())
}

/// Counts the keys.
///
/// Names that overlap, such as `config` and `config.bak`, cannot be prefixes. The request becomes
/// exact if no other key could be meant.
pub(super) async fn count(request: &mut CopyRequest, cx: &Context) -> Result<Selection> {
    let rewrite = request.rewrite.clone();
    let from = rewrite.from();
    let to = rewrite.to();
    let name = printable(from);
    let mut keys = request.count(request.source_keys()).await?;
    if request.is_exact && keys == 0 {
        return Err(Error::new(Kind::NotFound, format!("no such key: '{name}'"))
            .with_reason(Reason::KeyNotFound));
    }

    let exists = async |key: &[u8]| Ok::<_, Error>(request.count(KeyRange::single(key)).await? > 0);
    let is_key = request.is_exact || (!is_folder(from) && keys > 0 && exists(from).await?);
    if !request.is_exact && request.is_one_cluster && rewrite.overlaps() {
        let has_copy = to.starts_with(from) && exists(to).await?;
        if !is_key || keys != 1 + u64::from(has_copy) {
            return Err(overlapping_prefixes());
        }
        request.is_exact = true;
        keys = 1;
    }

    if keys == 0 {
        cx.reporter().status("the source has no matching keys");
    }
    Ok(Selection { keys, is_key })
}

/// Whether the name is certainly meant as a prefix.
pub(super) fn is_folder(name: &[u8]) -> bool {
    name.is_empty() || name.ends_with(b"/")
}

/// The error for overlapping prefixes: copies would be copied again, or would overwrite keys that
/// are not copied yet.
fn overlapping_prefixes() -> Error {
    Error::usage("within one cluster, neither prefix may begin with the other").hint(
        "use --exact to select a single key; for all keys with the prefix, go through a temporary third prefix",
    )
}
