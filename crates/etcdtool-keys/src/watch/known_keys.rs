//! Tracks the keys in a watched range, so that deletions can be reported after a compaction. With
//! `--cursor FILE`, the keys are stored in FILE.keys.
//!
//! The file has a header and a line for each change: `+REVISION KEY` or `-REVISION KEY`, with the
//! key in base64, and `=REVISION` once all changes up to that revision are written. A damaged
//! file counts as missing.
//!
//! The file is always valid for the cursor on the disk. So it first becomes valid for both the old
//! and the new cursor, then the cursor is saved, and only then does the file shrink.
//!
//! A new key gets the line `+0 KEY` before it is delivered. So the file also has the keys that an
//! interrupted run may have delivered, and a later resync can report their deletion.
//!
//! Until the keys of `--initial` are handled, there is no cursor. The file then has the header
//! `initial`, only such lines, and one `=REVISION` just before the first cursor is saved.

use std::collections::BTreeSet;
use std::fs::{File, OpenOptions};
use std::io::{self, BufReader, Write};
use std::path::PathBuf;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcdtool_client::base::files::{Draft, LARGE, read_line_at_most};
use etcdtool_client::kv::KeyValue;
use etcdtool_client::watch::{DELETE, Event, PUT};
use etcdtool_client::{Error, Result};

/// The known keys. Each takes about 50 bytes of memory plus its own length.
pub(super) type Keys = BTreeSet<Box<[u8]>>;

/// Applies an event. Returns whether the event created or deleted a key.
pub(super) fn apply(keys: &mut Keys, event: &Event) -> bool {
    match (event.r#type, &event.kv) {
        (PUT, Some(kv)) => !keys.contains(&*kv.key) && keys.insert(Box::from(&*kv.key)),
        (DELETE, Some(kv)) => keys.remove(&*kv.key),
        _ => false,
    }
}

/// Removes the keys before `end` (all keys if `None`) and returns deletion events for them. Their
/// real revisions are unknown, so the events get the listing's `revision`.
pub(super) fn take_deleted(
    keys: &mut Keys,
    end: Option<&[u8]>,
    revision: i64,
) -> impl Iterator<Item = Event> {
    std::iter::from_fn(move || {
        let is_deleted = keys.first().is_some_and(|key| end.is_none_or(|end| **key < *end));
        if !is_deleted {
            return None;
        }
        let key = keys.pop_first()?;
        Some(Event {
            r#type: DELETE,
            kv: Some(KeyValue {
                key: key.into_vec().into(),
                mod_revision: revision,
                ..KeyValue::default()
            }),
            prev_kv: None,
        })
    })
}

/// The file is rewritten once its line count exceeds twice the number of keys by this much.
const MAX_OUTDATED: usize = 10_000;

/// A line after the header.
enum Line {
    Created(Box<[u8]>),
    Deleted(i64, Box<[u8]>),
    Complete(i64),
}

impl Line {
    fn parse(line: &str) -> Option<Self> {
        let (sign, rest) = line.split_at_checked(1)?;
        if sign == "=" {
            return rest.parse().ok().map(Self::Complete);
        }
        let (revision, key) = rest.split_once(' ')?;
        let revision = revision.parse().ok()?;
        let key = STANDARD.decode(key).ok()?.into_boxed_slice();
        match sign {
            "+" => Some(Self::Created(key)),
            "-" => Some(Self::Deleted(revision, key)),
            _ => None,
        }
    }
}

#[derive(Debug)]
pub(super) struct KeysFile {
    path: PathBuf,
    /// Identifies the cluster and the range.
    header: String,
    /// None until the file is rewritten for the first time.
    file: Option<File>,
    /// The revision up to which the file is complete. None if it has not followed all changes.
    complete: Option<i64>,
    /// Whether the file has the header `initial`.
    is_initial: bool,
    unsaved: Vec<u8>,
    lines: usize,
}

impl KeysFile {
    pub(super) fn new(path: PathBuf, header: String) -> Self {
        Self {
            path,
            header,
            file: None,
            complete: None,
            is_initial: false,
            unsaved: Vec::new(),
            lines: 0,
        }
    }

    /// The keys right before revision `next`, and the later ones that may have been delivered. None
    /// if the file does not reach that revision.
    pub(super) fn read(&self, next: i64) -> Option<Keys> {
        let mut lines = self.lines()?;
        let first = lines.next()?;
        let state = first.strip_prefix(&self.header)?;
        if state != " initial" && state.strip_prefix(" from ")?.parse::<i64>().ok()? >= next {
            return None;
        }
        let mut keys = Keys::new();
        let mut is_complete = false;
        for line in lines.map_while(|line| Line::parse(&line)) {
            match line {
                Line::Created(key) => _ = keys.insert(key),
                Line::Deleted(revision, key) if revision < next => _ = keys.remove(&key),
                Line::Deleted(..) => {}
                Line::Complete(revision) => is_complete |= revision >= next - 1,
            }
        }
        is_complete.then_some(keys)
    }

    /// The keys that interrupted runs of `--initial` may have delivered.
    pub(super) fn read_initial(&self) -> Option<Keys> {
        let mut lines = self.lines()?;
        if lines.next()?.strip_prefix(&self.header)? != " initial" {
            return None;
        }
        let mut keys = Keys::new();
        for line in lines {
            if let Line::Created(key) = Line::parse(&line)? {
                keys.insert(key);
            }
        }
        Some(keys)
    }

    /// The file's lines, up to the first damaged one.
    fn lines(&self) -> Option<impl Iterator<Item = String>> {
        let mut file = BufReader::new(File::open(&self.path).ok()?);
        Some(std::iter::from_fn(move || {
            let mut line = Vec::new();
            read_line_at_most(LARGE, &mut file, &mut line).ok()?;
            line.pop_if(|byte| *byte == b'\n')?;
            String::from_utf8(line).ok()
        }))
    }

    /// Makes the file valid for a cursor at `revision`, while it stays valid for the `saved` one.
    /// Returns whether that took a write. Without `keys`, an outdated file cannot become valid.
    pub(super) fn extend(
        &mut self,
        revision: i64,
        saved: Option<i64>,
        keys: Option<&Keys>,
    ) -> Result<bool> {
        match (self.complete, keys) {
            (Some(complete), _) if complete >= revision => return Ok(false),
            (None, None) => return Ok(false),
            // The deletions of a resync have been delivered, so the new keys serve the old cursor
            // too. After a restore, the new cursor can be the lower one.
            (None, Some(keys)) if !self.is_initial => {
                let saved = saved.unwrap_or(revision);
                self.rewrite(keys, saved.min(revision), saved.max(revision))?;
            }
            _ => self.mark_complete(revision)?,
        }
        Ok(true)
    }

    /// Rewrites the file if it has many outdated lines, or claims more than holds for a cursor at
    /// `revision`, which must already be saved. Returns whether it has done so.
    pub(super) fn shrink(&mut self, revision: i64, keys: &Keys) -> Result<bool> {
        let is_needed = self.is_initial
            || self.complete != Some(revision)
            || self.lines > 2 * keys.len() + MAX_OUTDATED;
        if is_needed {
            self.rewrite(keys, revision, revision)?;
        }
        Ok(is_needed)
    }

    /// Replaces the file with these keys, for any cursor from the revision `first` to `last`.
    fn rewrite(&mut self, keys: &Keys, first: i64, last: i64) -> Result<()> {
        self.replace(&format!("from {first}"), keys.iter(), &format!("={last}\n"))?;
        self.complete = Some(last);
        self.is_initial = false;
        self.lines = keys.len();
        Ok(())
    }

    /// Replaces the file with the keys that `--initial` has delivered or is about to deliver.
    pub(super) fn save_initial(&mut self, current: &Keys, gone: &Keys) -> Result<()> {
        self.replace("initial", current.union(gone), "")?;
        self.is_initial = true;
        Ok(())
    }

    /// Writes the header with `state`, a line for each key, and then `end`. Later lines are
    /// appended to the new file.
    fn replace(
        &mut self,
        state: &str,
        keys: impl Iterator<Item = impl AsRef<[u8]>>,
        end: &str,
    ) -> Result<()> {
        let mut draft = Draft::beside(&self.path)?;
        let mut text = format!("{} {state}\n", self.header).into_bytes();
        for key in keys {
            add_line(&mut text, '+', 0, key.as_ref());
            if text.len() > 1 << 16 {
                draft.write(&text)?;
                text.clear();
            }
        }
        text.extend_from_slice(end.as_bytes());
        draft.write(&text)?;
        draft.finish()?;

        let file = OpenOptions::new().append(true).open(&self.path);
        self.file = Some(file.map_err(|error| self.save_error(&error))?);
        self.unsaved.clear();
        Ok(())
    }

    /// Writes the names of keys that are about to be delivered. They are not synced, because that
    /// would slow down each event, and they survive the end of the process anyway.
    pub(super) fn announce<'a>(&mut self, keys: impl Iterator<Item = &'a [u8]>) -> Result<()> {
        let Some(file) = &mut self.file else {
            return Ok(());
        };
        let before = self.lines;
        for key in keys {
            add_line(&mut self.unsaved, '+', 0, key);
            self.lines += 1;
        }
        if self.lines > before {
            file.write_all(&self.unsaved).map_err(|error| self.save_error(&error))?;
            self.unsaved.clear();
        }
        Ok(())
    }

    /// Adds an event that created or deleted a key.
    pub(super) fn add(&mut self, event: &Event) {
        if let Some(kv) = &event.kv {
            let sign = if event.r#type == PUT { '+' } else { '-' };
            add_line(&mut self.unsaved, sign, kv.mod_revision, &kv.key);
            self.lines += 1;
        }
    }

    /// Writes the added events, and marks the file as complete up to `revision`.
    fn mark_complete(&mut self, revision: i64) -> Result<()> {
        let Some(file) = &mut self.file else {
            return Ok(());
        };
        self.unsaved.extend_from_slice(format!("={revision}\n").as_bytes());
        let written = file.write_all(&self.unsaved);
        let written = written.and_then(|()| file.sync_data());
        written.map_err(|error| self.save_error(&error))?;
        self.complete = Some(revision);
        self.lines += 1;
        self.unsaved.clear();
        Ok(())
    }

    /// Records that the keys have changed without the file, so that `extend` cannot just append.
    pub(super) fn outdate(&mut self) {
        self.complete = None;
    }

    fn save_error(&self, error: &io::Error) -> Error {
        let path = self.path.display();
        Error::failed(format!("cannot save the keys in {path}")).local_cause(error.to_string())
    }
}

fn add_line(text: &mut Vec<u8>, sign: char, revision: i64, key: &[u8]) {
    let line = format!("{sign}{revision} {}\n", STANDARD.encode(key));
    text.extend_from_slice(line.as_bytes());
}

#[cfg(test)]
mod tests {
    use super::*;

    fn event(kind: i32, key: &[u8], revision: i64) -> Event {
        Event {
            r#type: kind,
            kv: Some(KeyValue {
                key: key.to_vec().into(),
                mod_revision: revision,
                ..KeyValue::default()
            }),
            prev_kv: None,
        }
    }

    fn keys(all: &[&[u8]]) -> Keys {
        all.iter().map(|&key| key.into()).collect()
    }

    /// As earlier versions wrote it: `a` and `b\n` at 10, `c` at 12, `a` deleted at 14.
    const TEXT: &str = "head from 10\n+0 YQ==\n+0 Ygo=\n=10\n+12 Yw==\n=12\n-14 YQ==\n=15\n";

    #[test]
    fn keys_are_those_before_the_next_revision_and_the_later_ones() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("keys");
        let mut file = KeysFile::new(path.clone(), "head".to_owned());
        file.rewrite(&keys(&[b"a", b"b\n"]), 10, 10).unwrap();
        file.add(&event(PUT, b"c", 12));
        file.mark_complete(12).unwrap();
        file.add(&event(DELETE, b"a", 14));
        file.mark_complete(15).unwrap();
        assert_eq!(std::fs::read_to_string(&path).unwrap(), TEXT);
        for (next, expected) in [
            (10, None),
            (11, Some(keys(&[b"a", b"b\n", b"c"]))),
            (14, Some(keys(&[b"a", b"b\n", b"c"]))),
            (15, Some(keys(&[b"b\n", b"c"]))),
            (16, Some(keys(&[b"b\n", b"c"]))),
            (17, None),
        ] {
            assert_eq!(file.read(next), expected, "{next}");
        }
        assert_eq!(KeysFile::new(path, "other".to_owned()).read(11), None);
    }

    #[test]
    fn announced_key_is_known_without_a_save() {
        let folder = tempfile::tempdir().unwrap();
        let mut file = KeysFile::new(folder.path().join("keys"), "head".to_owned());
        file.save_initial(&keys(&[b"a"]), &keys(&[])).unwrap();
        file.announce([&b"b"[..]].into_iter()).unwrap();
        assert_eq!(file.read_initial(), Some(keys(&[b"a", b"b"])));

        file.rewrite(&keys(&[b"a"]), 10, 10).unwrap();
        file.add(&event(DELETE, b"a", 11));
        file.announce([&b"a"[..], b"c"].into_iter()).unwrap();
        assert_eq!(file.read(11), Some(keys(&[b"a", b"c"])));
        file.mark_complete(11).unwrap();
        assert_eq!(file.read(12), Some(keys(&[b"a", b"c"])));
    }

    #[test]
    fn initial_keys_and_those_of_a_cursor_are_not_confused() {
        let folder = tempfile::tempdir().unwrap();
        let mut file = KeysFile::new(folder.path().join("keys"), "head".to_owned());
        file.save_initial(&keys(&[b"b"]), &keys(&[b"a"])).unwrap();
        assert_eq!((file.read_initial(), file.read(11)), (Some(keys(&[b"a", b"b"])), None));
        file.rewrite(&keys(&[b"b"]), 10, 10).unwrap();
        assert_eq!((file.read_initial(), file.read(11)), (None, Some(keys(&[b"b"]))));
    }

    #[test]
    fn a_damaged_file_counts_as_missing() {
        let folder = tempfile::tempdir().unwrap();
        let file = KeysFile::new(folder.path().join("keys"), "head".to_owned());
        for length in 0..TEXT.len() - 1 {
            std::fs::write(&file.path, &TEXT[..length]).unwrap();
            assert_eq!(file.read(16), None, "{length}");
            let read = file.read(13);
            assert!(read.is_none() || read == Some(keys(&[b"a", b"b\n", b"c"])));
        }
        std::fs::write(&file.path, [&TEXT.as_bytes()[..20], &[0; 100]].concat()).unwrap();
        assert_eq!(file.read(11), None);
    }

    #[test]
    fn a_file_with_many_outdated_lines_is_rewritten() {
        let folder = tempfile::tempdir().unwrap();
        let mut file = KeysFile::new(folder.path().join("keys"), "head".to_owned());
        let all = keys(&[b"a"]);
        file.rewrite(&all, 10, 10).unwrap();
        assert!(!file.shrink(10, &all).unwrap());
        (0..=MAX_OUTDATED as i64 + 2).for_each(|number| file.add(&event(PUT, b"a", 20 + number)));
        assert!(file.shrink(10, &all).unwrap());
    }
}
