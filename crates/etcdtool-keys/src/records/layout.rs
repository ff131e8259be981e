//! Maps the paths in a directory to the names of keys, and back.

use clap::ValueEnum;

use super::RecordFormat;

/// The extensions of documents. The first [`TREES`] can be converted to JSON.
const EXTENSIONS: [(&str, RecordFormat); 6] = [
    (".yaml", RecordFormat::Tree),
    (".yml", RecordFormat::Tree),
    (".json", RecordFormat::Tree),
    (".toml", RecordFormat::Toml),
    (".env", RecordFormat::Env),
    (".properties", RecordFormat::Properties),
];
const TREES: usize = 4;

/// How the files in a directory become keys.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum Layout {
    /// Each file is one key with the file's bytes: cart.yaml
    #[default]
    Raw,
    /// Each setting in a document is a key: cart/port
    Expand,
    /// Each document is one key with JSON text: cart
    Json,
    /// Like json, but the stored fields that no document names are kept
    Merge,
}

impl Layout {
    /// Whether each document is one key with JSON text.
    pub fn gives_json(self) -> bool {
        matches!(self, Self::Json | Self::Merge)
    }

    fn extensions(self) -> impl Iterator<Item = (&'static str, RecordFormat)> {
        EXTENSIONS.into_iter().take(match self {
            Self::Raw => 0,
            Self::Expand => EXTENSIONS.len(),
            Self::Json | Self::Merge => TREES,
        })
    }

    /// If the file is a document, returns its path without the extension, and its format.
    pub(crate) fn document(self, path: &[u8]) -> Option<(&[u8], RecordFormat)> {
        self.extensions().find_map(|(extension, format)| {
            let (name, end) = path.split_at(path.len().checked_sub(extension.len())?);
            (is_stem(name) && end.eq_ignore_ascii_case(extension.as_bytes()))
                .then_some((name, format))
        })
    }

    /// The common beginning of the names of all keys that this file gives.
    pub(crate) fn beginning(self, path: &[u8]) -> Vec<u8> {
        match self.document(path) {
            Some((name, _)) if self == Self::Expand => [name, b"/"].concat(),
            Some((name, _)) => name.to_vec(),
            None => path.to_vec(),
        }
    }

    /// The paths of all files that could give the key with this name.
    pub(crate) fn files_for(self, name: &[u8]) -> Vec<Vec<u8>> {
        let stems = match self {
            Self::Raw | Self::Json | Self::Merge => vec![name],
            Self::Expand => {
                memchr::memchr_iter(b'/', name).map(|slash| name.split_at(slash).0).collect()
            }
        };
        let mut paths = vec![name.to_vec()];
        for stem in stems.into_iter().filter(|stem| is_stem(stem)) {
            paths.extend(self.extensions().map(|(end, _)| [stem, end.as_bytes()].concat()));
        }
        paths
    }
}

/// Whether a document can have this path before its extension. A file named `.env` is not one.
fn is_stem(path: &[u8]) -> bool {
    !path.is_empty() && !path.ends_with(b"/")
}
