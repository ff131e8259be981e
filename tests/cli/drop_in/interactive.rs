//! Interactive commands: both programs run on a pseudo-terminal, and their screens are compared.

use super::case::{Case, line};
use super::compare::Target;
use super::normalize;
use crate::support::{ANNOUNCEMENT, Terminal, both};

/// Ctrl-C.
pub(super) const INTERRUPT: char = 'c';
/// Ctrl-D on an empty line: the end of the input.
pub(super) const END_OF_INPUT: char = 'd';

/// A command line and its inputs.
pub(super) struct Dialogue {
    case: Case,
    steps: Vec<(&'static str, Input)>,
}

/// The end of each prompt for a password.
const PASSWORD: &str = ": ";

#[derive(Clone, Copy)]
enum Input {
    Type(&'static str),
    Press(char),
}

/// Everything on the terminal, and the exit code.
#[derive(PartialEq, Eq)]
struct Screen {
    screen: String,
    code: i32,
}

/// An interactive command line.
pub(super) fn typed(text: &'static str) -> Dialogue {
    dialogue(line(text))
}

/// An interactive case.
pub(super) fn dialogue(case: Case) -> Dialogue {
    let steps = Vec::new();
    Dialogue { case, steps }
}

impl Dialogue {
    /// Waits for the text, then types the line.
    pub(super) fn on(mut self, shown: &'static str, line: &'static str) -> Self {
        self.steps.push((shown, Input::Type(line)));
        self
    }

    /// Waits for the text, then presses Ctrl and the key.
    pub(super) fn press(mut self, shown: &'static str, key: char) -> Self {
        self.steps.push((shown, Input::Press(key)));
        self
    }

    pub(super) fn case(&self) -> &Case {
        &self.case
    }

    /// The difference between etcdctl on the one cluster and the drop-in on the other.
    pub(super) fn difference(&self, theirs: &Target<'_>, ours: &Target<'_>) -> Option<String> {
        let (etcdctl, tool) = both(|| self.play(theirs, false), || self.play(ours, true));
        (etcdctl != tool).then(|| {
            format!(
                "{} (typed)\n  etcdctl code {}: {:?}\n  ours    code {}: {:?}\n",
                self.case.name(),
                etcdctl.code,
                etcdctl.screen,
                tool.code,
                tool.screen
            )
        })
    }

    /// Whether every input answers a prompt for a password.
    fn has_only_passwords(&self) -> bool {
        let mut shown = self.steps.iter().map(|(shown, _)| shown);
        shown.all(|shown| shown.ends_with(PASSWORD))
    }

    fn play(&self, target: &Target<'_>, is_ours: bool) -> Screen {
        let program = if is_ours { "ours" } else { "etcdctl" };
        // Shown only when the test fails.
        println!("{program}: {}", self.case.name());
        let mut program = target.program(&self.case, is_ours);
        if self.has_only_passwords() {
            program = program.with_echo();
        }
        let mut terminal = Terminal::start(program.announced());
        // Input before that could be lost or echoed.
        terminal.wait_for(ANNOUNCEMENT);
        let mut screen = String::new();
        for (shown, input) in &self.steps {
            if !shown.is_empty() {
                screen += &terminal.wait_for(shown);
                screen += shown;
            }
            if self.has_only_passwords() {
                terminal.wait_for_hidden_input();
            }
            match input {
                Input::Type(line) => terminal.type_line(line),
                Input::Press(key) => terminal.press_control(*key),
            }
        }
        let (rest, code) = terminal.end();
        screen += &rest;
        let screen = normalize::messages(&screen.replace("\r\n", "\n"));
        let screen = normalize::without_ids(screen.as_bytes(), target);
        Screen { screen: String::from_utf8_lossy(&screen).into_owned(), code }
    }
}

/// Password prompts, `txn` and `watch -i`.
pub(super) fn cases() -> Vec<Dialogue> {
    vec![
        typed("get a --user=root").on("Password: ", "secret"),
        typed("get b --user=root").press("Password: ", INTERRUPT),
        typed("put typed").on("", "a line").press("", END_OF_INPUT),
        typed("txn").on("", "ver(\"a\") > \"0\"").on("", "").on("", "get a").on("", "").on("", ""),
        typed("txn -i")
            .on("compares:\r\n", "ver(\"a\") > \"0\"")
            .on("", "")
            .on("get, put, del):\r\n", "put typed again")
            .on("", "get a")
            .on("", "")
            .on("get, put, del):\r\n", ""),
        typed("txn -i").press("compares:\r\n", INTERRUPT),
        typed("txn -i").press("compares:\r\n", END_OF_INPUT),
        typed("watch w/1 --rev=25").press("eins\r\n", INTERRUPT),
        typed("watch -i").on("", "watch w/1 --rev=25").press("eins\r\n", INTERRUPT),
        typed("watch -i")
            .on("", "")
            .on("progress supported)\r\n", "look w/1")
            .on("only support watch)\r\n", "watch a b --prefix")
            .press("mutually exclusive)\r\n", END_OF_INPUT),
        typed("watch -i").on("", "watch w/1 --nope"),
        typed("watch -i").on("", "watch w/3 --rev=25 -- sh -c 'cat; exit 3'"),
    ]
}
