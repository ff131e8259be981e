//! Finds values that do not belong at their key: the API server lists such an object under a name
//! that it cannot find, or fails to list the resource.

use kube_objects::{Error as DecodeError, is_built_in_kind};

use super::facts::{Fact, Facts};
use super::item::{Item, OTHER_KIND};
use crate::fields::text;

/// Detects damage that decoding alone cannot find: an invalid kind or version, or a name or
/// namespace that differs from the key.
pub(super) fn damage(item: &Item<'_>, facts: &Facts) -> Option<DecodeError> {
    let json = match &item.content {
        Ok(json) => json,
        Err(DecodeError::UnknownKind(kind)) => {
            let is_damaged = (item.resource.built_in.is_some() || item.is_record())
                && !can_be_other_release(kind, item, facts);
            return is_damaged.then_some(DecodeError::Damaged("its kind or version is invalid"));
        }
        Err(_) => return None,
    };
    let resource = facts.resource_of(item)?;
    if item.resource.is_custom
        && let Some(definition) = facts.definition_of(item)
    {
        let (_, version) = item.api_version().split_once('/').unwrap_or_default();
        if text(json, "/kind") != definition.kind || !is_label(version) {
            return Some(OTHER_KIND);
        }
    }
    let namespace = text(json, "/metadata/namespace");
    let name = text(json, "/metadata/name");
    let is_at_own_key =
        resource.key(Some(namespace), Some(name)) == item.key && !is_stray(item, facts);
    (!is_at_own_key).then_some(DecodeError::Damaged("its name or namespace differs from its key"))
}

/// Whether an unknown type may come from an older or newer Kubernetes rather than from damage. A
/// stable version that is not served counts as damage, because the API server serves every stable
/// version that it stores.
fn can_be_other_release(kind: &str, item: &Item<'_>, facts: &Facts) -> bool {
    let stored = item.api_version();
    let version = stored.rsplit('/').next().unwrap_or_default();
    let is_preview = version.contains("alpha") || version.contains("beta");
    is_built_in_kind(kind)
        && (is_preview || facts.is_served(stored) || !facts.has(Fact::Stored("apiservices")))
}

/// Whether the text has only the characters that the name of a custom resource's version can have.
fn is_label(text: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    !text.is_empty() && text.chars().all(is_allowed)
}

/// Whether the key has too few or too many segments to belong to an object of its resource. No
/// other object can depend on such a key.
pub(super) fn is_stray(item: &Item<'_>, facts: &Facts) -> bool {
    facts.resource_of(item).is_some_and(|resource| {
        let rest = item.key.strip_prefix(&resource.key(None, None));
        let parts: Vec<_> = rest.unwrap_or_default().split('/').collect();
        parts.len() != 1 + usize::from(resource.is_namespaced) || parts.contains(&"")
    })
}
