//! A case: a command line, its environment and input, and the parts of the outcome that are
//! compared.

use std::ffi::OsString;
use std::os::unix::ffi::OsStringExt;

/// Longer input is not part of the name.
const LONG: usize = 60;

/// All formats, and an invalid one.
pub(super) const FORMATS: [&str; 7] =
    ["", "-w simple", "-w table", "-w fields", "-w json", "-w protobuf", "-w nope"];

#[derive(Clone, Debug)]
pub(super) struct Case {
    /// The command line with quotes.
    pub(super) line: &'static str,
    pub(super) env: Vec<(&'static str, &'static str)>,
    pub(super) unset: Vec<&'static str>,
    pub(super) stdin: Vec<u8>,
    /// Stdin stays open until the program ends.
    pub(super) keeps_stdin_open: bool,
    /// Kills the program once stdout has these bytes; without them it has to end by itself.
    pub(super) until: Option<Vec<u8>>,
    /// Durations in the output are ignored.
    pub(super) timed: bool,
    /// Only the exit code is compared, and whether stdout is empty.
    pub(super) help: bool,
    /// The drop-in has its own error message: only the presence of an error on stderr is compared.
    pub(super) own_message: bool,
    /// The output may still change by itself, for example after a member has started: it is
    /// compared several times.
    pub(super) settling: bool,
    /// The output has IDs of leases that were granted for this case only.
    pub(super) fresh: bool,
}

/// A case whose whole outcome is compared.
pub(super) fn line(line: &'static str) -> Case {
    Case {
        line,
        env: Vec::new(),
        unset: Vec::new(),
        stdin: Vec::new(),
        keeps_stdin_open: false,
        until: None,
        timed: false,
        help: false,
        own_message: false,
        settling: false,
        fresh: line.contains("{fresh}"),
    }
}

/// As `line`, for a formatted string.
pub(super) fn named(words: String) -> Case {
    // Each table is created once.
    line(Box::leak(words.into_boxed_str()))
}

pub(super) fn lines(lines: &[&'static str]) -> Vec<Case> {
    lines.iter().map(|text| line(text)).collect()
}

impl Case {
    pub(super) fn env(mut self, name: &'static str, value: &'static str) -> Self {
        self.env.push((name, value));
        self
    }

    /// Without the endpoints of the cluster in the environment.
    pub(super) fn without_endpoints(mut self) -> Self {
        self.unset.push("ETCDCTL_ENDPOINTS");
        self
    }

    /// Without a user in the environment.
    pub(super) fn anonymous(mut self) -> Self {
        self.unset.extend(["ETCDCTL_USER", "ETCDCTL_PASSWORD"]);
        self
    }

    pub(super) fn stdin(mut self, bytes: impl Into<Vec<u8>>) -> Self {
        self.stdin = bytes.into();
        self
    }

    /// Input without an end.
    pub(super) fn typed(mut self, bytes: impl Into<Vec<u8>>) -> Self {
        self.keeps_stdin_open = true;
        self.stdin(bytes)
    }

    pub(super) fn until(mut self, bytes: impl Into<Vec<u8>>) -> Self {
        self.until = Some(bytes.into());
        self
    }

    pub(super) fn timed(mut self) -> Self {
        self.timed = true;
        self
    }

    pub(super) fn help(mut self) -> Self {
        self.help = true;
        self
    }

    pub(super) fn own_message(mut self) -> Self {
        self.own_message = true;
        self
    }

    pub(super) fn settling(mut self) -> Self {
        self.settling = true;
        self
    }

    pub(super) fn fresh(mut self) -> Self {
        self.fresh = true;
        self
    }

    /// The command line with its variables and short input, as in `EXCEPTIONS`.
    pub(super) fn name(&self) -> String {
        let variables = self.env.iter().map(|(name, value)| format!("{name}={value} "));
        let mut name = format!("{}{}", variables.collect::<String>(), self.line);
        if (1..LONG).contains(&self.stdin.len()) {
            name += &format!(" <<< {}", self.stdin.escape_ascii());
        }
        name
    }

    /// The arguments: separated by spaces, single quotes around spaces, `\xff` for a byte.
    pub(super) fn words(&self, fill: impl Fn(&str) -> String) -> Vec<OsString> {
        let mut words = Vec::new();
        let (mut word, mut open, mut quoted) = (Vec::new(), false, false);
        let line = fill(self.line).into_bytes();
        let mut bytes = line.iter().copied();
        while let Some(byte) = bytes.next() {
            match byte {
                b'\'' => (open, quoted) = (true, !quoted),
                b' ' if !quoted => {
                    if std::mem::take(&mut open) {
                        words.push(OsString::from_vec(std::mem::take(&mut word)));
                    }
                }
                b'\\' => {
                    open = true;
                    assert_eq!(bytes.next(), Some(b'x'), "only \\x is known: {}", self.line);
                    let digits = [bytes.next().unwrap(), bytes.next().unwrap()];
                    let digits = std::str::from_utf8(&digits).unwrap();
                    word.push(u8::from_str_radix(digits, 16).unwrap());
                }
                byte => {
                    open = true;
                    word.push(byte);
                }
            }
        }
        if open {
            words.push(OsString::from_vec(word));
        }
        words
    }
}
