//! `export --jobs`: writes several files at once.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use etcdtool_client::base::files::Draft;
use etcdtool_client::base::{Progress, Unit};
use etcdtool_client::{Error, Result};
use etcdtool_keys::past::State;
use etcdtool_keys::records::FilePart;
use futures_util::future::try_join_all;

use super::output::{ExportJobsOutput, ExportOutput};
use super::{ExportArgs, Work};
use crate::commands::shared::overwrite::OverwriteOptions;
use crate::output::Printer;
use crate::settings::context::Context;

pub(super) async fn run(
    args: &ExportArgs,
    state: &State,
    cx: &Context,
    printer: &mut Printer,
) -> Result<()> {
    let file = args
        .file()
        .ok_or_else(|| Error::usage("--jobs needs FILE: the parts are named after it"))?;
    printer.check::<ExportJobsOutput>()?;
    // Create and drop a draft, to fail before reading anything if the files cannot be written.
    drop(Draft::beside(file)?);

    let source = &state.keys;
    let mut request = args.request(state);
    let dividing = cx.reporter().live();
    dividing.say("counting the keys of each part");
    let (ranges, counted) =
        etcdtool_keys::split(source, &request, args.jobs, cx.command_timeout()).await?;
    drop(dividing);
    request.revision = counted.revision;

    let progress = cx.reporter().progress("exporting", Some(counted.keys), Unit::Items);
    let of = u64::try_from(ranges.len()).unwrap_or(u64::MAX);
    let mut jobs = Vec::new();
    for (number, range) in (1..).zip(ranges) {
        let part = FilePart { number, of };
        let mut request = request.clone();
        request.range = range;
        let work = Work {
            // Give each part its own connection, because on a shared one the parts would wait for
            // each other.
            source: source.with_connection(cx.endless_connection()),
            request,
            filter: args.filter(),
            part: Some(part),
            tree: None,
        };
        jobs.push(fill(named(file, part), work, args.overwrite, cx, &progress));
    }
    let parts = try_join_all(jobs).await?;
    drop(progress);

    // Finish the drafts only now, so that no file appears before all are complete.
    let mut files = Vec::new();
    for (file, draft) in parts {
        draft.finish()?;
        files.push(file);
    }
    printer.print(&ExportJobsOutput::from(files))
}

/// Exports one part into a draft. The file appears only when the caller runs [`Draft::finish`].
async fn fill(
    file: PathBuf,
    work: Work,
    overwrite: OverwriteOptions,
    cx: &Context,
    progress: &Progress,
) -> Result<(ExportOutput, Draft)> {
    let draft = overwrite.protect(Draft::beside(&file)?);
    let write = draft.writer()?;
    let (mut scan, header) = work.start(cx).await?;
    let is_compressed = etcdtool_keys::is_compressed(&file);
    let exported =
        etcdtool_keys::export_in_thread(&mut scan, &header, is_compressed, progress, write).await?;
    Ok((ExportOutput::new(file, &header, exported), draft))
}

/// The names of the files that N jobs write, if there are enough keys.
pub(super) fn names(file: &Path, jobs: u64) -> Vec<PathBuf> {
    match jobs {
        1 => vec![file.to_owned()],
        of => (1..=of).map(|number| named(file, FilePart { number, of })).collect(),
    }
}

/// The name of a part: `keys.jsonl.zst` becomes `keys.1-of-4.jsonl.zst`.
fn named(file: &Path, FilePart { number, of }: FilePart) -> PathBuf {
    let name = file.file_name().unwrap_or_default();
    let mut stem = Path::new(name);
    let mut extensions = Vec::new();
    for known in ["zst", "jsonl"] {
        if let Some(extension) = stem.extension().filter(|it| it.eq_ignore_ascii_case(known)) {
            extensions.push(extension);
            stem = Path::new(stem.file_stem().unwrap_or_default());
        }
    }
    let width = of.to_string().len();
    let mut name = OsString::from(stem);
    name.push(format!(".{number:0width$}-of-{of}"));
    for extension in extensions.into_iter().rev() {
        name.push(".");
        name.push(extension);
    }
    file.with_file_name(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_keep_their_extensions() {
        let named = |file: &str, number, of| {
            let named = named(Path::new(file), FilePart { number, of });
            named.to_string_lossy().into_owned()
        };
        assert_eq!(named("a/b.c.jsonl.zst", 1, 4), "a/b.c.1-of-4.jsonl.zst");
        assert_eq!(named("keys.jsonl", 3, 12), "keys.03-of-12.jsonl");
        assert_eq!(named("keys.zst", 1, 2), "keys.1-of-2.zst");
        assert_eq!(named("my.backup", 1, 2), "my.backup.1-of-2");
        assert_eq!(named(".jsonl", 1, 2), ".jsonl.1-of-2");
    }
}
