//! The colours of outputs and errors.

use std::sync::LazyLock;

use colored::Colorize;
use colored::control::SHOULD_COLORIZE;

/// The meaning of a text, which decides its colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Plain,
    Good,
    Bad,
    /// The name of a field in a document.
    Name,
    /// A string in a document.
    Quoted,
    /// The names of columns, and the labels within an error.
    Heading,
    /// The first label of an error.
    Error,
    /// A remark beside the output.
    Dim,
}

/// The escape sequences before and after a text.
type Escapes = (String, String);

/// The escape sequences of the tones that have a style.
///
/// `colored` has one global switch, but each stream decides on colours for itself. So the switch is
/// on only while this list is built, and is then restored for any program that embeds this library.
static ESCAPES: LazyLock<[(Tone, Escapes); 7]> = LazyLock::new(|| {
    const TEXT: &str = "text";
    let styles = [
        (Tone::Good, TEXT.green()),
        (Tone::Bad, TEXT.red()),
        (Tone::Name, TEXT.blue().bold()),
        (Tone::Quoted, TEXT.green()),
        (Tone::Heading, TEXT.bold()),
        (Tone::Error, TEXT.red().bold()),
        (Tone::Dim, TEXT.dimmed()),
    ];
    let was_on = SHOULD_COLORIZE.should_colorize();
    SHOULD_COLORIZE.set_override(true);
    let escapes = styles.map(|(tone, styled)| {
        let painted = styled.to_string();
        let (start, end) = painted.split_once(TEXT).unwrap_or_default();
        (tone, (start.to_owned(), end.to_owned()))
    });
    SHOULD_COLORIZE.set_override(was_on);
    escapes
});

impl Tone {
    /// The escape sequences that start and end this tone's colour.
    pub(super) fn escapes(self) -> (&'static str, &'static str) {
        let found = ESCAPES.iter().find(|(tone, _)| *tone == self);
        found.map_or(("", ""), |(_, (start, end))| (start, end))
    }

    /// The text in its colour. The caller decides whether its stream has colours.
    pub(super) fn paint(self, text: &str) -> String {
        let (start, end) = self.escapes();
        format!("{start}{text}{end}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The output of a test is no terminal, so that `colored` itself would add no colours.
    #[test]
    fn colours_do_not_depend_on_the_global_switch() {
        for (tone, painted) in [
            (Tone::Plain, "a"),
            (Tone::Good, "\x1b[32ma\x1b[0m"),
            (Tone::Bad, "\x1b[31ma\x1b[0m"),
            (Tone::Name, "\x1b[1;34ma\x1b[0m"),
            (Tone::Quoted, "\x1b[32ma\x1b[0m"),
            (Tone::Heading, "\x1b[1ma\x1b[0m"),
            (Tone::Error, "\x1b[1;31ma\x1b[0m"),
            (Tone::Dim, "\x1b[2ma\x1b[0m"),
        ] {
            assert_eq!(tone.paint("a"), painted);
        }
        let of_environment = colored::control::ShouldColorize::from_env();
        assert_eq!(SHOULD_COLORIZE.should_colorize(), of_environment.should_colorize());
    }
}
