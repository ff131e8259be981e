//! Prompts on the terminal, and secrets from files and pipes.

use std::fs::File;
use std::io::{self, BufRead, BufReader, Read};
use std::path::Path;

use secrecy::SecretString;

use crate::base::error::{Error, Kind, Result, Stage};
use crate::base::files::shown_password_file;
use crate::base::{files, shell_word};

/// What Ctrl-C sends while the terminal is in the mode of [`Hidden`].
const INTERRUPT: u8 = 3;
/// Maximum length of a password or token line, in bytes. A longer line means that the wrong file
/// was given.
const MAX_SECRET: u64 = 64 << 10;

/// Reads a secret from the terminal, even if standard input is redirected. Calls `ask` to print the
/// prompt once the terminal is open.
#[cfg(unix)]
pub fn from_terminal(ask: impl FnOnce()) -> Result<SecretString> {
    let terminal = std::fs::File::options().read(true).open("/dev/tty");
    let terminal = terminal.map_err(|error| no_terminal(&error))?;
    let hidden = Hidden::new(&terminal).map_err(|error| no_terminal(&error))?;
    ask();
    let line = read_line(&mut &terminal);
    drop(hidden);
    line
}

#[cfg(not(unix))]
pub fn from_terminal(ask: impl FnOnce()) -> Result<SecretString> {
    ask();
    let line = rpassword::read_password().map_err(|error| no_terminal(&error))?;
    Ok(line.into())
}

/// Reads a visible line from the terminal, even if standard input is redirected.
pub fn line_from_terminal(ask: impl FnOnce()) -> Result<String> {
    const TERMINAL: &str = if cfg!(unix) { "/dev/tty" } else { "CONIN$" };
    let terminal = File::options().read(true).open(TERMINAL);
    let terminal = terminal.map_err(|error| {
        Error::usage("there is no terminal for the prompt").local_cause(error.to_string())
    })?;
    ask();
    let mut line = String::new();
    let read = BufReader::new(files::Limited::new(terminal, files::SMALL)).read_line(&mut line);
    read.map_err(unreadable)?;
    Ok(line)
}

/// Reads a secret line from standard input, hidden if that is a terminal.
pub fn from_stdin(stdin: &mut dyn Read, is_terminal: bool) -> Result<SecretString> {
    #[cfg(unix)]
    let _hidden = is_terminal.then(|| Hidden::new(rustix::stdio::stdin()));
    #[cfg(not(unix))]
    let _ = is_terminal;
    read_line(stdin)
}

/// Reads the first line of a file or a pipe, in UTF-8 or UTF-16. In UTF-8, the rest stays for the
/// next reader.
pub fn first_line(input: &mut dyn Read) -> Result<SecretString> {
    let mut limited = files::TextStream::open(input).map_err(unreadable)?.take(MAX_SECRET + 1);
    let mut line = Vec::new();
    // Read one byte at a time, because a larger buffer would consume input meant for the next
    // reader.
    BufReader::with_capacity(1, &mut limited).read_until(b'\n', &mut line).map_err(unreadable)?;
    if limited.limit() == 0 {
        return Err(too_long());
    }
    // Nobody could type such a password, so a user who is added with it could never log in.
    if line.contains(&0) {
        return Err(Error::usage(
            "the secret contains a NUL byte: it may be UTF-16 without a byte-order mark",
        )
        .hint("save it as UTF-8"));
    }
    if line.ends_with(b"\n") {
        line.pop();
    }
    if line.ends_with(b"\r") {
        line.pop();
    }
    text(line)
}

pub fn first_line_of(path: &Path) -> Result<SecretString> {
    let unreadable = || Error::usage(format!("cannot read {}", shown_password_file(path)));
    let file = File::open(path)
        .map_err(|error| unreadable().cause(Stage::Settings, None, error.to_string()))?;
    if file.metadata().is_ok_and(|it| it.len() > files::SMALL) {
        let reason = format!("it is larger than {} MiB", files::SMALL >> 20);
        return Err(unreadable().cause(Stage::Settings, None, reason));
    }
    // Name the file in read errors too, because a folder can be opened but not read.
    first_line(&mut &file).map_err(|error| {
        let explained = unreadable().because(&error);
        match error.hint_message() {
            Some(hint) => explained.hint(hint),
            None => explained,
        }
    })
}

/// The warning for a file with a secret that every user of this machine can read.
pub fn exposure(path: &Path) -> Option<String> {
    is_public(path).then(|| {
        let path = path.display().to_string();
        let word = shell_word(&path);
        format!("every user on this machine can read the secret in {word}: run `chmod 600 {word}`")
    })
}

/// Whether the permissions of the file and of all folders above it let every user read it.
#[cfg(unix)]
fn is_public(path: &Path) -> bool {
    use std::os::unix::fs::PermissionsExt;
    let allows = |path: &Path, right: u32| {
        std::fs::metadata(path).is_ok_and(|it| it.permissions().mode() & right != 0)
    };
    path.is_file()
        && allows(path, 0o004)
        && path
            .canonicalize()
            .is_ok_and(|path| path.ancestors().skip(1).all(|it| allows(it, 0o001)))
}

#[cfg(not(unix))]
fn is_public(_: &Path) -> bool {
    false
}

/// Reads a word as Go's `Scanf` does: blanks before it are skipped, the character after it is
/// consumed.
pub fn word(input: &mut dyn Read) -> Result<SecretString> {
    let mut word = Vec::new();
    let mut byte = [0];
    while input.read(&mut byte).map_err(unreadable)? > 0 {
        let [byte] = byte;
        match byte {
            b'\n' => break,
            _ if word.len() as u64 > MAX_SECRET => return Err(too_long()),
            _ if !byte.is_ascii_whitespace() => word.push(byte),
            _ if word.is_empty() => {}
            _ => break,
        }
    }
    text(word)
}

/// Reads a line byte by byte, so that the rest stays for the next reader.
fn read_line(input: &mut dyn Read) -> Result<SecretString> {
    let mut line = Vec::new();
    let mut byte = [0];
    while input.read(&mut byte).map_err(unreadable)? > 0 {
        match byte {
            [b'\n'] => break,
            [INTERRUPT] => return Err(Error::already_reported(Kind::Interrupted)),
            _ if line.len() as u64 > MAX_SECRET => return Err(too_long()),
            [byte] => line.push(byte),
        }
    }
    if line.last() == Some(&b'\r') {
        line.pop();
    }
    text(line)
}

fn text(bytes: Vec<u8>) -> Result<SecretString> {
    let text = String::from_utf8(bytes).map_err(|_| {
        let error = Error::usage("cannot read the password");
        let error = error.cause(Stage::Settings, None, "its line is not UTF-8 text");
        error.hint("save it as UTF-8")
    })?;
    Ok(text.into())
}

fn too_long() -> Error {
    let reason = format!("its line is longer than {} KiB", MAX_SECRET >> 10);
    Error::usage("cannot read the password").cause(Stage::Settings, None, reason)
}

fn no_terminal(error: &io::Error) -> Error {
    Error::usage("there is no terminal for the password prompt").local_cause(error.to_string())
}

fn unreadable(error: io::Error) -> Error {
    Error::failed("reading the password failed").local_cause(error.to_string())
}

/// Turns off the terminal's echo until it is dropped.
#[cfg(unix)]
struct Hidden<Fd: std::os::fd::AsFd> {
    terminal: Fd,
    before: rustix::termios::Termios,
}

#[cfg(unix)]
impl<Fd: std::os::fd::AsFd> Hidden<Fd> {
    fn new(terminal: Fd) -> io::Result<Self> {
        use rustix::termios::{LocalModes, OptionalActions, SpecialCodeIndex};
        let before = rustix::termios::tcgetattr(&terminal)?;
        let mut hidden = before.clone();
        hidden.local_modes -= LocalModes::ECHO;
        // Ctrl-C must not end the process while the echo is off: it ends the line instead.
        hidden.local_modes -= LocalModes::ISIG;
        hidden.special_codes[SpecialCodeIndex::VEOL] = INTERRUPT;
        rustix::termios::tcsetattr(&terminal, OptionalActions::Now, &hidden)?;
        Ok(Self { terminal, before })
    }
}

#[cfg(unix)]
impl<Fd: std::os::fd::AsFd> Drop for Hidden<Fd> {
    fn drop(&mut self) {
        use rustix::termios::{OptionalActions, tcsetattr};
        let _ = tcsetattr(&self.terminal, OptionalActions::Now, &self.before);
    }
}

#[cfg(test)]
mod tests {
    use secrecy::ExposeSecret;

    use super::*;

    #[test]
    fn first_line_is_read_in_each_encoding_and_the_rest_is_left() {
        let utf_16 =
            |text: &str| -> Vec<u8> { text.encode_utf16().flat_map(u16::to_le_bytes).collect() };
        for saved in [
            "s\u{e9}cret\r\nrest".into(),
            "\u{feff}s\u{e9}cret\r\nrest".into(),
            utf_16("\u{feff}s\u{e9}cret\r\nrest"),
        ] {
            let mut input = &*saved;
            let line = first_line(&mut input).unwrap();
            assert_eq!(line.expose_secret(), "s\u{e9}cret");
            assert!(input == b"rest" || saved.contains(&0));
        }
        let error = first_line(&mut &b"s\xe9cret\n"[..]).unwrap_err();
        assert!(error.to_string().ends_with("not UTF-8 text"), "{error}");
        let error = first_line(&mut &*utf_16("secret\r\n")).unwrap_err();
        assert!(error.to_string().contains("without a byte-order mark"), "{error}");
    }

    #[test]
    fn a_word_is_read_as_in_go() {
        for (input, expected) in [
            (&b"pw extra\nmore"[..], "pw"),
            (b" \t pw", "pw"),
            (b"\npw", ""),
            (b"pw\r\n", "pw"),
            (b"", ""),
        ] {
            let word = word(&mut &input[..]).unwrap();
            assert_eq!(word.expose_secret(), expected);
        }
    }

    #[test]
    fn ctrl_c_and_binary_data_are_errors() {
        let end = read_line(&mut &b"half\x03"[..]).unwrap_err();
        assert_eq!((end.kind(), end.is_silent()), (Kind::Interrupted, true));
        let binary = read_line(&mut &b"\xff\n"[..]).unwrap_err();
        assert_eq!(binary.kind(), Kind::Usage);
    }

    #[test]
    fn endless_password_is_refused() {
        for read in [first_line, word, read_line] {
            let error = read(&mut io::repeat(b'x')).unwrap_err();
            assert!(error.reason().contains("longer than 64 KiB"), "{error}");
        }
    }
}
