//! The "checked ..." line, which shows on a terminal what a successful check has covered.

use crate::output::Printer;
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::OutputChoice::{Auto, Plain};

/// Whether the output is plain text on a terminal, for a command whose default format is plain
/// text.
pub fn is_read_by_person(printer: &Printer) -> bool {
    printer.is_terminal() && matches!(printer.format(), Format::Ours(Auto | Plain))
}

/// Prints `checked SUBJECT` beside plain text on a terminal.
pub fn report(subject: &str, cx: &Context, printer: &Printer) {
    if is_read_by_person(printer) && cx.reporter().is_terminal() {
        cx.reporter().status(&format!("checked {subject}"));
    }
}
