//! The formats of standard output, and of errors on stderr.

mod audience;
mod bordered;
mod cell;
mod drawing;
mod failed_write;
mod json;
mod layout;
mod list;
mod output;
mod plain;
mod printer;
mod reader;
mod report;
mod sink;
mod stream;
mod table;
mod terminal;
mod tone;
mod yaml;

pub use audience::Audience;
pub use cell::Cell;
pub use failed_write::Work;
pub use json::Lines;
pub use list::{List, ListPart, ShowList};
pub use output::{Auto, Output, View};
pub use plain::Text;
pub use printer::Printer;
pub use reader::reader_gone;
pub use report::{Style, report, requested_color, wants_structure};
pub(crate) use sink::Sink;
pub use stream::Show;
pub use table::Table;
pub(crate) use table::table;
pub use tone::Tone;
