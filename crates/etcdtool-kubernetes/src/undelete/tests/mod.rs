//! Single cases of the rules. The simulation checks that no danger is missed; these tests add
//! unreadable objects, false alarms and the advice in messages.

mod dangers;
mod plan;
mod restored;

use kube_objects::ObjectName;

use super::facts::{Facts, Object, Reference, Scale, parents_of};

const NAMESPACE: &str = "/namespaces/shop";
const SET: &str = "/statefulsets/shop/db";
const POD: &str = "/pods/shop/db-0";
const CLAIM: &str = "/persistentvolumeclaims/shop/data-db-0";
const VOLUME: &str = "/persistentvolumes/a";

/// A healthy namespace with a StatefulSet of one pod, whose volume has the policy Delete.
fn shop() -> Facts {
    let mut facts = Facts::default();
    facts.create(NAMESPACE);
    facts.create(SET).scale = Some(scale(1));
    facts.create(POD).owners = vec![reference(SET)];
    facts.create(CLAIM).partner = Some(reference_by_name(VOLUME));
    facts.create(VOLUME).partner = Some(reference(CLAIM));
    facts.edit(VOLUME).destructive_policy = Some("Delete".to_owned());
    facts
}

/// Like [`shop`], while these objects wait for their finalizers.
fn deleting(keys: &[&str]) -> Facts {
    let mut facts = shop();
    for key in keys {
        facts.edit(key).is_deleting = true;
    }
    facts
}

fn scale(replicas: i64) -> Scale {
    Scale { ordinals: 0..replicas, templates: vec!["data".to_owned()], deletes_claims: true }
}

fn reference(key: &str) -> Reference {
    Reference { key: key.to_owned(), uid: key.to_owned() }
}

fn reference_by_name(key: &str) -> Reference {
    Reference { key: key.to_owned(), uid: String::new() }
}

#[track_caller]
fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "{text:?} lacks {part:?}");
}

impl Facts {
    fn create(&mut self, key: &str) -> &mut Object {
        self.0.entry(key.to_owned()).or_insert(Object {
            name: Some(ObjectName::of_key(key)),
            uid: key.to_owned(),
            finalizers: vec!["hold".to_owned()],
            parents: parents_of(key),
            ..Object::default()
        })
    }

    fn edit(&mut self, key: &str) -> &mut Object {
        self.0.get_mut(key).unwrap()
    }

    /// Stores the object with an unknown encryption key, so that it cannot be read.
    fn encrypt(&mut self, key: &str) {
        let problem = Some("encrypted".to_owned());
        let object = Object { parents: parents_of(key), problem, ..Object::default() };
        self.0.insert(key.to_owned(), object);
    }
}
