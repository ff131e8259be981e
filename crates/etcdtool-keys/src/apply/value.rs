//! The wanted value of a key, which can depend on the stored one.

use std::borrow::Cow;

use super::document::Document;
use crate::records::JsonValue;

pub(super) enum Value<'a> {
    /// From a raw file, a flat format or `--set`.
    Single(Cow<'a, [u8]>),
    /// From a document with nested names.
    Tree(&'a [u8], &'a Document),
    Json(Box<Cow<'a, JsonValue>>),
    /// The merge patches for the stored value. They are applied one after the other, because
    /// merging them first would lose the `null` of an overlay.
    Patches(Vec<&'a JsonValue>),
}

/// What a stored value needs.
pub(super) enum Update<'a> {
    /// No write. Programs rewrite their JSON, so only its meaning counts.
    Equal,
    To(Cow<'a, [u8]>),
    /// The stored value is not a JSON object, so the patches would replace all of it with this.
    Unmergeable(Cow<'a, [u8]>),
}

impl Value<'_> {
    /// The value for a key that does not exist yet.
    pub(super) fn when_new(&self) -> Cow<'_, [u8]> {
        match self {
            Self::Single(bytes) => Cow::Borrowed(bytes),
            Self::Tree(bytes, _) => Cow::Borrowed(bytes),
            Self::Json(json) => text_of(json),
            Self::Patches(patches) => text_of(&patched(JsonValue::empty_map(), patches)),
        }
    }

    pub(super) fn update_of(&self, stored: &[u8]) -> Update<'_> {
        if let Self::Patches(patches) = self {
            let Some(stored) = JsonValue::of_stored(stored).filter(JsonValue::is_map) else {
                return Update::Unmergeable(self.when_new());
            };
            let wanted = patched(stored.clone(), patches);
            return if wanted == stored { Update::Equal } else { Update::To(text_of(&wanted)) };
        }

        let wanted = self.when_new();
        let has_same_meaning = || match self {
            Self::Json(json) => JsonValue::of_stored(stored).is_some_and(|it| it == ***json),
            _ => false,
        };
        if *wanted == *stored || has_same_meaning() { Update::Equal } else { Update::To(wanted) }
    }
}

fn patched(mut json: JsonValue, patches: &[&JsonValue]) -> JsonValue {
    for patch in patches {
        json.patch(patch);
    }
    json
}

fn text_of(json: &JsonValue) -> Cow<'static, [u8]> {
    json.to_text().into_bytes().into()
}
