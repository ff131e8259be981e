//! Collects the objects that cannot be decoded, so that a command can still show the others and
//! fail at the end.

use std::collections::BTreeSet;

use etcdtool_client::base::{Message, Reporter, Suggestion, counted, message, printable};
use etcdtool_client::{Error, Result};
use etcdtool_kubernetes::{Decryptor, StoredObject};

/// How many problems are described; the rest are only counted.
const MAX_REPORTED: u64 = 10;

pub(super) struct Problems<'a> {
    reporter: &'a Reporter,
    max_reported: u64,
    unreadable: u64,
    /// The decoding errors of the first unreadable objects.
    reasons: Vec<String>,
    /// The decryptors that the encrypted objects need.
    decryptors: BTreeSet<Decryptor>,
    /// The command that brings back one object of a KMS plugin.
    restore_command: Option<Suggestion>,
    incomplete: u64,
}

impl<'a> Problems<'a> {
    pub(super) fn new(reporter: &'a Reporter) -> Self {
        Self {
            reporter,
            max_reported: MAX_REPORTED,
            unreadable: 0,
            reasons: Vec::new(),
            decryptors: BTreeSet::new(),
            restore_command: None,
            incomplete: 0,
        }
    }

    /// Names every object, not only the first ones.
    pub(super) fn naming_all(mut self) -> Self {
        self.max_reported = u64::MAX;
        self
    }

    /// Records an object that cannot be decoded, and warns about one that has unknown fields.
    pub(super) fn check(&mut self, object: &StoredObject) {
        let name = object.name.to_string();
        let name = match &object.name.namespace {
            Some(namespace) => format!("{name} in {namespace}"),
            None => name,
        };
        let name = printable(name.as_bytes());
        if let Err(error) = &object.content {
            self.unreadable += 1;
            self.decryptors.extend(Decryptor::needed_for(error));
            if self.unreadable <= self.max_reported {
                let reason = error.to_string();
                self.reasons.push(format!("{name}: {}", printable(reason.as_bytes())));
            }
        } else if !object.unknown_fields.is_empty() {
            self.incomplete += 1;
            if self.incomplete <= self.max_reported {
                let fields = counted(object.unknown_fields.len(), "field is", "fields are");
                self.reporter.warn_always(&format!(
                    "{name}: {fields} missing, because a newer Kubernetes version wrote the object"
                ));
            }
        }
    }

    /// Adds a command to the hint that brings back an object of a KMS plugin without decoding it.
    pub(super) fn suggest_restore(&mut self, command: Suggestion) {
        self.restore_command = Some(command);
    }

    /// Fails if any object could not be decoded.
    pub(super) fn end(self) -> Result<()> {
        if self.unreadable == 0 {
            return Ok(());
        }
        let objects = counted(self.unreadable, "object", "objects");
        let error = Error::failed(format!("{objects} could not be decoded"));
        let error = self.reasons.into_iter().fold(error, |error, reason| error.local_cause(reason));
        if self.decryptors.is_empty() {
            return Err(error);
        }

        let mut hint = Message::join(self.decryptors.into_iter().map(Decryptor::hint), "; ");
        if let Some(command) = self.restore_command {
            hint.push(message!(
                "; you can bring back each deleted object with a command like `{}`, as long as the plugin still has its key",
                command
            ));
        }
        Err(error.hint(hint))
    }
}
