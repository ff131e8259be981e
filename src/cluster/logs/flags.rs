//! The flags that a member logs at its start.

use super::entry::Entry;

/// The flags of the member. A start that fails early does not log them, so they can be of an earlier one.
#[derive(Clone, Debug, Default)]
pub struct Flags {
    pub name: Option<String>,
    pub data_dir: Option<String>,
    pub wal_dir: Option<String>,
    pub peer_urls: Vec<String>,
}

impl Flags {
    pub(super) fn update(&mut self, entry: &Entry<'_>) {
        let text = |start| entry.message.strip_prefix(start).map(str::to_owned);
        for (flag, field, start) in [
            (&mut self.name, "name", "name = "),
            (&mut self.data_dir, "data-dir", "data dir = "),
            (&mut self.wal_dir, "wal-dir", "dedicated WAL dir = "),
        ] {
            if let Some(value) = entry.field(field).or_else(|| text(start)) {
                *flag = Some(value).filter(|value| !value.is_empty());
            }
        }
        let in_text = || {
            Some(
                text("initial advertise peer URLs = ")?
                    .split(',')
                    .map(str::to_owned)
                    .collect(),
            )
        };
        if let Some(urls) = entry.field_ending("advertise-peer-urls").or_else(in_text) {
            self.peer_urls = urls;
        }
    }
}
