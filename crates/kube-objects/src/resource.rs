//! Names of kinds, and the keys of their objects.

use std::sync::LazyLock;

use serde_json::Value;

/// The built-in resources, in the format that `types/README.md` describes. The module `k8s.io/api`
/// lacks the last two.
const BUILT_IN: &str = concat!(
    include_str!("../types/resources.txt"),
    "apiservices apiservice apiregistration.k8s.io cluster stable\n",
    "customresourcedefinitions customresourcedefinition apiextensions.k8s.io cluster stable\n",
);

/// Short names as `SHORT-NAME=PLURAL`. They are listed here because they exist only in the API
/// server's code.
const SHORT_NAMES: &str = "\
csr=certificatesigningrequests cm=configmaps cj=cronjobs crd=customresourcedefinitions \
crds=customresourcedefinitions ds=daemonsets deploy=deployments ep=endpoints ev=events \
hpa=horizontalpodautoscalers ing=ingresses ip=ipaddresses limits=limitranges ns=namespaces \
netpol=networkpolicies no=nodes pvc=persistentvolumeclaims pv=persistentvolumes pdb=poddisruptionbudgets \
po=pods pc=priorityclasses rs=replicasets rc=replicationcontrollers quota=resourcequotas sa=serviceaccounts \
svc=services sts=statefulsets sc=storageclasses vac=volumeattributesclasses";

/// The resources whose key path differs from their plural.
const PATHS: &[(&str, &str)] = &[
    ("endpoints", "services/endpoints"),
    ("ingresses", "ingress"),
    ("nodes", "minions"),
    ("replicationcontrollers", "controllers"),
    ("services", "services/specs"),
];

/// The groups whose name is in the keys of their built-in resources.
const GROUPS_IN_KEYS: &[&str] = &["apiextensions.k8s.io", "apiregistration.k8s.io"];

/// A kind of objects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resource {
    /// The name in the API, for example `deployments`.
    pub plural: String,
    /// The kind in lower case.
    pub singular: String,
    /// The API group; empty for the core group.
    pub group: String,
    /// Whether its objects belong to namespaces.
    pub is_namespaced: bool,
    /// Whether it has only alpha and beta versions, which most clusters do not serve.
    pub is_preview: bool,
    other_names: Vec<String>,
    path: String,
}

impl Resource {
    /// The built-in resources.
    pub fn built_in() -> impl Iterator<Item = &'static Self> {
        static RESOURCES: LazyLock<Vec<Resource>> =
            LazyLock::new(|| Resource::parse(BUILT_IN).collect());
        RESOURCES.iter()
    }

    fn parse(table: &str) -> impl Iterator<Item = Self> {
        table.lines().filter_map(|line| {
            let mut words = line.split(' ');
            let mut word = || words.next();
            let plural = word()?;
            let singular = word()?;
            let group = word()?;
            let scope = word()?;
            let short_names = SHORT_NAMES
                .split(' ')
                .filter_map(|it| it.split_once('='))
                .filter(|(_, of)| *of == plural);
            let group = if group == "-" { "" } else { group };
            let renamed = PATHS.iter().find(|(name, _)| *name == plural);
            let path = match renamed {
                Some((_, path)) => (*path).to_owned(),
                None if GROUPS_IN_KEYS.contains(&group) => format!("{group}/{plural}"),
                None => plural.to_owned(),
            };
            Some(Self {
                plural: plural.to_owned(),
                singular: singular.to_owned(),
                group: group.to_owned(),
                is_namespaced: scope == "ns",
                is_preview: word()? == "preview",
                other_names: short_names.map(|(name, _)| name.to_owned()).collect(),
                path,
            })
        })
    }

    /// Whether this group has built-in resources, whose keys can begin with it.
    #[must_use]
    pub fn has_group(group: &str) -> bool {
        GROUPS_IN_KEYS.contains(&group)
    }

    /// The resource that a `CustomResourceDefinition` defines.
    #[must_use]
    pub fn of_definition(definition: &Value) -> Option<Self> {
        let spec = definition.get("spec")?;
        let text = |value: &Value| value.as_str().map(str::to_owned);
        let group = text(spec.get("group")?)?;
        let names = spec.get("names")?;
        let plural = text(names.get("plural")?)?;
        let short_names = names.get("shortNames").and_then(Value::as_array);
        let other_names = short_names.into_iter().flatten().chain(names.get("singular"));
        Some(Self {
            singular: text(names.get("kind")?)?.to_lowercase(),
            is_namespaced: spec.get("scope")? == "Namespaced",
            is_preview: false,
            other_names: other_names.filter_map(text).collect(),
            path: format!("{group}/{plural}"),
            plural,
            group,
        })
    }

    /// Whether a user means this resource: its plural, singular or short name, in any case, also
    /// with the group or with version and group. Only one version is stored, so any version selects
    /// it.
    #[must_use]
    pub fn is_named(&self, word: &str) -> bool {
        let word = word.to_lowercase();
        let (name, group) = word.split_once('.').unwrap_or((&word, ""));
        let is_name = name == self.plural || name == self.singular;
        (is_name || self.other_names.iter().any(|other| other == name))
            && (group.is_empty()
                || group == self.group
                || after_version(group) == Some(&self.group))
    }

    /// The key of an object below the API server's prefix, or the common key prefix of several
    /// objects.
    #[must_use]
    pub fn key(&self, namespace: Option<&str>, name: Option<&str>) -> String {
        let mut key = format!("/{}/", self.path);
        if self.is_namespaced {
            let Some(namespace) = namespace else {
                return key;
            };
            key += namespace;
            key.push('/');
        }
        key + name.unwrap_or_default()
    }
}

/// The group in `VERSION.GROUP`.
fn after_version(text: &str) -> Option<&str> {
    let (version, group) = text.split_once('.').unwrap_or((text, ""));
    let number = version.strip_prefix('v')?;
    number.starts_with(|c: char| c.is_ascii_digit()).then_some(group)
}

/// The identity of an object.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ObjectName {
    /// The kind in lower case with its group, as in `kubectl get -o name`: `deployment.apps`.
    pub kind: String,
    /// The namespace; `None` for cluster-scoped objects.
    pub namespace: Option<String>,
    /// The name.
    pub name: String,
}

impl ObjectName {
    /// The identity of a decoded object.
    #[must_use]
    pub fn of(object: &Value) -> Self {
        let text =
            |value: Option<&Value>| value.and_then(Value::as_str).unwrap_or_default().to_owned();
        let metadata = |name| object.get("metadata").and_then(|it| it.get(name));
        let kind = text(object.get("kind")).to_lowercase();
        let api_version = text(object.get("apiVersion"));
        let kind = match api_version.split_once('/') {
            Some((group, _)) => format!("{kind}.{group}"),
            None => kind,
        };
        Self {
            kind,
            namespace: metadata("namespace").map(|namespace| text(Some(namespace))),
            name: text(metadata("name")),
        }
    }

    /// The identity of an object that cannot be decoded, from its key below the API server's
    /// prefix. The kind of a custom resource is its plural.
    #[must_use]
    pub fn of_key(key: &str) -> Self {
        let (path, name) = key.trim_start_matches('/').rsplit_once('/').unwrap_or(("", key));
        let name = name.to_owned();
        for resource in Resource::built_in() {
            let namespace = match path.strip_prefix(resource.path.as_str()) {
                Some("") => None,
                Some(rest) if rest.starts_with('/') => rest.get(1..).map(str::to_owned),
                _ => continue,
            };
            let dot = if resource.group.is_empty() { "" } else { "." };
            let kind = format!("{}{dot}{}", resource.singular, resource.group);
            return Self { kind, namespace, name };
        }
        let mut parts = path.split('/');
        let first = parts.next().unwrap_or_default();
        // The group of a custom resource has a dot. Keys of other resources begin with their
        // plural.
        let kind = if first.contains('.')
            && let Some(plural) = parts.next()
        {
            format!("{plural}.{first}")
        } else {
            first.to_owned()
        };
        Self { kind, namespace: parts.next().map(str::to_owned), name }
    }
}

/// A time in the metadata of an object, such as `creationTimestamp`, in seconds since 1970.
#[must_use]
pub fn metadata_time(object: &Value, field: &str) -> Option<i64> {
    let text = object.get("metadata")?.get(field)?.as_str()?;
    let mut numbers = text.split(['-', 'T', ':', 'Z']).map(str::parse::<u16>);
    let mut number = || numbers.next()?.ok();
    let year = number()?;
    let month = u8::try_from(number()?).ok()?;
    let day = u8::try_from(number()?).ok()?;
    let date = time::Date::from_calendar_date(year.into(), month.try_into().ok()?, day).ok()?;
    let time = [number()?, number()?, number()?].map(i64::from);
    let [hours, minutes, seconds] = time;
    let midnight = date.midnight().assume_utc().unix_timestamp();
    Some(midnight + hours * 3600 + minutes * 60 + seconds)
}

impl std::fmt::Display for ObjectName {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}/{}", self.kind, self.name)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn find(word: &str) -> &'static Resource {
        Resource::built_in().find(|it| it.is_named(word)).unwrap()
    }

    #[test]
    fn kinds_have_the_names_of_kubectl() {
        for (word, key) in [
            ("cm", "/configmaps/shop/a"),
            ("Deployment", "/deployments/shop/a"),
            ("deploy.apps", "/deployments/shop/a"),
            ("deployments.v1.apps", "/deployments/shop/a"),
            ("pods.v1.", "/pods/shop/a"),
            ("leasecandidates", "/leasecandidates/shop/a"),
            ("svc", "/services/specs/shop/a"),
            ("ep", "/services/endpoints/shop/a"),
            ("ing", "/ingress/shop/a"),
            ("no", "/minions/a"),
            ("crd", "/apiextensions.k8s.io/customresourcedefinitions/a"),
        ] {
            assert_eq!(find(word).key(Some("shop"), Some("a")), key);
        }
        assert_eq!(find("rc").key(None, None), "/controllers/");
        assert!(Resource::built_in().all(|it| !it.is_named("deployments.extensions")));
    }

    #[test]
    fn a_definition_names_its_resource() {
        let names = json!({"plural": "widgets", "singular": "gizmo", "kind": "Widget", "shortNames": ["wd"]});
        let spec = json!({"group": "example.com", "scope": "Namespaced", "names": names});
        let widget = Resource::of_definition(&json!({"spec": spec})).unwrap();
        assert!(
            ["wd", "widget", "gizmo", "widgets.example.com", "widgets.v1beta1.example.com"]
                .iter()
                .all(|it| widget.is_named(it))
        );
        assert_eq!(widget.key(Some("shop"), None), "/example.com/widgets/shop/");
    }

    #[test]
    fn times_are_seconds_since_1970() {
        let object = |time| json!({"metadata": {"creationTimestamp": time}});
        let time = |object: &Value| metadata_time(object, "creationTimestamp");
        assert_eq!(time(&object("2026-12-23T18:18:07Z")), Some(1_798_049_887));
        assert_eq!(time(&object("2026-13-23T18:18:07Z")), None);
    }

    #[test]
    fn keys_have_the_names_of_their_objects() {
        for (key, kind, namespace, name) in [
            ("/secrets/shop/a", "secret", Some("shop"), "a"),
            ("/routes/shop/a", "routes", Some("shop"), "a"),
            ("/minions/n1", "node", None, "n1"),
            ("/services/specs/shop/web", "service", Some("shop"), "web"),
            ("/deployments/shop/web", "deployment.apps", Some("shop"), "web"),
            ("/example.com/widgets/shop/left", "widgets.example.com", Some("shop"), "left"),
            ("/example.com/gadgets/all", "gadgets.example.com", None, "all"),
        ] {
            let found = ObjectName::of_key(key);
            let expected = (kind, namespace, name);
            assert_eq!((&*found.kind, found.namespace.as_deref(), &*found.name), expected);
        }
    }
}
