//! The names of the formats.

use std::path::Path;

use clap::ValueEnum;

/// The suffixes of the compressed files that can be read.
pub(super) const COMPRESSIONS: &[&str] = &[".zst", ".gz", ".xz", ".zip"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum RecordFormat {
    /// A JSON object per line, as written by export and get -o jsonl
    Jsonl,
    /// A line with the key, a line with the value
    Lines,
    /// CSV whose first row names the columns key, value and, if present, lease
    Csv,
    /// Nested maps of a JSON or YAML document: their names, joined by slashes, are the keys
    Tree,
    /// Like tree, for a TOML document
    Toml,
    /// NAME=VALUE lines with shell-style quotes and comments
    Env,
    /// Java properties
    Properties,
    /// A JSON or YAML list of objects with key and value, as in get -o json and get -o yaml
    Records,
    /// Output of etcdctl get -w json
    EtcdctlJson,
    /// Output of etcdctl get -w fields
    EtcdctlFields,
    /// Output of etcdctl get: like lines, with a check for values with line breaks
    EtcdctlGet,
    /// Output of consul kv export
    Consul,
    /// Response of etcd's v2 API for /v2/keys/?recursive=true
    EtcdV2,
    /// A snapshot of etcd, or the data directory of a member
    Snapshot,
    /// A directory: each file is a key, named by its path
    Files,
}

impl RecordFormat {
    /// The value of `--format`.
    pub fn name(self) -> String {
        self.to_possible_value().map(|value| value.get_name().to_owned()).unwrap_or_default()
    }
}

/// If the file extension suggests a format that `export` cannot write, returns that format and a
/// hint.
pub fn unsupported_export_name(path: &Path) -> Option<(&'static str, &'static str)> {
    let lines = "exports are JSON lines: use the extension .jsonl or .jsonl.zst";
    let zstd = "use the extension .zst, or compress standard output with another program";
    match extension(path, &[".zst"])?.as_str() {
        "csv" => Some(("CSV", lines)),
        "yaml" | "yml" => Some(("YAML", lines)),
        "env" | "properties" | "toml" => Some(("this format", lines)),
        "ods" | "tsv" | "xls" | "xlsx" => Some(("a table", lines)),
        "gz" | "xz" | "bz2" | "lz4" | "zip" | "zstd" => Some(("this compression", zstd)),
        _ => None,
    }
}

/// Whether the file name has a YAML extension.
pub fn is_yaml_name(path: &Path) -> bool {
    matches!(extension(path, &[".zst"]).as_deref(), Some("yaml" | "yml"))
}

/// Whether the name has `.env` as a word, as in `.env-local` or `app.env.local`, and no extension
/// that names another format.
pub(super) fn is_env_name(path: &Path) -> bool {
    let others =
        ["csv", "json", "jsonl", "lines", "ndjson", "properties", "toml", "tsv", "yaml", "yml"];
    if extension(path, COMPRESSIONS).is_some_and(|it| others.contains(&&*it)) {
        return false;
    }
    let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    name.split(".env").skip(1).any(|rest| !rest.starts_with(char::is_alphanumeric))
}

/// Whether the name has the extension of a text format.
pub(crate) fn is_text_name(path: &Path) -> bool {
    let extensions =
        ["csv", "env", "json", "jsonl", "lines", "properties", "toml", "tsv", "txt", "yaml", "yml"];
    extension(path, COMPRESSIONS).is_some_and(|it| extensions.contains(&&*it))
}

/// Whether the name has the extension of a snapshot.
pub(crate) fn is_snapshot_name(path: &Path) -> bool {
    extension(path, COMPRESSIONS).is_some_and(|it| it == "db")
}

/// The file extension in lower case, ignoring a trailing suffix from `compressions`.
pub(super) fn extension(path: &Path, compressions: &[&str]) -> Option<String> {
    let name = path.file_name()?.to_string_lossy().to_lowercase();
    let name = compressions.iter().find_map(|suffix| name.strip_suffix(suffix)).unwrap_or(&name);
    Some(name.rsplit_once('.')?.1.to_owned())
}
