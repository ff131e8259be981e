//! Makes the writes of `kube undelete`.

use std::collections::BTreeSet;
use std::path::Path;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcd_client::{Compare, CompareOp, PutOptions, Txn, TxnOp};
use etcdtool_client::base::files::Draft;
use etcdtool_client::kv::{KeyValue, Pair};
use etcdtool_client::{Connection, Error, Result};
use kube_objects::{Envelope, cancel_deletion, retain_volume};
use serde_json::json;

use super::plan::{Change, KubeUndeleteStep};
use super::read::Reading;
use crate::ObjectReader;
use crate::fields::text;

/// How many times to retry a write on the current value. Controllers update a volume when its claim
/// is deleted, and after Retain.
const ATTEMPTS: usize = 3;

pub struct Writer<'a> {
    pub reader: &'a ObjectReader,
}

impl Writer<'_> {
    /// Records in the facts which values cannot be edited, and why.
    pub fn check(&self, reading: &mut Reading) {
        for (key, old) in &reading.values {
            if let Some(object) = reading.facts.0.get_mut(key) {
                object.problem = self.edit(old, &Change::Cancel(Vec::new())).err();
            }
        }
    }

    /// Saves the values that the steps replace, as JSON lines. Only the owner can read the file.
    ///
    /// The field name `old_object_base64` makes `import` reject the file on purpose: these values
    /// would resume the deletions, with the policy Delete.
    pub fn save(reading: &Reading, steps: &[KubeUndeleteStep], file: &Path) -> Result<()> {
        let mut draft = Draft::beside(file)?.without_replacing();
        let keys: BTreeSet<_> = steps.iter().map(|it| &it.key).collect();
        for old in keys.into_iter().filter_map(|key| reading.values.get(key)) {
            let line = json!({
                "key": String::from_utf8_lossy(&old.key),
                "mod_revision": old.mod_revision,
                "old_object_base64": STANDARD.encode(&old.value),
            });
            draft.write(format!("{line}\n").as_bytes())?;
        }
        draft.finish()
    }

    /// Performs the steps in order. Returns the keys that were skipped because another client
    /// changed them.
    pub async fn write(
        &self,
        connection: &Connection,
        reading: &Reading,
        steps: &[KubeUndeleteStep],
    ) -> Result<BTreeSet<String>> {
        let mut written = BTreeSet::new();
        let mut skipped = BTreeSet::new();
        for (done, step) in steps.iter().enumerate() {
            let made = match reading.values.get(&step.key) {
                Some(_) if written.contains(&step.key) => {
                    self.put_again(connection, reading, step).await
                }
                // Retry Retain on the new value, because it destroys nothing and the conflict
                // usually comes from the claim's deletion.
                Some(old) => match self.put(connection, step, old).await {
                    Ok(false) if step.change == Change::Retain => {
                        self.put_again(connection, reading, step).await
                    }
                    made => made,
                },
                None => Ok(false),
            };

            if made.map_err(|error| error.after_writing(done as u64))? {
                written.insert(&step.key);
            } else {
                skipped.insert(step.key.clone());
            }
        }
        Ok(skipped)
    }

    /// Retries the step on the current value, as long as the key still holds the same object (by
    /// UID).
    async fn put_again(
        &self,
        connection: &Connection,
        reading: &Reading,
        step: &KubeUndeleteStep,
    ) -> Result<bool> {
        let uid = reading.facts.0.get(&step.key).map(|it| it.uid.as_str());
        for _ in 0..ATTEMPTS {
            let mut kv = connection.with_command_timeout().kv().await?;
            let found = kv.get(self.reader.full_key(&step.key), None).await?.0.kvs;
            let Some(pair) = found.first().map(Pair::from) else {
                break;
            };
            let content = self.reader.object(&pair).content;
            if !content.is_ok_and(|it| Some(text(&it, "/metadata/uid")) == uid) {
                break;
            }
            if self.put(connection, step, &pair.into()).await? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Writes the edited value if the key is unchanged, and returns false otherwise. An
    /// unconditional write would resurrect a removed object.
    async fn put(
        &self,
        connection: &Connection,
        step: &KubeUndeleteStep,
        old: &KeyValue,
    ) -> Result<bool> {
        let value = self.edit(old, &step.change);
        let value = value.map_err(|reason| Error::failed(reason).about(&step.key))?;
        let key = &*old.key;
        let lease = PutOptions::new().with_lease(old.lease);
        let unchanged = Compare::mod_revision(key, CompareOp::Equal, old.mod_revision);
        // Include the read in `or_else`, because kine accepts only transactions of the API server's
        // form.
        let txn = Txn::new()
            .when([unchanged])
            .and_then([TxnOp::put(key, value, Some(lease))])
            .or_else([TxnOp::get(key, None)]);
        let mut kv = connection.with_command_timeout().kv().await?;
        Ok(kv.txn(txn).await?.0.succeeded)
    }

    /// The new value, or the reason why there is none. It is encrypted if the old one is.
    fn edit(&self, old: &KeyValue, change: &Change) -> std::result::Result<Vec<u8>, String> {
        let edit = |value: &[u8]| match change {
            Change::Retain => retain_volume(value),
            Change::AddFinalizer => cancel_deletion(value, &[]),
            Change::Cancel(owners) => cancel_deletion(value, owners),
        };
        let Some(envelope) = Envelope::of(&old.value) else {
            return edit(&old.value).map_err(|error| error.to_string());
        };
        let keys = self.reader.key_ring().keys();
        let value = keys
            .decrypt(&old.key, envelope)
            .and_then(|it| edit(&it))
            .map_err(|error| error.to_string())?;
        let mut random = [0; 24];
        getrandom::fill(&mut random).map_err(|error| error.to_string())?;
        let encrypted = keys.encrypt_like(&old.key, envelope, &value, &random);
        encrypted.ok_or_else(|| "it cannot be re-encrypted".to_owned())
    }
}
