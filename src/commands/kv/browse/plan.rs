//! Plans for new keys, renames, reverts and undos. A plan is shown first, and written only if its
//! keys have not changed since.

use std::collections::{BTreeMap, BTreeSet};

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::base::{Message, Suggestion, counted, message, printable};
use etcdtool_client::kv::{Batch, GetRequest, KeyRange, OPERATIONS, Write};
use etcdtool_client::{Connection, Error, Result};
use etcdtool_keys::kubernetes::{is_object, moved_value_warning};
use etcdtool_keys::past::earlier::replace_ended_leases;
use etcdtool_keys::{KeyChange, fits_one_request};

use super::changes::{DiffText, diff_line};
use super::content::{Content, lines};
use crate::commands::kv::del::output::DelOutput;
use crate::commands::shared::wrap::without_middle;

/// What the user has asked for.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Intent {
    Create {
        key: Vec<u8>,
        value: Vec<u8>,
    },
    Rename {
        from: Vec<u8>,
        to: Vec<u8>,
        is_directory: bool,
    },
    /// Write this earlier value again.
    Revert(PbKeyValue),
    Undo(Written),
}

/// A write that can be undone. The keys before and after it are read from the cluster's history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Written {
    pub(super) ranges: Vec<KeyRange>,
    pub(super) revision: i64,
    pub(super) description: Description,
}

/// Describes a change in notices and prompts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Description {
    /// As in "deleted 'a'".
    pub(super) done: String,
    /// As in "the deletion of 'a'".
    name: String,
}

impl Description {
    pub(super) fn new(verb: &str, noun: &str, object: &str) -> Self {
        Self { done: format!("{verb} {object}"), name: format!("the {noun} of {object}") }
    }
}

/// Quotes a key or a prefix for a description, shortened so that it does not fill the screen.
pub(super) fn quoted(name: &[u8]) -> String {
    format!("'{}'", without_middle(&printable(name), 70))
}

impl Written {
    /// The command that undoes a deletion that one transaction cannot restore.
    pub(super) fn undelete_command(&self) -> Suggestion {
        Suggestion::on_cluster("undelete --rev")
            .arg(self.revision - 1)
            .words(if self.ranges.iter().all(KeyRange::is_single) { "" } else { "--prefix" })
            .operand(self.ranges.first().map(KeyRange::key).unwrap_or_default())
    }

    pub(super) fn undelete_hint(&self) -> Message {
        message!("`{}` restores them; q prints this command on one line", self.undelete_command())
    }
}

pub(super) struct Plan {
    changes: Vec<KeyChange>,
    pub(super) question: String,
    pub(super) description: Description,
    pub(super) is_undo: bool,
    /// The number of keys that come back without their lease.
    lost_leases: usize,
    warning: Option<String>,
}

type Keys = BTreeMap<Vec<u8>, PbKeyValue>;

impl Plan {
    pub(super) async fn new(intent: Intent, connection: &Connection) -> Result<Self> {
        match intent {
            Intent::Create { key, value } => {
                require_absent(connection, &[KeyRange::single(&*key)]).await?;
                let description = Description::new("created", "creation", &quoted(&key));
                let new = Some(PbKeyValue { key, value, ..PbKeyValue::default() });
                let changes = vec![KeyChange { current: None, wanted: new }];
                Ok(Self::of(changes, "Create this key?".to_owned(), description))
            }
            Intent::Rename { from, to, is_directory } => {
                rename(connection, &from, &to, is_directory).await
            }
            Intent::Revert(earlier) => revert(connection, earlier).await,
            Intent::Undo(written) => undo(connection, &written).await,
        }
    }

    fn of(changes: Vec<KeyChange>, question: String, description: Description) -> Self {
        Self { changes, question, description, is_undo: false, lost_leases: 0, warning: None }
    }

    /// Whether this undoes a deletion.
    pub(super) fn is_undelete(&self) -> bool {
        self.is_undo && self.changes.iter().all(|it| it.current.is_none())
    }

    /// The first key that exists after the write.
    pub(super) fn first_written(&self) -> Option<&PbKeyValue> {
        self.changes.iter().find_map(|it| it.wanted.as_ref())
    }

    pub(super) fn first_key(&self) -> &[u8] {
        self.changes.first().map_or(&[], KeyChange::key)
    }

    /// The pane content for the confirmation: the changed keys and, for a single key, the
    /// difference of its values.
    pub(super) fn content(&self, shows_secrets: bool) -> Result<Content> {
        let mut text = String::new();
        for change in &self.changes {
            text += &format!("{}\n", printable(&change.signed_key()));
        }
        if let [change] = self.changes.as_slice() {
            text += &DiffText::new().of(change.clone().into(), shows_secrets)?;
        }
        let mut summary = "the change".to_owned();
        if self.lost_leases > 0 {
            let keys = counted(self.lost_leases, "key", "keys");
            summary += &format!("; {keys} whose lease has ended will never expire");
        }
        let mut current = self.changes.iter().filter_map(|it| it.current.as_ref());
        if current.any(|kv| is_object(&kv.value)) {
            summary += "; it bypasses the Kubernetes API server, which owns these objects";
        }
        if let Some(warning) = &self.warning {
            summary += &format!("; {warning}");
        }
        Ok(Content::of_lines(summary, lines(&text, diff_line)))
    }

    /// Writes all changes in one transaction, or none.
    pub(super) async fn write(&self, connection: &Connection) -> Result<Written> {
        let mut batch = Batch::default();
        for change in &self.changes {
            batch.add(&[change.condition()], &[change.write()]);
        }
        let answer = connection.write(&batch).await?;
        if !answer.succeeded {
            return Err(refusal("another client has written a key since the prompt"));
        }
        Ok(Written {
            ranges: self.changes.iter().map(|it| KeyRange::single(it.key())).collect(),
            revision: answer.revision,
            description: self.description.clone(),
        })
    }
}

async fn rename(
    connection: &Connection,
    from: &[u8],
    to: &[u8],
    is_directory: bool,
) -> Result<Plan> {
    let range = if is_directory { KeyRange::prefix(from) } else { KeyRange::single(from) };
    let keys = read(connection, &[range], 0).await?;
    // Each key needs a put and a delete, so only half as many keys fit into the transaction.
    if keys.len() > OPERATIONS / 2 {
        return Err(too_many().hint(message!("use `{}`", Suggestion::on_cluster("rename"))));
    }
    if keys.is_empty() {
        return Err(refusal(&format!("'{}' does not exist", printable(from))));
    }

    let question = format!("Rename {}?", counted(keys.len(), "key", "keys"));
    let mut changes = Vec::new();
    let mut names = Vec::new();
    for old in keys.into_values() {
        let key = [to, old.key.get(from.len()..).unwrap_or_default()].concat();
        names.push(KeyRange::single(&*key));
        let new = Some(PbKeyValue { key, ..old.clone() });
        changes.push(KeyChange { current: Some(old), wanted: None });
        changes.push(KeyChange { current: None, wanted: new });
    }
    require_absent(connection, &names).await?;

    let object = format!("{} to {}", quoted(from), quoted(to));
    let description = Description::new("renamed", "renaming", &object);
    let mut moved = changes.iter().filter_map(|it| it.wanted.as_ref());
    let warning = moved.find_map(|kv| moved_value_warning(&kv.key, &kv.value));
    Ok(Plan { warning, ..Plan::of(changes, question, description) })
}

/// Plans writing an earlier value again. The key keeps its current lease, as in an edit.
async fn revert(connection: &Connection, earlier: PbKeyValue) -> Result<Plan> {
    let mut keys = read(connection, &[KeyRange::single(&*earlier.key)], 0).await?;
    let Some(current) = keys.remove(&earlier.key) else {
        return Err(refusal("the key was deleted"));
    };
    if current.value == earlier.value {
        return Err(refusal("the key already has this value"));
    }
    let question = format!("Write the value of revision {} again?", earlier.mod_revision);
    let object = format!("{} to revision {}", quoted(&earlier.key), earlier.mod_revision);
    let description = Description::new("reverted", "revert", &object);
    let new = Some(PbKeyValue { lease: current.lease, ..earlier });
    let changes = vec![KeyChange { current: Some(current), wanted: new }];
    Ok(Plan::of(changes, question, description))
}

async fn undo(connection: &Connection, written: &Written) -> Result<Plan> {
    let ranges = &written.ranges;
    let revision = written.revision - 1;
    let mut before = read(connection, ranges, revision).await.map_err(|error| {
        if error.is(ServerError::Compacted) {
            refusal("the earlier state was compacted").hint(message!(
                "`{}` can restore it from a snapshot",
                Suggestion::on_cluster("revert")
            ))
        } else {
            error
        }
    })?;
    if before.len() > OPERATIONS {
        return Err(too_many().hint(written.undelete_hint()));
    }

    let after = read(connection, ranges, written.revision).await?;
    let keys: BTreeSet<_> = before.keys().chain(after.keys()).cloned().collect();
    let singles: Vec<_> = keys.iter().map(|key| KeyRange::single(&**key)).collect();
    let mut now = read(connection, &singles, 0).await?;

    let mut changes = Vec::new();
    for key in keys {
        let mut old = before.remove(&key);
        let new = now.remove(&key);
        // Compare values, not revisions, because each undo writes a new revision that the next undo
        // must accept. If the undo deletes the key, compare its lease too: a different lease means
        // that another client owns the key.
        let is_deleted = old.is_none();
        let is_unchanged = match (&new, after.get(&key)) {
            (Some(current), Some(written)) => {
                current.value == written.value && (!is_deleted || current.lease == written.lease)
            }
            (None, None) => true,
            _ => false,
        };
        if !is_unchanged {
            return Err(refusal(&format!("'{}' has changed since your write", printable(&key))));
        }

        if let (Some(old), Some(new)) = (&mut old, &new) {
            old.lease = new.lease;
        }
        changes.push(KeyChange { current: new, wanted: old });
    }

    let mut permanent = replace_ended_leases(&mut changes, connection).await?;
    let lost_leases = permanent.len();
    for old in permanent.iter_mut().filter_map(|it| it.wanted.as_mut()) {
        old.lease = 0;
    }
    changes.extend(permanent);

    if changes.is_empty() {
        return Err(refusal("your last write did not change any keys"));
    }

    let name = &written.description.name;
    let description = Description::new("undone:", "undo", name);
    let plan = Plan::of(changes, format!("Undo {name}?"), description);
    Ok(Plan { is_undo: true, lost_leases, ..plan })
}

/// Whether one request can restore the deleted keys. False if they cannot be read.
pub(super) async fn can_undo_deletion(
    connection: &Connection,
    range: &KeyRange,
    deleted: &DelOutput,
) -> bool {
    if deleted.deleted > OPERATIONS as i64 {
        return false;
    }
    let before = deleted.header.revision - 1;
    let Ok(keys) = read(connection, std::slice::from_ref(range), before).await else {
        return false;
    };
    fits_one_request(keys.values().map(|kv| Write::Put {
        key: &kv.key,
        value: &kv.value,
        lease: 0,
    }))
}

async fn require_absent(connection: &Connection, keys: &[KeyRange]) -> Result<()> {
    match read(connection, keys, 0).await?.keys().next() {
        Some(key) => Err(refusal(&format!("'{}' already exists", printable(key)))),
        None => Ok(()),
    }
}

/// Reads the ranges at a revision. Each is limited to one key more than fits into a transaction, so
/// callers can detect that.
async fn read(connection: &Connection, ranges: &[KeyRange], revision: i64) -> Result<Keys> {
    let mut keys = Keys::new();
    for range in ranges {
        let request =
            GetRequest { revision, limit: OPERATIONS as i64 + 1, ..GetRequest::of(range.clone()) };
        let mut kv = connection.with_command_timeout().kv().await?;
        let found = kv.get(range.key(), Some(request.options())).await?.0;
        keys.extend(found.kvs.into_iter().map(|kv| (kv.key.clone(), kv)));
    }
    Ok(keys)
}

fn too_many() -> Error {
    refusal("there are too many keys for one transaction")
}

fn refusal(reason: &str) -> Error {
    Error::new(Kind::ConditionNotMet, format!("nothing was changed: {reason}"))
}
