//! Collects the objects that cannot be decoded, so that a command can still show the others and
//! fail at the end.

use etcdtool_client::base::{Reporter, counted, printable};
use etcdtool_client::{Error, Result};
use etcdtool_kubernetes::StoredObject;
use kube_objects::Error as DecodeError;

/// How many problems are described; the rest are only counted.
const MAX_REPORTED: u64 = 10;

pub(super) struct Problems<'a> {
    reporter: &'a Reporter,
    max_reported: u64,
    unreadable: u64,
    /// The decoding errors of the first unreadable objects.
    reasons: Vec<String>,
    encrypted: u64,
    incomplete: u64,
}

impl<'a> Problems<'a> {
    pub(super) fn new(reporter: &'a Reporter) -> Self {
        Self {
            reporter,
            max_reported: MAX_REPORTED,
            unreadable: 0,
            reasons: Vec::new(),
            encrypted: 0,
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
            self.encrypted += u64::from(matches!(error, DecodeError::Encrypted { .. }));
            if self.unreadable <= self.max_reported {
                let reason = error.to_string();
                self.reasons.push(format!("{name}: {}", printable(reason.as_bytes())));
            }
        } else if object.unknown_fields > 0 {
            self.incomplete += 1;
            if self.incomplete <= self.max_reported {
                let fields = counted(object.unknown_fields as u64, "field is", "fields are");
                self.reporter.warn_always(&format!(
                    "{name}: {fields} missing, because a newer Kubernetes wrote the object"
                ));
            }
        }
    }

    /// Fails if any object could not be decoded.
    pub(super) fn end(self) -> Result<()> {
        if self.unreadable == 0 {
            return Ok(());
        }
        let objects = counted(self.unreadable, "object", "objects");
        let error = Error::failed(format!("{objects} could not be decoded"));
        let error = self.reasons.into_iter().fold(error, |error, reason| error.local_cause(reason));
        Err(if self.encrypted > 0 {
            error.hint("use --encryption-config to specify the file with the API server's keys")
        } else {
            error
        })
    }
}
