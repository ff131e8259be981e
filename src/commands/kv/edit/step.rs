//! The steps of an edit: open the value, change it in the editor, and write it unless another
//! client has changed it.

use etcd_client::proto::{PbKeyValue, PbResponseHeader};
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Suggestion, message, printable};
use etcdtool_client::kv::{CompareTarget, PutRequest};
use etcdtool_client::{Connection, Error, Result};
use etcdtool_keys::diff::KeyDifference;
use etcdtool_keys::kubernetes::is_object;
use etcdtool_keys::syntax::Syntax;

use super::editor::Editor;
use super::merge::{has_markers, merge};
use crate::commands::kv::put::output::PutOutput;
use crate::commands::kv::put::put_if;
use crate::commands::kv::shared::condition;
use crate::commands::kv::shared::fence::FenceOptions;
use crate::output::diff::DiffOutput;
use crate::output::json_text::{OneLine, indented};
use crate::output::key_value::OwnedKeyValue;

pub(crate) const WRITE_PROMPT: &str = "Write this value?";
pub(crate) const SAME: &str = "the value is the same: nothing was written";

pub(crate) struct Edit {
    editor: Editor,
    current: PbKeyValue,
    syntax: Option<Syntax>,
    /// Whether JSON in one line is indented for the editor.
    indents: bool,
    /// Both versions after a conflict, which the editor opens instead of the value.
    merged: Option<String>,
}

impl Edit {
    pub(crate) async fn open(key: &[u8], connection: &Connection) -> Result<Self> {
        let hint = || message!("`{}` creates keys", Suggestion::on_cluster("put"));
        let (current, _) = read(key, connection).await?;
        let current = current.ok_or_else(|| missing(key).hint(hint()))?;
        let syntax = Syntax::of(text_of(&current)?);
        let extension = match syntax {
            Some(syntax) => syntax.name().to_lowercase(),
            None => "txt".to_owned(),
        };
        Ok(Self { editor: Editor::new(&extension)?, current, syntax, indents: true, merged: None })
    }

    /// Makes the editor open the value as it is stored, without indenting JSON.
    pub(super) fn keep_layout(&mut self) {
        self.indents = false;
    }

    /// The one-line layout to restore after editing indented JSON; `None` if the value is edited as
    /// stored.
    fn form(&self) -> Option<OneLine> {
        if !self.indents {
            return None;
        }
        OneLine::of(text_of(&self.current).ok()?)
    }

    /// A value as the editor shows it.
    fn shown(&self, value: &str) -> String {
        if self.form().is_some()
            && let Some(json) = indented(value)
        {
            return json;
        }
        value.to_owned()
    }

    pub(crate) fn key(&self) -> &[u8] {
        &self.current.key
    }

    /// Runs the editor. Returns none if the value stays the same.
    pub(crate) async fn change(&mut self) -> Result<Option<String>> {
        let before = text_of(&self.current)?;
        let shown = self.shown(before);
        let text = self.merged.as_deref().unwrap_or(&shown);
        let edited = without_additions(&self.editor.edit(text).await?, &shown);
        // If the text is no longer valid JSON, keep it exactly as it was saved.
        let compact = self.form().and_then(|form| form.compact(&edited));
        let value = compact.unwrap_or(edited);
        if value == before {
            return Ok(None);
        }
        if has_markers(&value) && !has_markers(before) {
            let message = "not written: the text still has the markers of two versions";
            return Err(Error::new(Kind::ConditionNotMet, message));
        }
        Ok(Some(value))
    }

    pub(crate) fn difference(&self, value: &str) -> DiffOutput {
        difference(&self.current, value.as_bytes())
    }

    /// The first syntax error in `value`, if the stored value is a valid document.
    pub(crate) fn mistake(&self, value: &str) -> Option<String> {
        mistake(self.syntax?, value)
    }

    /// Writes the value. Returns none if another client has changed it: the editor then opens both
    /// versions.
    pub(crate) async fn write(
        &mut self,
        value: &str,
        connection: &Connection,
    ) -> Result<Option<PutOutput>> {
        let put = put_if_unchanged(&self.current, value.as_bytes(), connection).await?;
        if put.written {
            return Ok(Some(put));
        }
        let Some(OwnedKeyValue(present)) = put.present else {
            return Err(condition::not_met(&self.current.key, None, "written"));
        };
        self.current = present;
        let ours = self.shown(value);
        let theirs = self.shown(text_of(&self.current)?);
        self.merged = Some(merge(&ours, &theirs, self.current.mod_revision));
        Ok(None)
    }

    /// The message for a conflict, after [`Edit::write`] has returned `None`.
    pub(crate) fn conflict(&self) -> String {
        let revision = self.current.mod_revision;
        format!("another client has changed the value at revision {revision}: merge both versions")
    }

    /// If the user has changed the text, saves it to a file and names that file in the error's
    /// hint.
    pub(crate) fn keep_text(self, error: Error) -> Error {
        self.editor.keep_text(error)
    }
}

pub(super) fn difference(current: &PbKeyValue, value: &[u8]) -> DiffOutput {
    let new = PbKeyValue { value: value.to_vec(), ..current.clone() };
    DiffOutput {
        difference: KeyDifference { old: exists(current).then(|| current.clone()), new: Some(new) },
        with_values: true,
    }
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
    let request = PutRequest {
        key: current.key.clone(),
        value: value.to_vec(),
        ignore_lease: exists(current),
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
        Error::usage(message).hint("get --raw and put --file copy it to a file and back")
    })
}

/// Removes what editors add by themselves, unless the value had it before: a byte-order mark, a CR
/// in every line break, and a line break at the end.
fn without_additions(edited: &str, before: &str) -> String {
    const BOM: char = '\u{feff}';
    let mut text = edited;
    if !before.starts_with(BOM) {
        text = text.strip_prefix(BOM).unwrap_or(text);
    }
    let has_only_crlf = text.matches('\n').count() == text.matches("\r\n").count();
    if !before.ends_with('\n')
        && let Some(line) = text.strip_suffix('\n')
    {
        // If the original value ends with a CR, keep that CR: it is not part of the added line
        // break.
        text = if before.ends_with('\r') { line } else { line.strip_suffix('\r').unwrap_or(line) };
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
