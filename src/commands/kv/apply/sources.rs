//! Reads the directories and files of `apply`.

use std::path::{Path, PathBuf};

use etcdtool_backups::Address;
use etcdtool_backups::snapshot::open::is_snapshot;
use etcdtool_client::base::files::SavedFile;
use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::{Error, Result};
use etcdtool_keys::apply::{Document, Source};
use etcdtool_keys::import::{Feed, Input, file_notice};
use etcdtool_keys::records::{Directory, FileWarning, Patterns};
use tokio_util::sync::CancellationToken;

use super::ApplyArgs;
use crate::commands::kv::shared::file_options::is_plain_directory;
use crate::commands::kv::shared::notices::{report_notices, report_repeated};
use crate::settings::context::Context;

/// Reads all sources, and the patterns if one of them is a directory.
pub(super) async fn read(
    args: &ApplyArgs,
    cx: &Context,
    stop: &CancellationToken,
) -> Result<(Vec<Source>, Option<Patterns>)> {
    let is_directory = |path: &Path| args.reading.reads_directories() || is_plain_directory(path);
    let directories: Vec<_> =
        args.sources.iter().map(PathBuf::as_path).filter(|it| is_directory(it)).collect();
    let format_flag = args.reading.given().filter(|_| !args.reading.reads_directories());
    if directories.len() == args.sources.len()
        && let Some(flag) = format_flag.or(args.reading.given_for_text())
    {
        return Err(Error::usage(format!("{flag} has no effect: all sources are directories")));
    }
    let patterns = if directories.is_empty() { None } else { Some(Patterns::read(directories)?) };

    let mut sources = Vec::new();
    for path in &args.sources {
        // A failed checkout or a failed template leaves this, while an overlay without keys has at
        // least a comment or a .gitkeep.
        let is_empty = match path.read_dir() {
            Ok(mut entries) => entries.next().is_none(),
            Err(_) => path.metadata().is_ok_and(|it| it.is_file() && it.len() == 0),
        };
        if is_empty {
            return Err(Error::failed(format!("{} is empty", path.display()))
                .hint("check how it was fetched or written; an overlay without keys needs a .gitkeep, or `{}` as its text"));
        }

        sources.push(if is_directory(path) {
            let directory = Directory::read_with(path, patterns.as_ref(), args.force)?;
            if let Some(warning) = &directory.warning {
                cx.reporter().warn_always(warning);
            }
            Source::Directory(directory)
        } else {
            Source::Document(read_document(path, args, cx, stop).await?)
        });
    }
    Ok((sources, patterns))
}

async fn read_document(
    path: &Path,
    args: &ApplyArgs,
    cx: &Context,
    stop: &CancellationToken,
) -> Result<Document> {
    let name = path.display().to_string();
    if path == Path::new("-") || path.metadata().is_ok_and(|it| !it.is_file() && !it.is_dir()) {
        let message =
            format!("{name} is not a file or directory: input from a pipe can be incomplete");
        return Err(Error::usage(message).hint("save it to a file, and apply that"));
    }
    if is_snapshot(&Address::new(path), &cx.storage()) {
        return Err(has_whole_keys(path, "a snapshot"));
    }

    let options = args.reading.read_options(path);
    let feed = Feed::open(Input::File(path.to_owned()), options, &name, stop).await?;
    let mut feed = feed.ok_or_else(|| Error::failed(format!("reading {name} was stopped")))?;
    if feed.header().is_some() {
        return Err(has_whole_keys(path, "an export"));
    }
    let document = Document::read(&mut feed, &name, stop).await?;
    // jq and yq print this for a wrong path. As an overlay, it would deploy the values of the base.
    let is_null = |file: SavedFile| file.lossy_text().trim() == "null";
    if document.is_empty() && SavedFile::open(path).is_ok_and(is_null) {
        return Err(Error::failed(format!("{name} contains only null"))
            .hint("check the program that wrote it; for a source without keys, write {}"));
    }

    // An empty list is the way to remove all items, so it is no reason for a warning.
    for warning in
        feed.warnings().iter().filter(|it| !matches!(it, FileWarning::EmptyContainers(_)))
    {
        report_notices([&file_notice(warning, &name, args.prune)], cx);
    }
    report_repeated(&name, &document.repeated, cx);
    Ok(document)
}

fn has_whole_keys(path: &Path, kind: &str) -> Error {
    let import =
        Suggestion::on_cluster("import --dry-run").operand(path.as_os_str().as_encoded_bytes());
    Error::usage(format!("{} is {kind}: its keys have their prefix already", path.display()))
        .hint(message!("`{}` shows what an import of it would write", import))
}
