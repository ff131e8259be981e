//! `--detail` of `member list`, `user list` and `role list`.

use crate::output::{Output, Printer};
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::OutputChoice;

/// Whether `--detail` was given and the format can show details. Warns if it cannot.
pub fn is_requested<O: Output>(is_given: bool, cx: &Context, printer: &Printer) -> bool {
    is_given && takes_effect(!printer.is_plain::<O>(), cx)
}

/// Like [`is_requested`], for a list of names, whose lines in jsonl are strings without fields.
pub fn is_requested_for_names<O: Output>(is_given: bool, cx: &Context, printer: &Printer) -> bool {
    is_requested::<O>(is_given, cx, printer)
        && takes_effect(printer.format() != Format::Ours(OutputChoice::Jsonl), cx)
}

fn takes_effect(has_details: bool, cx: &Context) -> bool {
    if !has_details {
        cx.reporter().warn("--detail has no effect on this output format: use -o json or -o table");
    }
    has_details
}
