//! Edits the config file while preserving comments, order and concurrent changes by others.

use std::fs::File;
use std::path::Path;

use etcdtool_client::base::error::Stage;
use etcdtool_client::base::files::{Draft, behind_links, create_private_folder, open_private};
use etcdtool_client::{Error, Result};
use toml_edit::{DocumentMut, InlineTable, Item, TableLike, Value as TomlValue};

use super::file::{ConfigFile, OTHER_FILE, is_null_device, mistaken, text_of};
use super::parse::{parse, text_to_toml};
use super::{CONTEXTS, CURRENT_CONTEXT};
use crate::settings::table::Setting;

/// Maximum number of attempts, if an editor changes the file at the same time.
const ATTEMPTS: usize = 5;

/// The content of a config file, to be changed.
pub struct Editor {
    document: DocumentMut,
}

/// Changes or creates the file at `path`. Holds a lock, so that other processes calling this
/// function wait.
pub fn edit<T>(path: &Path, change: impl Fn(&ConfigFile, &mut Editor) -> Result<T>) -> Result<T> {
    // As root, the new file would replace the device.
    if is_null_device(path) {
        let error = Error::usage(format!("cannot store contexts in {}", path.display()));
        return Err(error.hint(OTHER_FILE));
    }

    // Write to the link's target, so that a symbolic link is not replaced.
    let path = &behind_links(path).map_err(|error| unwritable(path, &error))?;
    let folder = path.parent().unwrap_or(Path::new(""));
    create_private_folder(folder).map_err(|error| unwritable(folder, &error))?;
    let _lock = lock(path).map_err(|error| unwritable(path, &error))?;
    for _ in 0..ATTEMPTS {
        let before = ConfigFile::read(path)?.unwrap_or_else(|| ConfigFile::empty(path));
        let document = before.text.parse::<DocumentMut>();
        let document = document.map_err(|error| Error::failed(error.message()))?;
        let unchanged = document.to_string();
        let mut editor = Editor { document };
        let answer = change(&before, &mut editor)?;
        let after = with_top_comments(&unchanged, editor.document.to_string());
        parse(&after).map_err(|mistake| mistaken(path, &mistake))?;
        if after == before.text {
            return Ok(answer);
        }
        let mut draft = Draft::beside(path)?;
        draft.write(after.as_bytes())?;
        if text_of(path)?.unwrap_or_default() == before.text {
            draft.finish()?;
            return Ok(answer);
        }
    }
    Err(Error::failed(format!("{} keeps changing: nothing was written", path.display())))
}

/// Keeps the comments at the top of the file. toml_edit attaches them to the first key or table, so
/// they would be removed with that item, or move down with it.
fn with_top_comments(before: &str, after: String) -> String {
    let mut comments = String::new();
    let mut header = String::new();
    for line in before.split_inclusive('\n') {
        let is_blank = line.trim().is_empty();
        if !is_blank && !line.trim_start().starts_with('#') {
            break;
        }
        comments += line;
        // Comments that a blank line follows are about the file, and later ones about the item.
        if is_blank && comments.contains('#') {
            header.clone_from(&comments);
        }
    }

    if !header.is_empty() && !after.starts_with(&header) {
        return format!("{header}{}", after.replacen(&header, "\n", 1).trim_start());
    }
    // Without a blank line, the comments may be about either, so keep them.
    if header.is_empty() && comments.contains('#') && !after.contains(&comments) {
        return format!("{comments}\n{}", after.trim_start());
    }
    after
}

fn lock(path: &Path) -> std::io::Result<File> {
    let mut name = path.file_name().unwrap_or_default().to_os_string();
    name.push(".lock");
    let file = open_private(&path.with_file_name(name))?;
    file.lock()?;
    Ok(file)
}

fn unwritable(path: &Path, error: &std::io::Error) -> Error {
    let message = format!("cannot write {}", path.display());
    Error::usage(message).cause(Stage::Settings, None, error.to_string())
}

impl Editor {
    /// Sets `current-context`, or removes it.
    pub fn set_current(&mut self, name: Option<&str>) {
        let root = self.document.as_table_mut();
        match name {
            Some(name) => put(root, CURRENT_CONTEXT, name.into()),
            None => drop(root.remove(CURRENT_CONTEXT)),
        }
    }

    /// Removes a context with its comments.
    pub fn remove(&mut self, name: &str) {
        let contexts = self.document.get_mut(CONTEXTS);
        if let Some(contexts) = contexts.and_then(Item::as_table_like_mut) {
            contexts.remove(name);
        }
    }

    /// Sets a context's key from `text`, which has the same syntax as the flag of that name. Empty
    /// text removes the key.
    pub fn set(&mut self, name: &str, key: &Setting, text: &str) -> Result<()> {
        let context = self.context(name)?;
        if text.is_empty() {
            context.remove(key.name);
            return Ok(());
        }
        let value = text_to_toml(key, text);
        let wrong = |reason| Error::usage(format!("invalid value for {}: {reason}", key.name));
        put(context, key.name, value.map_err(wrong)?);
        Ok(())
    }

    /// The context, which is created if necessary.
    pub fn context(&mut self, name: &str) -> Result<&mut dyn TableLike> {
        let contexts = self.document.get(CONTEXTS).and_then(Item::as_table_like);
        if contexts.is_none_or(|contexts| !contexts.contains_key(name)) {
            // Append the table as text, so that it comes after any comments at the end of the file.
            let mut text = self.document.to_string();
            if !text.is_empty() {
                text += if text.ends_with('\n') { "\n" } else { "\n\n" };
            }
            text += &format!("[{CONTEXTS}.{}]\n", bare(name));
            match text.parse() {
                Ok(document) => self.document = document,
                // Parsing fails if the contexts are an inline table, so insert the context there.
                Err(_) => {
                    let contexts = self.document.get_mut(CONTEXTS);
                    if let Some(contexts) = contexts.and_then(Item::as_table_like_mut) {
                        contexts.insert(name, Item::Value(InlineTable::new().into()));
                    }
                }
            }
        }
        let contexts = self.document.get_mut(CONTEXTS);
        let contexts = contexts.and_then(Item::as_table_like_mut);
        let context = contexts.and_then(|contexts| contexts.get_mut(name)?.as_table_like_mut());
        context.ok_or_else(|| Error::failed(format!("{CONTEXTS}.{name} is not a table")))
    }
}

/// Sets a value, and keeps the old value's trailing comment.
fn put(table: &mut dyn TableLike, key: &str, mut value: TomlValue) {
    match table.get_mut(key) {
        Some(item) => {
            if let Some(before) = item.as_value() {
                *value.decor_mut() = before.decor().clone();
            }
            *item = Item::Value(value);
        }
        None => drop(table.insert(key, Item::Value(value))),
    }
}

/// Formats text as a TOML string.
pub fn quoted(text: &str) -> String {
    TomlValue::from(text).to_string()
}

/// Formats a TOML key, quoted only if necessary.
pub fn bare(key: &str) -> String {
    toml_edit::Key::new(key).display_repr().into_owned()
}

#[cfg(test)]
mod tests;
