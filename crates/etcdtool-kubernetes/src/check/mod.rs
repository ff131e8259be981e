//! Finds objects that the API server or its controllers cannot handle.
//!
//! The first pass over the objects collects facts, and the second judges each object with them.

mod definitions;
mod deletions;
mod facts;
mod findings;
mod identity;
mod item;
mod references;
mod values;

use std::collections::{BTreeMap, BTreeSet};

use kube_objects::{EncryptionKeys, Error as DecodeError};

use self::facts::Facts;
use self::findings::Findings;
pub use self::findings::{ObjectProblem, Problem, Report};
use etcdtool_client::Result;
use etcdtool_client::base::{ConnectionFlags, time};

use self::item::each_item;
use self::values::ValueCheck;
use crate::ObjectReader;

/// Checks all objects. `config` is the API server's `EncryptionConfiguration`, or the reason why it
/// cannot be read.
pub async fn check(
    reader: &ObjectReader,
    config: Result<Option<EncryptionKeys>>,
    is_backup: bool,
    flags: &ConnectionFlags,
) -> Result<Report> {
    let mut findings = Findings::new(is_backup, flags.clone());
    let config = config.unwrap_or_else(|error| {
        let reason = format!("{}: {}", error.message(), error.reason());
        let object = "EncryptionConfiguration";
        findings.add(Problem::Unchecked, object, &reason, values::NAME_CONFIG);
        None
    });

    let mut facts = Facts::default();
    let mut objects = 0;
    let mut encrypted = 0;
    each_item(reader, config.as_ref(), |item| {
        objects += 1;
        encrypted += u64::from(matches!(item.content, Err(DecodeError::Encrypted { .. })));
        facts.add(item);
    })
    .await?;
    if objects == 0 {
        return Ok(Report::default());
    }

    let now = match facts.last_write {
        last_write if is_backup => last_write.min(time::now()),
        _ => time::now(),
    };
    let values = ValueCheck { has_config: config.is_some(), is_backup, prefix: reader.prefix() };
    let mut leftovers = BTreeMap::new();
    let mut with_old_objects = BTreeSet::new();
    each_item(reader, config.as_ref(), |item| {
        if definitions::may_be_old(item, &facts) {
            with_old_objects.insert(item.resource.name.clone());
        }
        if definitions::is_leftover(item, &facts) {
            *leftovers.entry(item.resource.name.clone()).or_default() += 1;
            return;
        }
        // Skip the other checks, because their remedies would name an object that kubectl cannot
        // find.
        if let Some(error) = identity::damage(item, &facts) {
            return values.report_damage(item, &error, &facts, &mut findings);
        }
        values.check(item, &facts, &mut findings);
        values.check_expiry(item, &mut findings);
        definitions::check(item, config.as_ref(), &facts, &mut findings);
        deletions::check(item, now, &facts, &mut findings);
        references::check_namespace(item, &facts, &mut findings);
        references::check_owners(item, &facts, &mut findings);
        references::check_services(item, &facts, &mut findings);
    })
    .await?;
    // Give no such notes for a backup, because the running cluster may have different objects.
    let notes = (!is_backup).then(|| definitions::stored_version_notes(&facts, &with_old_objects));
    Ok(Report {
        notes: notes.unwrap_or_default(),
        objects,
        encrypted,
        has_encrypted: facts.has_encrypted,
        leftovers,
        ..findings.into_report()
    })
}
