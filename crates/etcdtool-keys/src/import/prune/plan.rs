//! The rules of `import --prune`: its prefix, its refusals and its warnings.

use etcdtool_client::base::{Refusal, counted, printable};
use etcdtool_client::{Error, Result};

use super::{StaleKeys, mistakes};
use crate::KeyChange;
use crate::import::Inspected;
use crate::records::{Layout, RecordFormat, check_file_name};
use crate::write::pruning::{Reach, empties_target, outside_of_directories};
use crate::{Notice, PrefixRewrite};

#[derive(Debug)]
pub struct PrunePlan {
    /// The keys to delete.
    pub deletions: Vec<KeyChange>,
    pub notices: Vec<Notice>,
    /// Set if the files do not cover the keys to delete.
    pub refusal: Option<Refusal>,
}

/// The prefix that the imported keys have in the cluster.
pub fn pruned_prefix(prefix: &[u8], rewrite: &PrefixRewrite) -> Result<Vec<u8>> {
    // If the stripped prefix is longer than `prefix`, the imported keys share only the added
    // prefix.
    let rest = prefix.strip_prefix(rewrite.from()).unwrap_or_default();
    let pruned = [rewrite.to(), rest].concat();
    if Reach::of(prefix, &pruned) != Reach::Prefix {
        let error = Error::usage(
            "--prune needs a prefix: otherwise it would delete all other keys in the store",
        );
        return Err(error.hint(
            "set it with --prefix, or with --add-prefix if the keys in the file do not have it",
        ));
    }
    Ok(pruned)
}

/// Fails if the files have no key below the pruned prefix.
pub fn check_has_keys(prefix: &[u8], files: &[Inspected]) -> Result<()> {
    if empties_target(files.iter().map(|file| file.keys).sum(), None) {
        let prefix = printable(prefix);
        let message = format!(
            "there are no keys to import: --prune would delete everything under '{prefix}'"
        );
        return Err(Error::failed(message).hint("check the file and the prefix"));
    }
    Ok(())
}

/// Plans the deletions below `prefix`, with warnings. `selected` is the value of `--prefix`, and
/// `skips_leased` means that the user expects leased keys to stay.
pub fn plan(
    selected: &[u8],
    prefix: &[u8],
    rewrite: &PrefixRewrite,
    skips_leased: bool,
    files: &[Inspected],
    mut stale: StaleKeys,
) -> PrunePlan {
    let mut refusal = mistakes::refusal(selected, prefix, rewrite, files, &stale);
    if files.iter().any(|file| file.format == Some(RecordFormat::Files)) {
        // Keep the keys that no file can stand for, because a directory says nothing about them.
        let to_name = PrefixRewrite::new(rewrite.to(), rewrite.from());
        stale.keys.retain(|stale| check_file_name(&to_name.apply(stale.key())).is_ok());
        // A prefix without its slash stays refused, although no file can stand for `/a` in `app/a`.
        if stale.keys.is_empty() && prefix.ends_with(b"/") {
            refusal = None;
        }
        let directories = Vec::from_iter(files.iter().filter_map(|file| file.directory.as_deref()));
        let deleted = stale.names().map(|key| (key, to_name.apply(key)));
        refusal = refusal.or_else(|| outside_of_directories(&directories, Layout::Raw, deleted));
    }

    let mut notices = Vec::new();
    if stale.leased > 0 && !skips_leased {
        let keys = counted(stale.leased, "key", "keys");
        let message = format!("--prune keeps {keys} with a lease");
        notices.push(Notice::Warning(message));
    }
    let left_out = files.iter().map(|file| &file.invalid.left_out);
    for keys in left_out.filter(|keys| keys.count > 0) {
        let message = keys.left_out_warning("the file");
        // The pruning may delete a key only because the file left it out, so that is a risk.
        notices.push(if stale.keys.is_empty() {
            Notice::Warning(message)
        } else {
            Notice::Risk(message)
        });
    }
    if refusal.is_none() {
        notices.extend(mistakes::suspicion(prefix, files, &stale).map(Notice::Risk));
    }
    PrunePlan { deletions: stale.keys, notices, refusal }
}

/// Fails if there are more deletions than `--max-deletes` allows. Separate from `plan`, so that
/// `--dry-run` can list them first.
pub fn check_limit(deletions: usize, limit: Option<usize>) -> Result<()> {
    let Some(limit) = limit else {
        return Ok(());
    };
    if deletions <= limit {
        return Ok(());
    }
    let keys = counted(deletions, "key", "keys");
    let message =
        format!("nothing was written: --prune would delete {keys}, and --max-deletes is {limit}");
    Err(Error::blocked(message)
        .hint("--dry-run lists the keys; check the files and the prefix, or raise the limit"))
}
