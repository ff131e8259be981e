//! Value previews, which a wide window shows beside the keys.

use std::collections::HashMap;

#[derive(Default)]
pub(super) struct Previews(HashMap<Vec<u8>, Preview>);

#[derive(Default)]
struct Preview {
    /// The preview. After a change, the old text stays until the new one is loaded, so that the row
    /// does not flicker.
    text: String,
    /// Whether the value was requested since its last change.
    is_requested: bool,
}

impl Previews {
    pub(super) fn get(&self, key: &[u8]) -> &str {
        self.0.get(key).map_or("", |preview| &preview.text)
    }

    /// Forgets the keys that are not visible, and returns the visible ones that must be loaded,
    /// each only once.
    pub(super) fn take_missing(&mut self, visible: &[&[u8]]) -> Vec<Vec<u8>> {
        self.0.retain(|key, _| visible.contains(&key.as_slice()));
        let mut missing = Vec::new();
        for key in visible {
            let preview = self.0.entry(key.to_vec()).or_default();
            if !preview.is_requested {
                preview.is_requested = true;
                missing.push(key.to_vec());
            }
        }
        missing
    }

    pub(super) fn set(&mut self, key: &[u8], text: String) {
        if let Some(preview) = self.0.get_mut(key) {
            preview.text = text;
        }
    }

    pub(super) fn outdate(&mut self, key: &[u8]) {
        if let Some(preview) = self.0.get_mut(key) {
            preview.is_requested = false;
        }
    }

    pub(super) fn outdate_all(&mut self) {
        for preview in self.0.values_mut() {
            preview.is_requested = false;
        }
    }
}
