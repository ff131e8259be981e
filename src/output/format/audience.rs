//! Whether a person or a script reads standard output.

use crate::settings::options::OutputChoice;

/// The reader of standard output. Commands get it from the printer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    /// A pipe, a file, the drop-in, or one of etcdctl's formats. Scripts depend on these bytes.
    Script,
    /// A terminal, `--force-tty`, or a table wherever it goes, with the format of `-o`. `wide`
    /// counts as `table`.
    Person(OutputChoice),
}

impl Audience {
    pub fn is_person(self) -> bool {
        self != Self::Script
    }

    /// Whether a person reads the output in one of these formats.
    pub fn is_person_with(self, formats: &[OutputChoice]) -> bool {
        matches!(self, Self::Person(format) if formats.contains(&format))
    }
}
