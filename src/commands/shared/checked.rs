//! The line that shows a person what a good verdict is based on.

use crate::output::Printer;
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::OutputChoice::{Auto, Plain};

/// Whether a person reads the plain text of a command whose default that is.
pub fn is_read_by_person(printer: &Printer) -> bool {
    printer.is_terminal() && matches!(printer.format(), Format::Ours(Auto | Plain))
}

/// Prints `checked SUBJECT` beside plain text on a terminal.
pub fn report(subject: &str, cx: &Context, printer: &Printer) {
    if is_read_by_person(printer) && cx.reporter().is_terminal() {
        cx.reporter().status(&format!("checked {subject}"));
    }
}
