//! The format of an export.

use std::path::Path;

use clap::ValueEnum;
use etcdtool_client::{Error, Result};
use etcdtool_keys::records::{TreeSyntax, is_yaml_name};

use crate::output::Printer;
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::OutputChoice;

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(super) enum ExportFormat {
    /// A JSON object per line, with leases, revisions and a checksum
    Jsonl,
    /// A tree of the keys and their values
    Yaml,
    /// The same tree in JSON, which cannot hold binary data
    Json,
    /// A directory with a file for each key
    Files,
}

impl ExportFormat {
    pub(super) fn tree(self) -> Option<TreeSyntax> {
        match self {
            Self::Jsonl | Self::Files => None,
            Self::Yaml => Some(TreeSyntax::Yaml),
            Self::Json => Some(TreeSyntax::Json),
        }
    }
}

/// Chooses the export format. For standard output, `-o` can select it too; with a file, `-o` only
/// formats the report.
pub(super) fn choose(
    flag: Option<ExportFormat>,
    file: Option<&Path>,
    printer: &mut Printer,
) -> Result<ExportFormat> {
    if let Some(file) = file {
        let by_name = is_yaml_name(file).then_some(ExportFormat::Yaml);
        return Ok(flag.or(by_name).unwrap_or(ExportFormat::Jsonl));
    }
    let requested = match printer.requested_format() {
        Format::Ours(OutputChoice::Auto | OutputChoice::Plain) => {
            return Ok(flag.unwrap_or(ExportFormat::Jsonl));
        }
        Format::Ours(OutputChoice::Jsonl) => Some(ExportFormat::Jsonl),
        Format::Ours(OutputChoice::Yaml) => Some(ExportFormat::Yaml),
        Format::Ours(OutputChoice::Json) => Some(ExportFormat::Json),
        _ => None,
    };
    match requested {
        Some(format) if flag.is_none() || flag == Some(format) => Ok(format),
        _ => Err(Error::usage(
            "an export to standard output supports only the formats of --format: remove -o and -w",
        )),
    }
}

/// Notes on a terminal that a `.json` file gets JSON lines by default. A person may expect a tree,
/// but scripts rely on this default.
pub(super) fn mention_tree(flag: Option<ExportFormat>, file: &Path, cx: &Context) {
    let is_json = file.extension().is_some_and(|it| it == "json");
    if is_json && flag.is_none() && cx.reporter().is_terminal() {
        cx.reporter()
            .status("note: the file is written as JSON lines; use --format json for a tree");
    }
}
