//! `export --format files`: writes a directory with a file for each key.

use std::path::Path;

use etcdtool_client::{Error, Result};
use etcdtool_keys::{DraftDirectory, FilesExport, export_files, is_compressed};

use super::output::ExportOutput;
use super::{ExportArgs, Work};
use crate::settings::context::Context;

/// Rejects arguments that do not fit a directory.
pub(super) fn check(args: &ExportArgs) -> Result<()> {
    let Some(directory) = args.file() else {
        return Err(Error::usage("--format files writes a directory, not standard output")
            .hint("specify a new or empty directory"));
    };
    if directory.is_empty() {
        return Err(Error::usage("the directory name is empty"));
    }
    if is_compressed(directory) {
        let message = format!("--format files cannot compress: {}", directory.display());
        return Err(Error::usage(message).hint("specify a directory without the .zst extension"));
    }
    if args.jobs > 1 {
        return Err(Error::usage("--format files writes one directory: remove --jobs"));
    }
    Ok(())
}

/// Writes the files, which appear once all of them are complete.
pub(super) async fn write(
    work: Work,
    options: &FilesExport,
    directory: &Path,
    cx: &Context,
) -> Result<ExportOutput> {
    let mut draft = DraftDirectory::new(directory)?;
    let progress = work.progress(cx).await?;
    let (mut scan, header) = work.start(cx).await?;
    let exported = export_files(&mut scan, options, &mut draft, &progress).await?;
    drop(progress);
    draft.finish()?;
    Ok(ExportOutput::new(directory.to_owned(), &header, exported))
}
