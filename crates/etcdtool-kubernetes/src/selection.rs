//! Objects as a user names them: `cm/settings`, `deploy web`, `pods,services`.

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::{Error, Result};
use kube_objects::{LabelSelector, Resource};

use crate::{ObjectRange, ObjectReader};

/// The namespace without `-n`, as for kubectl.
const DEFAULT_NAMESPACE: &str = "default";

/// What the command line selects.
#[derive(Clone, Debug, Default)]
pub struct Selection {
    /// The selected kinds, each with an object name if one was given.
    words: Vec<(String, Option<String>)>,
    /// The selected namespace; `None` for all.
    namespace: Option<String>,
    labels: Option<LabelSelector>,
}

/// A part of the selection.
#[derive(Clone, Debug)]
pub struct Selected {
    pub range: ObjectRange,
    /// The object's description for messages, such as `pod web in the namespace shop`; `None` if
    /// the user gave no name.
    pub named: Option<String>,
}

impl Selection {
    /// Reads words in one of kubectl's forms: `KIND[,KIND] [NAME...]` or `KIND/NAME...`. Without
    /// words, every kind is selected.
    pub fn parse(words: &[String]) -> Result<Self> {
        let with_slash = words.iter().filter(|word| word.contains('/')).count();
        let words = if with_slash == 0 {
            let Some((kinds, names)) = words.split_first() else {
                return Ok(Self::default());
            };
            let of_kind = |kind: &str| match names {
                [] => vec![(kind.to_owned(), None)],
                names => names.iter().map(|name| (kind.to_owned(), Some(name.clone()))).collect(),
            };
            kinds.split(',').flat_map(of_kind).collect()
        } else if with_slash == words.len() {
            let split = |word: &String| {
                let (kind, name) = word.split_once('/').unwrap_or_default();
                (kind.to_owned(), Some(name.to_owned()))
            };
            words.iter().map(split).collect()
        } else {
            let message = "KIND/NAME cannot be mixed with other arguments";
            return Err(Error::usage(message)
                .hint("use KIND/NAME for each object, or one KIND followed by names"));
        };

        let selection = Self { words, ..Self::default() };
        let is_empty = |(kind, name): &(String, Option<String>)| {
            kind.is_empty()
                || name.as_ref().is_some_and(|name| name.is_empty() || name.contains('/'))
        };
        if selection.words.iter().any(is_empty) {
            return Err(
                Error::usage("a kind or a name is missing").hint("for example: cm/settings")
            );
        }
        Ok(selection)
    }

    /// Selects the objects of one namespace, by default `default`, or of all.
    #[must_use]
    pub fn in_namespace(self, namespace: Option<&str>, all: bool) -> Self {
        let namespace = (!all).then(|| namespace.unwrap_or(DEFAULT_NAMESPACE).to_owned());
        Self { namespace, ..self }
    }

    #[must_use]
    pub fn with_labels(self, labels: Option<LabelSelector>) -> Self {
        Self { labels, ..self }
    }

    /// Whether one object is named.
    pub fn is_single(&self) -> bool {
        matches!(self.words.as_slice(), [(_, Some(_))]) && self.labels.is_none()
    }

    /// The key of the only selected object, if its kind is built in.
    pub fn single_key(&self) -> Option<String> {
        let [(kind, Some(name))] = self.words.as_slice() else {
            return None;
        };
        let resource = Resource::built_in().find(|it| it.is_named(kind) && !it.is_preview)?;
        let range = self.select(resource, Some(name)).range;
        range.is_single.then_some(range.key)
    }

    /// Resolves the selection to key ranges. Custom kinds are looked up in the CRDs.
    pub async fn resolve(&self, reader: &ObjectReader) -> Result<Vec<Selected>> {
        if self.words.is_empty() {
            let range = ObjectRange {
                namespace: self.namespace.clone(),
                labels: self.labels.clone(),
                ..ObjectRange::all()
            };
            return Ok(vec![Selected { range, named: None }]);
        }

        let (previews, mut resources): (Vec<_>, Vec<_>) =
            Resource::built_in().cloned().partition(|it| it.is_preview);
        let is_built_in = |(kind, _): &(String, _)| resources.iter().any(|it| it.is_named(kind));
        if !self.words.iter().all(is_built_in) {
            resources.extend(definitions(reader).await?);
        }
        // Try preview kinds last: most clusters do not serve them, so `workloads` or `podgroups`
        // usually means a custom kind.
        resources.extend(previews);

        let selected = self.words.iter().map(|(kind, name)| {
            let Some(resource) = resources.iter().find(|it| it.is_named(kind)) else {
                let message = format!("there is no kind '{kind}' under {}", reader.prefix());
                return Err(Error::new(Kind::NotFound, message).hint(if kind == "all" {
                    "list the kinds, for example deploy,svc,cm; 'kube get' and 'kube log' select every kind by default".into()
                } else {
                    message!(
                        "run `{}` to list custom kinds, or use --etcd-prefix to select another prefix",
                        Suggestion::on_cluster("kube get crd")
                    )
                }));
            };
            Ok(self.select(resource, name.as_deref()))
        });
        selected.collect()
    }

    fn select(&self, resource: &Resource, name: Option<&str>) -> Selected {
        let namespace = if resource.is_namespaced { self.namespace.as_deref() } else { None };
        let has_key = name.is_some() && (namespace.is_some() || !resource.is_namespaced);
        let named = name.map(|name| {
            let place = namespace.map(|namespace| format!(" in the namespace {namespace}"));
            format!("{} {name}{}", resource.singular, place.unwrap_or_default())
        });
        Selected {
            range: ObjectRange {
                key: resource.key(namespace, name),
                is_single: has_key,
                namespace: namespace.map(str::to_owned),
                name: name.map(str::to_owned),
                labels: self.labels.clone(),
            },
            named,
        }
    }
}

/// The custom resources that the cluster defines.
async fn definitions(reader: &ObjectReader) -> Result<Vec<Resource>> {
    let range = ObjectRange::of_kind("customresourcedefinitions");
    let mut found = Vec::new();
    reader
        .each(&range, |object| {
            found.extend(object.content.ok().as_ref().and_then(Resource::of_definition));
            Ok(())
        })
        .await?;
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_have_the_forms_of_kubectl() {
        let parse = |line: &str| {
            let words: Vec<_> = line.split_whitespace().map(str::to_owned).collect();
            let parsed = Selection::parse(&words).map_err(|_| ())?;
            let words = parsed.words.into_iter();
            Ok(words.map(|(kind, name)| kind + ":" + &name.unwrap_or_default()).collect::<Vec<_>>())
        };
        for (line, expected) in [
            ("", &[][..]),
            ("pods,svc", &["pods:", "svc:"]),
            ("deploy web db", &["deploy:web", "deploy:db"]),
            ("cm/a secret/b", &["cm:a", "secret:b"]),
        ] {
            assert_eq!(
                parse(line),
                Ok(expected.iter().map(|it| (*it).to_owned()).collect()),
                "{line}"
            );
        }
        for wrong in ["cm/a b", "cm/", "/a", "cm/a/b", "cm,"] {
            assert_eq!(parse(wrong), Err(()), "{wrong}");
        }
    }
}
