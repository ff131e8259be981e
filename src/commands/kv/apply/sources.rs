//! Reads the directories and files of `apply`.

use std::path::{Path, PathBuf};

use etcdtool_backups::Address;
use etcdtool_backups::snapshot::open::is_snapshot;
use etcdtool_client::base::{Refusal, Suggestion, message};
use etcdtool_client::{Error, Result};
use etcdtool_keys::apply::{Inputs, Scope, Source};
use etcdtool_keys::import::file_notice;
use etcdtool_keys::records::{Directory, Layout, Patterns};

use super::{ApplyArgs, single_keys};
use crate::commands::kv::shared::file_options::is_plain_directory;
use crate::commands::kv::shared::notices::{report_notices, report_repeated};
use crate::settings::context::Context;

/// Reads all sources, their patterns and the single keys.
pub(super) fn read(args: &ApplyArgs, scope: &Scope, cx: &Context) -> Result<Inputs> {
    let is_directory = |path: &Path| args.reading.reads_directories() || is_plain_directory(path);
    let (directories, files): (Vec<_>, Vec<_>) =
        args.sources.iter().map(PathBuf::as_path).partition(|path| is_directory(path));
    check_flags(args, !directories.is_empty(), files.first().copied())?;
    let settings = single_keys::read(args, scope, cx)?;
    let patterns = if directories.is_empty() { None } else { Some(Patterns::read(directories)?) };

    let layout = args.documents.unwrap_or_default();
    let refuse = |refusal: Refusal| refusal.unless_forced(args.force, cx.reporter());
    let mut sources = Vec::new();
    for path in &args.sources {
        let options = args.reading.read_options(path);
        let source = if is_directory(path) {
            let directory = Directory::read_with(path, patterns.as_ref(), args.force)?;
            if let Some(warning) = &directory.warning {
                cx.reporter().warn_always(warning);
            }
            let source = Source::of_directory(directory, path, layout, scope, &options, refuse)?;
            check_not_empty(path)?;
            source
        } else {
            check_file(path, cx)?;
            Source::of_file(path, options, refuse)?
        };

        for document in &source.documents {
            if document.is_export {
                return Err(has_whole_keys(Path::new(&document.name), "an export"));
            }
            for warning in &document.warnings {
                report_notices([&file_notice(warning, &document.name, args.prune)], cx);
            }
            report_repeated(&document.name, &document.repeated, cx);
        }
        sources.push(source);
    }
    Ok(Inputs {
        sources,
        layout,
        is_layout_chosen: args.documents.is_some(),
        empty_maps: args.empty_maps,
        patterns,
        settings,
        keeps_newline: args.keep_newline,
        prunes: args.prune,
    })
}

/// Rejects a flag that does not fit the sources. `file` is the first source that is not a
/// directory.
fn check_flags(args: &ApplyArgs, has_directory: bool, file: Option<&Path>) -> Result<()> {
    let layout = args.documents.unwrap_or_default();
    if args.documents.is_some() && !has_directory {
        return Err(Error::usage("--documents has no effect: none of the sources is a directory")
            .hint(
                "check the paths; a file that you pass as a source is always read as a document",
            ));
    }
    if layout.gives_json()
        && let Some(flag) = args.single_keys.given_flag()
    {
        return Err(Error::usage(format!(
            "{flag} cannot be combined with --documents json or merge"
        ))
        .hint("put the change into a document in a later directory"));
    }
    if let Some(file) = file {
        if layout.gives_json() {
            let file = file.display();
            let message =
                format!("--documents json and merge need directories, but {file} is not one");
            return Err(
                Error::usage(message).hint("each document's key is its path within the directory")
            );
        }
        return Ok(());
    }

    let used: &[&str] = match layout {
        Layout::Raw => &[],
        Layout::Expand => &["--encoding", "--lists"],
        Layout::Json | Layout::Merge => &["--encoding"],
    };
    let format = args.reading.format.filter(|_| !args.reading.reads_directories());
    let unused = args.reading.text_flags().find(|flag| !used.contains(flag));
    match format.map(|_| "--format").or(unused) {
        Some(flag) => {
            Err(Error::usage(format!("{flag} has no effect: all sources are directories")))
        }
        None => Ok(()),
    }
}

/// A failed checkout leaves an empty directory, while an overlay without keys has a .gitkeep.
fn check_not_empty(directory: &Path) -> Result<()> {
    if directory.read_dir().is_ok_and(|mut entries| entries.next().is_none()) {
        return Err(Error::failed(format!("{} is empty", directory.display()))
            .hint("check how it was fetched; an overlay without keys needs a .gitkeep"));
    }
    Ok(())
}

/// Rejects a pipe and a snapshot.
fn check_file(path: &Path, cx: &Context) -> Result<()> {
    if path == Path::new("-") || path.metadata().is_ok_and(|it| !it.is_file() && !it.is_dir()) {
        let name = path.display();
        let message =
            format!("{name} is not a file or directory: input from a pipe can be incomplete");
        return Err(Error::usage(message).hint("save it to a file, and apply that"));
    }
    if is_snapshot(&Address::new(path), &cx.storage()) {
        return Err(has_whole_keys(path, "a snapshot"));
    }
    Ok(())
}

fn has_whole_keys(path: &Path, kind: &str) -> Error {
    let import =
        Suggestion::on_cluster("import --dry-run").operand(path.as_os_str().as_encoded_bytes());
    Error::usage(format!("{} is {kind}: its keys already include their prefix", path.display()))
        .hint(message!("`{}` shows what importing it would write", import))
}
