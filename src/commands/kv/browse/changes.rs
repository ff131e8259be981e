//! Differences between values as text, and the history of a key.

use std::collections::VecDeque;
use std::io::{self, Write};
use std::mem::take;
use std::sync::{Arc, Mutex, PoisonError};

use super::content::{Content, MAX_TEXT, is_secret};
use super::reader::Reader;
use crate::base::counted;
use crate::base::error::{Error, Result};
use crate::client::request::KeyRange;
use crate::client::{DELETE, Event, Pair};
use crate::keys::diff::KeyDifference;
use crate::keys::{History, KeySource};
use crate::output::Printer;
use crate::output::diff::DiffOutput;
use crate::settings::Format;
use crate::settings::options::OutputChoice;

/// What `diff --values` prints below the key.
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

    pub(super) fn lines(&mut self, difference: &DiffOutput) -> Result<String> {
        self.printer.print(difference)?;
        let mut buffer = self
            .printed
            .0
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let text = String::from_utf8_lossy(&take(&mut *buffer)).into_owned();
        let lines = text.split_once('\n').map_or("", |(_, lines)| lines);
        Ok(lines.to_owned())
    }
}

/// The changes of a key since it was created, the newest one first.
pub(super) async fn history(reader: &Reader, key: &[u8], shows_secrets: bool) -> Result<Content> {
    let KeySource::Cluster(connection) = &reader.source else {
        return Err(Error::usage("the history is only in a cluster"));
    };
    // The member reads all revisions from this one on.
    let current = reader.value(key).await?;
    let (created, since) = match current {
        Some(kv) => (kv.create_revision, "since the key was created or compacted"),
        None => (0, "since the last compaction"),
    };
    let range = KeyRange::single(key);
    let mut history = History::start(connection.clone(), range, created, true).await?;
    let mut diff = DiffText::new();
    let (mut changes, mut size, mut count) = (VecDeque::new(), 0, 0_usize);
    while let Some(events) = history.next().await? {
        for event in events {
            let text = change(&event, &mut diff, shows_secrets)?;
            size += text.len();
            count += 1;
            changes.push_front(text);
            while size > MAX_TEXT && changes.len() > 1 {
                size -= changes.pop_back().map_or(0, |text| text.len());
            }
        }
    }
    let summary = format!("{} {since}", counted(count, "change", "changes"));
    let text = Vec::from(changes).concat();
    Ok(Content {
        is_diff: true,
        ..Content::of_text(summary, &text)
    })
}

fn change(event: &Event, diff: &mut DiffText, shows_secrets: bool) -> Result<String> {
    let owned = |kv| etcd_client::proto::PbKeyValue::from(Pair::from(kv));
    let kv = event.kv.as_ref().map(owned);
    let revision = kv.as_ref().map_or(0, |kv| kv.mod_revision);
    let is_deletion = event.r#type == DELETE;
    let difference = KeyDifference {
        old: event.prev_kv.as_ref().map(owned),
        new: kv.filter(|_| !is_deletion),
    };
    let is_secret = [&difference.old, &difference.new]
        .into_iter()
        .flatten()
        .any(is_secret);
    let name = if is_deletion { "delete" } else { "put" };
    let lines = if is_secret && !shows_secrets {
        "    a secret: x shows it\n".to_owned()
    } else {
        diff.lines(&DiffOutput {
            difference,
            with_values: true,
        })?
    };
    Ok(format!("revision {revision} {name}\n{lines}"))
}
