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
        let (group, name) = stored.split_once('/')?;
        let Some(definition) = definition else {
            let is_preview = name.contains("alpha") || name.contains("beta");
            let has_stable = built_in(&self.name().kind).is_some_and(|it| !it.is_preview);
            return (is_preview && has_stable).then_some(VersionProblem::Superseded);
        };
        let is_set = |version: &Value, flag| version.get(flag) == Some(&Value::Bool(true));
        let served: Vec<_> =
            list(definition, "/spec/versions").filter(|it| is_set(it, "served")).collect();
        let is_stored = |version: &Value| text(version, "/name") == name;
        let best = served.iter().copied().max_by_key(|it| (is_stored(it), is_set(it, "storage")));
        // Without a webhook, the API server converts an object by changing its `apiVersion`.
        let has_webhook = text(definition, "/spec/conversion/strategy") == "Webhook";
        let Some(version) = best.filter(|it| is_stored(it) || !has_webhook) else {
            return Some(VersionProblem::NotServed);
        };

        // The API server ignores the status of a new object only if it is a subresource.
        let status = version.pointer("/subresources/status");
        let status = status.or_else(|| definition.pointer("/spec/subresources/status"));
        if status.is_some() {
            self.drop_fields(&[], &["status"]);
        }
        self.pruned = prune(&mut self.json, definition, version);

        let api_version = |version: &Value| format!("{group}/{}", text(version, "/name"));
        let served: Vec<_> = served.into_iter().map(api_version).collect();
        self.ownership.replace_versions(&served, &api_version(version));
        if is_stored(version) {
            return None;
        }
        *self.json.get_mut("apiVersion")? = api_version(version).into();
        Some(VersionProblem::Replaced { stored })
    }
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
