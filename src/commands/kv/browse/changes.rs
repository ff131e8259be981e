//! Differences between values as text, and the history of a key.

use std::collections::VecDeque;
use std::io::{self, Write};
use std::mem::take;
use std::sync::{Arc, Mutex, PoisonError};

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::counted;
use etcdtool_client::kv::{KeyRange, Pair};
use etcdtool_client::watch::{DELETE, Event};
use etcdtool_client::{Error, Result};
use etcdtool_keys::diff::KeyDifference;
use etcdtool_keys::{History, KeySource};
use ratatui::style::{Color, Style};
use ratatui::text::{Line, Span};

use super::content::{Content, MAX_TEXT, is_secret, lines};
use super::reader::Reader;
use crate::output::Printer;
use crate::output::diff::DiffOutput;
use crate::settings::Format;
use crate::settings::options::OutputChoice;

/// The maximum size of the values in a history, in bytes.
const MAX_VALUES: usize = 32 << 20;

/// Renders the lines that `diff --values` prints below a key into a string.
pub(super) struct DiffText {
    printed: Buffer,
    printer: Printer,
}

#[derive(Clone, Default)]
struct Buffer(Arc<Mutex<Vec<u8>>>);

impl Write for Buffer {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut buffer = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        buffer.extend_from_slice(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl DiffText {
    pub(super) fn new() -> Self {
        let printed = Buffer::default();
        let plain = Format::Ours(OutputChoice::Plain);
        Self {
            printer: Printer::new(Box::new(printed.clone()), plain, false, false, true),
            printed,
        }
    }

    /// Renders the difference. A Kubernetes secret gets a placeholder instead, unless
    /// `shows_secrets` is set.
    pub(super) fn of(&mut self, difference: KeyDifference, shows_secrets: bool) -> Result<String> {
        let mut states = difference.old.iter().chain(&difference.new);
        if !shows_secrets && states.any(is_secret) {
            return Ok("    a secret: press x to show it\n".to_owned());
        }
        self.text(&DiffOutput::with_values(difference))
    }

    pub(super) fn text(&mut self, difference: &DiffOutput) -> Result<String> {
        self.printer.print(difference)?;
        let mut buffer = self.printed.0.lock().unwrap_or_else(PoisonError::into_inner);
        let text = String::from_utf8_lossy(&take(&mut *buffer)).into_owned();
        let lines = text.split_once('\n').map_or("", |(_, lines)| lines);
        Ok(lines.to_owned())
    }
}

/// Colours added and removed lines.
pub(super) fn diff_line(line: &str) -> Line<'static> {
    let color = match line.trim_start().chars().next() {
        Some('+') => Color::Green,
        Some('-') => Color::Red,
        _ => Color::Reset,
    };
    Span::styled(line.to_owned(), Style::new().fg(color)).into()
}

/// The changes of a key since it was created, the newest one first.
pub(super) async fn history(reader: &Reader, key: &[u8], shows_secrets: bool) -> Result<Content> {
    let KeySource::Cluster(connection) = &reader.source else {
        return Err(Error::usage("history is only available from a cluster"));
    };

    // Start at the key's creation, because the member has to read every revision after the starting
    // one.
    let current = reader.value(key).await?;
    let (created, since) = match &current {
        Some(kv) => (kv.create_revision, "since the key was created or compacted"),
        None => (0, "since the last compaction"),
    };
    let range = KeyRange::single(key);
    let mut history = History::start(connection.clone(), range, created, true).await?;

    let mut diff = DiffText::new();
    let mut changes = VecDeque::new();
    let mut text_size = 0;
    let mut value_size = 0;
    let mut count = 0_usize;
    let size_of = |kv: &Option<PbKeyValue>| kv.as_ref().map_or(0, |kv| kv.value.len());
    while let Some(events) = history.next().await? {
        for event in events {
            let (text, kv) = change(&event, &mut diff, shows_secrets)?;
            text_size += text.len();
            value_size += size_of(&kv);
            count += 1;
            changes.push_front((text, kv));
            while changes.len() > 1
                && (text_size > MAX_TEXT || value_size > MAX_VALUES)
                && let Some((text, kv)) = changes.pop_back()
            {
                text_size -= text.len();
                value_size -= size_of(&kv);
            }
        }
    }

    let mut content = Content {
        summary: format!("{} {since}", counted(count, "change", "changes")),
        revision: current.map_or(0, |kv| kv.mod_revision),
        ..Content::default()
    };
    for (text, kv) in changes {
        if let Some(kv) = kv {
            content.versions.push((content.lines.len(), kv));
        }
        content.lines.extend(lines(&text, diff_line));
    }
    Ok(content)
}

/// The text of a change, and the state of the key after it.
fn change(
    event: &Event,
    diff: &mut DiffText,
    shows_secrets: bool,
) -> Result<(String, Option<PbKeyValue>)> {
    let owned = |kv| PbKeyValue::from(Pair::from(kv));
    let kv = event.kv.as_ref().map(owned);
    let revision = kv.as_ref().map_or(0, |kv| kv.mod_revision);
    let new = if event.r#type == DELETE { None } else { kv };
    let name = if new.is_some() { "put" } else { "delete" };
    let difference = KeyDifference { old: event.prev_kv.as_ref().map(owned), new: new.clone() };
    let lines = diff.of(difference, shows_secrets)?;
    Ok((format!("revision {revision} {name}\n{lines}"), new))
}
