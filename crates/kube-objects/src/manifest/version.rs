//! The version of a manifest. An object stays in the version of its last write, which the API
//! server may not serve any more.

use serde_json::Value;

use super::left_out::{list, text};
use super::pruning::prune;
use super::{Manifest, built_in};

/// The reason why a manifest has, or needs, another version than the stored object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VersionProblem {
    /// The stored version is not served. The manifest has a served one, as the API server would
    /// have returned it.
    Replaced {
        /// The stored version.
        stored: String,
    },
    /// The version is not served, and only a webhook could convert the object.
    NotServed,
    /// An alpha or beta version of a built-in kind that has a stable one.
    Superseded,
}

impl Manifest {
    /// The `apiVersion`.
    #[must_use]
    pub fn version(&self) -> &str {
        text(&self.json, "/apiVersion")
    }

    /// Adapts the version and the fields of a custom resource to its definition. Other objects have
    /// no definition.
    pub fn adapt(&mut self, definition: Option<&Value>) -> Option<VersionProblem> {
        let stored = self.version().to_owned();
        let (group, stored_name) = stored.split_once('/')?;
        let Some(definition) = definition else {
            return self.is_superseded(stored_name).then_some(VersionProblem::Superseded);
        };
        let Some(version) = choose_version(definition, stored_name) else {
            return Some(VersionProblem::NotServed);
        };

        // The API server ignores the status of a new object only if it is a subresource.
        if has_status_subresource(definition, version) {
            self.drop_fields(&[], &["status"]);
        }
        self.pruned = prune(&mut self.json, definition, version);

        let chosen = api_version(group, version);
        let served: Vec<_> = served_versions(definition).map(|it| api_version(group, it)).collect();
        self.ownership.replace_versions(&served, &chosen);

        if chosen == stored {
            return None;
        }
        *self.json.get_mut("apiVersion")? = chosen.into();
        Some(VersionProblem::Replaced { stored })
    }

    /// Whether this is an alpha or beta version of a built-in kind that has a stable one.
    fn is_superseded(&self, version_name: &str) -> bool {
        let is_preview = version_name.contains("alpha") || version_name.contains("beta");
        let has_stable = built_in(&self.name().kind).is_some_and(|it| !it.is_preview);
        is_preview && has_stable
    }
}

/// Chooses a served version for the manifest: the object's own, or else the definition's storage
/// version, or else the last one. `None` if there is none that the object can be converted to.
fn choose_version<'a>(definition: &'a Value, stored_name: &str) -> Option<&'a Value> {
    let is_own = |version: &Value| text(version, "/name") == stored_name;
    let best = served_versions(definition).max_by_key(|it| (is_own(it), is_set(it, "storage")))?;

    // Without a webhook, the API server converts an object by changing its `apiVersion`.
    let has_webhook = text(definition, "/spec/conversion/strategy") == "Webhook";
    if has_webhook && !is_own(best) {
        return None;
    }
    Some(best)
}

fn served_versions(definition: &Value) -> impl Iterator<Item = &Value> {
    list(definition, "/spec/versions").filter(|version| is_set(version, "served"))
}

fn is_set(version: &Value, flag: &str) -> bool {
    version.get(flag) == Some(&Value::Bool(true))
}

fn has_status_subresource(definition: &Value, version: &Value) -> bool {
    version.pointer("/subresources/status").is_some()
        || definition.pointer("/spec/subresources/status").is_some()
}

fn api_version(group: &str, version: &Value) -> String {
    format!("{group}/{}", text(version, "/name"))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn thing(version: &str) -> Manifest {
        let version = format!("example.com/{version}");
        Manifest::of(json!({"apiVersion": version, "kind": "Thing", "status": {"count": 1}}))
    }

    #[test]
    fn status_is_dropped_only_if_it_is_a_subresource() {
        let status = json!({"status": {}});
        let versions = json!([{"name": "v1", "served": true}, {"name": "v2", "served": true, "subresources": status}]);
        let separate = json!({"spec": {"versions": versions}});
        let common = json!({"spec": {"versions": versions, "subresources": status}});
        for (version, definition, is_dropped) in [
            ("v1", None, false),
            ("v1", Some(&separate), false),
            ("v2", Some(&separate), true),
            ("v1", Some(&common), true),
        ] {
            let mut thing = thing(version);
            assert_eq!(thing.adapt(definition), None);
            assert_eq!(thing.json().get("status").is_none(), is_dropped);
            assert_eq!(thing.dropped() == ["status"], is_dropped);
        }
    }

    #[test]
    fn a_version_that_is_not_served_is_replaced_or_reported() {
        let versions = json!([
            {"name": "v1", "served": false}, {"name": "v2", "served": true, "storage": true}, {"name": "v3", "served": true},
        ]);
        let stored = "example.com/v1".to_owned();
        for (strategy, version, expected, problem) in [
            ("None", "v1", "v2", Some(VersionProblem::Replaced { stored })),
            ("Webhook", "v1", "v1", Some(VersionProblem::NotServed)),
            ("Webhook", "v3", "v3", None),
        ] {
            let spec = json!({"versions": versions, "conversion": {"strategy": strategy}});
            let mut thing = thing(version);
            assert_eq!(thing.adapt(Some(&json!({"spec": spec}))), problem);
            assert_eq!(thing.version(), format!("example.com/{expected}"));
        }
        assert_eq!(thing("v1beta1").adapt(None), None);
        let mut job = Manifest::of(json!({"apiVersion": "batch/v1beta1", "kind": "CronJob"}));
        assert_eq!(job.adapt(None), Some(VersionProblem::Superseded));
    }
}
