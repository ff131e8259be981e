//! The "checked ..." line, which shows on a terminal what a successful check has covered.

use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::OutputChoice::{Auto, Plain};

/// Prints `checked SUBJECT` beside plain text on a terminal.
pub fn report(subject: &str, cx: &Context, printer: &Printer) {
    if printer.audience().is_person_with(&[Auto, Plain]) && cx.reporter().is_terminal() {
        cx.reporter().status(&format!("checked {subject}"));
    }
}
