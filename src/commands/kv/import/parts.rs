//! Checks of several files that are parts of one export.

use std::collections::{BTreeSet, HashSet};

use etcdtool_client::{Error, Result};
use etcdtool_keys::import::Inspected;
use etcdtool_keys::records::{FilePart, Header};

use super::ImportArgs;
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

/// Fails if parts of the export are missing. With `--partial`, only reports them, also with
/// `--quiet`, and returns whether there are any.
pub(super) fn check_missing(args: &ImportArgs, headers: &[Header], cx: &Context) -> Result<bool> {
    let Some((_, FilePart { of, .. })) = parts(headers).next() else {
        return Ok(false);
    };
    let present: HashSet<_> = parts(headers).map(|(_, part)| part.number).collect();
    let missing: Vec<_> = (1..=of)
        .filter(|number| !present.contains(number))
        .map(|number| number.to_string())
        .collect();
    if missing.is_empty() {
        return Ok(false);
    }

    let problem = format!("missing parts of the export: {} of {of}", missing.join(", "));
    if args.prune {
        return Err(Error::usage(problem).hint("--prune needs all parts of the export"));
    }
    if !args.partial {
        return Err(Error::failed(problem).hint(
            "nothing was sent; pass all of the export's files, or use --partial to import only these",
        ));
    }
    cx.reporter().problem(&problem);
    Ok(true)
}
