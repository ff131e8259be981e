//! Checks of several files that are parts of one export.

use std::collections::{BTreeSet, HashSet};

use etcdtool_client::{Error, Result};
use etcdtool_keys::import::Inspected;
use etcdtool_keys::records::{FilePart, Header};

use crate::settings::context::Context;

/// The headers of the files that have one.
pub(super) fn headers(inspected: &[Inspected]) -> Vec<Header> {
    inspected.iter().filter_map(|file| file.header.clone()).collect()
}

fn parts(headers: &[Header]) -> impl Iterator<Item = (&Header, FilePart)> {
    headers.iter().filter_map(|header| Some((header, header.part?)))
}

/// Fails if the files belong to different exports, or a part is given twice. A shell pattern can
/// easily include files of an earlier export, whose keys are older.
pub(super) fn check(headers: &[Header]) -> Result<()> {
    let exports: BTreeSet<_> = parts(headers)
        .map(|(header, part)| (header.cluster_id, header.revision, part.of))
        .collect();
    if exports.len() > 1 {
        return Err(Error::usage("these files are parts of different exports")
            .hint("import the files of each export separately"));
    }
    let mut numbers = HashSet::new();
    for (_, FilePart { number, .. }) in parts(headers) {
        if !numbers.insert(number) {
            return Err(Error::usage(format!("part {number} of the export is given twice")));
        }
    }
    Ok(())
}

/// Warns if parts of the export are missing, also with `--quiet`. Returns whether they are.
pub(super) fn warn_missing(headers: &[Header], cx: &Context) -> bool {
    let Some((_, FilePart { of, .. })) = parts(headers).next() else {
        return false;
    };
    let present: HashSet<_> = parts(headers).map(|(_, part)| part.number).collect();
    let missing: Vec<_> = (1..=of)
        .filter(|number| !present.contains(number))
        .map(|number| number.to_string())
        .collect();
    if !missing.is_empty() {
        let missing = missing.join(", ");
        cx.reporter().problem(&format!("missing parts of the export: {missing} of {of}"));
    }
    !missing.is_empty()
}
