//! The steps of an edit: open the value, change it in the editor, and write it unless another
//! client has changed it.

use std::collections::HashSet;
use std::path::Path;

use etcd_client::proto::{PbKeyValue, PbResponseHeader};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::printable::is_binary;
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Suggestion, message, printable};
use etcdtool_client::kv::{CompareTarget, PutRequest};
use etcdtool_client::{Connection, Error, Result};
use etcdtool_keys::diff::KeyDifference;
use etcdtool_keys::kubernetes::is_object;
use etcdtool_keys::records::syntax::Syntax;

use super::editor::{Editor, failed};
use super::file::EditedFile;
use super::merge::{has_markers, merge, with_marker};
use crate::commands::kv::put::output::PutOutput;
use crate::commands::kv::put::put_if;
use crate::commands::kv::shared::condition;
use crate::commands::kv::shared::fence::FenceOptions;
use crate::output::diff::DiffOutput;
use crate::output::json_text::{OneLine, Token, indented, tokens};
use crate::output::key_value::OwnedKeyValue;

pub(crate) const WRITE_PROMPT: &str = "Write this value?";
pub(crate) const SAME: &str = "the value is unchanged: nothing was written";

/// How the editor shows JSON that is stored in one line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Layout {
    Indented,
    Stored,
}

impl Layout {
    /// The one-line form to restore after editing `stored`; `None` if it is edited as it is.
    fn form(self, stored: &str) -> Option<OneLine> {
        if self == Self::Indented { OneLine::of(stored) } else { None }
    }

    /// A version of the `stored` value as the editor shows it.
    fn shown(self, value: &str, stored: &str) -> String {
        if self.form(stored).is_some()
            && let Some(json) = indented(value)
        {
            return json;
        }
        value.to_owned()
    }

    /// The reverse of [`Layout::shown`]. Invalid JSON stays exactly as it was saved.
    fn value(self, text: String, stored: &str) -> String {
        self.form(stored).and_then(|form| form.compact(&text)).unwrap_or(text)
    }
}

/// The result of [`Edit::write`].
pub(crate) enum Attempt {
    Written(Box<PutOutput>),
    /// Another client has already made the user's change.
    Same,
    /// Another client has changed other lines. This value has both changes, and is not confirmed.
    Merged(String),
    /// Another client has changed the same lines. The editor's file now has both versions.
    Conflict,
}

/// An edit of one key. Dropping it keeps a changed file, unless its text is in etcd.
pub(crate) struct Edit {
    editor: Editor,
    file: EditedFile,
    current: PbKeyValue,
    /// The key before the last write of another client.
    base: PbKeyValue,
    syntax: Option<Syntax>,
    layout: Layout,
}

impl Edit {
    pub(crate) async fn open(key: &[u8], layout: Layout, connection: &Connection) -> Result<Self> {
        let hint = || message!("use `{}` to create a key", Suggestion::on_cluster("put"));
        let (current, _) = read(key, connection).await?;
        let current = current.ok_or_else(|| missing(key).hint(hint()))?;
        let text = text_of(&current)?;

        let editor = Editor::find()?;
        let syntax = Syntax::of(text);
        let extension = syntax.map_or("txt", Syntax::name).to_lowercase();
        let file = EditedFile::create(&layout.shown(text, text), &extension);
        let file = file.map_err(|error| failed("cannot create a temporary file", &error))?;
        Ok(Self { editor, file, base: current.clone(), current, syntax, layout })
    }

    pub(crate) fn key(&self) -> &[u8] {
        &self.current.key
    }

    /// The editor's file.
    pub(crate) fn path(&self) -> &Path {
        self.file.path()
    }

    /// Runs the editor, and returns the saved value.
    async fn run_editor(&self, signals: &mut Signals) -> Result<String> {
        let before = text_of(&self.current)?;
        let saved = self.editor.edit(self.file.path(), signals).await?;
        let edited = without_additions(&saved, &self.layout.shown(before, before));
        Ok(self.layout.value(edited, before))
    }

    /// Runs the editor. Returns none if the value stays the same.
    pub(crate) async fn change(&mut self, signals: &mut Signals) -> Result<Option<String>> {
        let value = self.run_editor(signals).await?;
        let before = text_of(&self.current)?;

        if value == before {
            self.file.discard();
            return Ok(None);
        }
        if has_markers(&value) && !has_markers(before) {
            let message = "not written: the text still contains conflict markers";
            return Err(Error::new(Kind::ConditionNotMet, message));
        }
        Ok(Some(value))
    }

    pub(crate) fn difference(&self, value: &str) -> DiffOutput {
        difference(&self.current, value.as_bytes())
    }

    /// Why writing `value` is probably a mistake.
    pub(crate) fn mistake(&self, value: &str) -> Option<String> {
        binary_warning(&self.current)
            .or_else(|| mistake(self.syntax?, value))
            .or_else(|| self.new_duplicate(value))
    }

    /// Describes a duplicate JSON field, as after a merge in which both sides have added it.
    fn new_duplicate(&self, value: &str) -> Option<String> {
        let stored = text_of(&self.current).ok()?;
        if self.syntax != Some(Syntax::Json) || duplicate_field(stored).is_some() {
            return None;
        }
        Some(format!("the value contains the field {} twice", duplicate_field(value)?))
    }

    /// Writes the value, or merges it with another client's change.
    pub(crate) async fn write(&mut self, value: &str, connection: &Connection) -> Result<Attempt> {
        // Retry if the same value was written again, as by a heartbeat. The connection's deadline
        // ends the loop.
        loop {
            let put = put_if_unchanged(&self.current, value.as_bytes(), connection).await?;
            if put.written {
                self.file.discard();
                return Ok(Attempt::Written(Box::new(put)));
            }

            let Some(OwnedKeyValue(present)) = put.present else {
                return Err(condition::not_met(&self.current.key, None, "written"));
            };
            self.base = std::mem::replace(&mut self.current, present);
            if self.base.value != self.current.value {
                return self.merge(text_of(&self.base)?, value);
            }
        }
    }

    fn merge(&self, base: &str, ours: &str) -> Result<Attempt> {
        let stored = text_of(&self.current)?;
        // Indent each version that is in one line, because the other client may have indented it.
        let versions = [base, ours, stored].map(|it| self.layout.shown(it, it));
        let [base, ours, theirs] = versions.map(|it| self.layout.shown(&it, stored));
        let merged = merge(&base, &ours, &theirs, self.current.mod_revision);

        // Save the merge, so that a kept file does not lack the other client's change.
        self.save(&merged.text)?;
        if merged.has_conflicts {
            return Ok(Attempt::Conflict);
        }

        let value = self.layout.value(merged.text, stored);
        Ok(if value == stored { Attempt::Same } else { Attempt::Merged(value) })
    }

    /// Makes the user confirm the merge in the editor.
    pub(super) fn mark_unconfirmed(&self, merged: &str) -> Result<()> {
        self.save(&with_marker(merged, self.current.mod_revision))
    }

    /// Runs the editor on a marked merge, and fails unless it only removes the marker. A script's
    /// editor would otherwise make its change twice.
    pub(super) async fn require_confirmed(
        &self,
        merged: &str,
        signals: &mut Signals,
    ) -> Result<()> {
        let value = self.run_editor(signals).await?;
        if value == merged || value == without_additions(merged, text_of(&self.current)?) {
            return Ok(());
        }

        let message = "not written: to confirm a merge, the editor must remove the marker line and change nothing else";
        Err(Error::new(Kind::ConditionNotMet, message))
    }

    fn save(&self, merged: &str) -> Result<()> {
        let saved = self.file.replace(merged);
        saved.map_err(|error| failed("not written: cannot save the merged text", &error))
    }

    /// The other client's change that was merged.
    pub(crate) fn other_difference(&self) -> DiffOutput {
        difference(&self.base, &self.current.value)
    }

    /// Describes the write that [`Edit::write`] has run into.
    pub(crate) fn other_change(&self) -> String {
        format!("another client has changed the value at revision {}", self.current.mod_revision)
    }

    /// Marks the user's text as no longer needed.
    pub(crate) fn discard(&mut self) {
        self.file.discard();
    }

    /// Ends the edit. If the user has changed the text, names its file in the error's hint.
    pub(crate) fn keep_text(self, error: Error) -> Error {
        if !self.file.is_kept() {
            return error;
        }
        error.hint(format!("your text is in {}", self.path().display()))
    }
}

/// The first name that an object has twice, with its quotes.
fn duplicate_field(json: &str) -> Option<&str> {
    let mut objects = Vec::new();
    for (token, text) in tokens(json) {
        if text == "{" {
            objects.push(HashSet::new());
        } else if text == "}" {
            objects.pop();
        } else if token == Token::Name && !objects.last_mut()?.insert(text) {
            return Some(text);
        }
    }
    None
}

/// A warning if the value is binary, although it may be valid UTF-8.
pub(super) fn binary_warning(current: &PbKeyValue) -> Option<String> {
    let warning = "the value is binary: changing it as text can break lengths and checksums in it";
    is_binary(&current.value).then(|| warning.to_owned())
}

pub(super) fn difference(current: &PbKeyValue, value: &[u8]) -> DiffOutput {
    let new = PbKeyValue { value: value.to_vec(), ..current.clone() };
    let old = exists(current).then(|| current.clone());
    DiffOutput::with_values(KeyDifference { old, new: Some(new) })
}

/// Describes the first syntax error in `value`.
pub(super) fn mistake(syntax: Syntax, value: &str) -> Option<String> {
    let mistake = syntax.check(value).err()?;
    let name = syntax.name();
    Some(format!("the value is no longer valid {name}: {mistake}"))
}

/// Writes the value unless the key has changed. The key keeps its lease.
pub(super) async fn put_if_unchanged(
    current: &PbKeyValue,
    value: &[u8],
    connection: &Connection,
) -> Result<PutOutput> {
    // kine lacks `ignore_lease`, so it gets the lease that was read. etcd does not, because naming
    // a lease can require permission to write all keys of that lease.
    let ignore_lease = exists(current) && !connection.may_be_kine();
    let request = PutRequest {
        key: current.key.clone(),
        value: value.to_vec(),
        lease: if ignore_lease { 0 } else { current.lease },
        ignore_lease,
        ..PutRequest::default()
    };
    let unchanged = CompareTarget::ModRevision(current.mod_revision);
    let conditions = [condition::equal(&current.key, unchanged)];
    let put = put_if(connection, &request, &conditions, &FenceOptions::default()).await?;
    Ok(put.with_lease(current.lease))
}

/// Whether `kv` is a stored key, not the stand-in for `--default`. The stand-in has revision 0,
/// like a missing key in etcd.
pub(super) fn exists(kv: &PbKeyValue) -> bool {
    kv.mod_revision != 0
}

pub(super) async fn read(
    key: &[u8],
    connection: &Connection,
) -> Result<(Option<PbKeyValue>, Option<PbResponseHeader>)> {
    let found = connection.kv().await?.get(key, None).await?.0;
    Ok((found.kvs.into_iter().next(), found.header))
}

pub(super) fn missing(key: &[u8]) -> Error {
    let message = format!("no such key: '{}'", printable(key));
    Error::new(Kind::NotFound, message)
}

pub(super) fn refuse_object(kv: &PbKeyValue) -> Result<()> {
    if kv.key.starts_with(b"/") && is_object(&kv.value) {
        let key = printable(&kv.key);
        let message =
            format!("'{key}' is a Kubernetes object, which only its API server may change");
        return Err(Error::usage(message).hint("use kubectl edit"));
    }
    Ok(())
}

fn text_of(kv: &PbKeyValue) -> Result<&str> {
    refuse_object(kv)?;
    std::str::from_utf8(&kv.value).map_err(|_| {
        let key = printable(&kv.key);
        let message = format!("the value of '{key}' is binary");
        Error::usage(message)
            .hint("use get --raw to copy it to a file, and put --file to write it back")
    })
}

/// Removes what editors add by themselves, unless the value had it before: a byte-order mark, a CR
/// in every line break, and a line break at the end.
fn without_additions(edited: &str, before: &str) -> String {
    const BOM: char = '\u{feff}';
    let mut text = edited;
    if !before.starts_with(BOM) {
        text = text.trim_prefix(BOM);
    }
    let has_only_crlf = text.matches('\n').count() == text.matches("\r\n").count();
    if !before.ends_with('\n')
        && let Some(line) = text.strip_suffix('\n')
    {
        // If the original value ends with a CR, keep that CR: it is not part of the added line
        // break.
        text = if before.ends_with('\r') { line } else { line.trim_suffix('\r') };
    }
    // If the editor has only converted mixed line breaks to CRLF, keep the original value.
    if has_only_crlf
        && text.replace('\r', "") == before.replace('\r', "")
        && text.len() > before.len()
    {
        before.to_owned()
    } else if has_only_crlf && !before.contains("\r\n") {
        text.replace("\r\n", "\n")
    } else {
        text.to_owned()
    }
}
