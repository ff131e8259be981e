//! The last lines of a member's log, in readable form.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
use std::path::Path;

use serde::Deserialize;

const MAX_LINES: usize = 10;
/// Maximum number of bytes that are read from the end of the log.
const TAIL: u64 = 64 * 1024;

/// A line of the log.
#[derive(Deserialize)]
struct Entry {
    level: String,
    msg: String,
    error: Option<serde_json::Value>,
}

/// The last lines of a log, or none if it can't be read.
pub(super) fn last_lines(path: &Path) -> Vec<String> {
    let tail = read_tail(path).unwrap_or_default();
    render(&String::from_utf8_lossy(&tail))
}

fn read_tail(path: &Path) -> io::Result<Vec<u8>> {
    let mut file = File::open(path)?;
    let start = file.metadata()?.len().saturating_sub(TAIL);
    file.seek(SeekFrom::Start(start))?;
    let mut tail = Vec::new();
    file.take(TAIL).read_to_end(&mut tail)?;
    Ok(tail)
}

/// The last different lines of a log, without stack traces and etcd's usage text.
pub fn render(text: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let is_relevant = |line: &&str| !line.starts_with("goroutine ") && !line.starts_with("Usage:");
    for line in text.lines().take_while(is_relevant).map(render_line) {
        if !line.is_empty() && !lines.contains(&line) {
            lines.push(line);
        }
    }
    lines.split_off(lines.len().saturating_sub(MAX_LINES))
}

/// `level: message: error`, or the line itself if it isn't JSON.
fn render_line(line: &str) -> String {
    let Ok(entry) = serde_json::from_str::<Entry>(line) else {
        return line.trim_end().to_owned();
    };
    let text = format!("{}: {}", entry.level, entry.msg.trim_end());
    match entry.error {
        Some(serde_json::Value::String(error)) => format!("{text}: {error}"),
        Some(error) => format!("{text}: {error}"),
        None => text,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_different_messages_are_shown() {
        let text = r#"{"level":"warn","ts":"t","msg":"slow"}
{"level":"fatal","msg":"discovery failed","error":"no address","stacktrace":"x"}"#;
        let expected = ["warn: slow", "fatal: discovery failed: no address"];
        assert_eq!(render(text), expected);
        let usage = "flag provided but not defined: -x\nUsage:\n\n  etcd [flags]\n";
        assert_eq!(render(usage), ["flag provided but not defined: -x"]);
        let crash = "panic: boom\n\ngoroutine 1 [running]:\nmain.main()\n";
        assert_eq!(render(crash), ["panic: boom"]);
        assert_eq!(render("a\nb\na\n"), ["a", "b"]);
        let many: String = (0..99).map(|number| format!("{number}\n")).collect();
        assert_eq!(render(&many).first().map(String::as_str), Some("89"));
    }
}
