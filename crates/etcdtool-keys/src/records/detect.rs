//! Detects a file's format from its first bytes and its name.

mod sample;
pub(super) mod two_readings;

use std::path::Path;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcdtool_client::base::files::{EXPORT_START, peek_until};

pub(super) use self::sample::Sample;
use self::sample::{Node, SAMPLE};
use self::two_readings::check_guessed_list;
use super::etcdctl::{folder, is_likely_key};
use super::format::is_env_name;
use super::{
    Input, Problem, ReadOptions, RecordError, RecordFormat, Records, Remedy, document, env,
};

/// Returns the format and the whole input. `options` can set the format, but exports are always
/// detected.
pub(super) fn detect<'r>(
    input: Input<'r>,
    options: &ReadOptions,
) -> Result<(RecordFormat, Input<'r>), RecordError> {
    let is_export = |start: &[u8]| start.starts_with(EXPORT_START);
    let length = match options.format {
        Some(_) => EXPORT_START.len(),
        None => SAMPLE,
    };
    // JSON lines may arrive slowly, so decide after the first line instead of waiting for a full
    // sample.
    let is_enough = |start: &[u8]| is_export(start) || begins_with_record(start, &options.name);
    let peeked = peek_until(input, length, is_enough);
    let (start, input) = peeked.map_err(|error| RecordError::unreadable(1, error))?;

    // Refuse empty input, which probably comes from a failed program. An empty .env file is fine:
    // it just sets no variables.
    let is_empty = start.len() < SAMPLE && start.trim_ascii().is_empty();
    if options.format.is_none() && is_empty && !is_env_name(&options.name) {
        return Err(RecordError::new(1, Problem::Empty));
    }

    let format = match options.format {
        _ if is_export(&start) => RecordFormat::Jsonl,
        Some(format) => format,
        None if options.columns.is_some() => RecordFormat::Csv,
        None => match format_of(&Sample::new(&start, &options.name))? {
            RecordFormat::Records => {
                return Ok((RecordFormat::Records, check_guessed_list(Box::new(input))?));
            }
            format => format,
        },
    };
    Ok((format, Box::new(input)))
}

/// Whether the first line is a record, and the file name doesn't show another format.
fn begins_with_record(start: &[u8], name: &Path) -> bool {
    let end = start.iter().position(|byte| *byte == b'\n');
    let line = end.and_then(|end| start.get(..end));
    line.is_some_and(|line| {
        let format = format_of(&Sample::new(line, name));
        matches!(format, Ok(RecordFormat::Jsonl))
    })
}

enum Detector {
    Content(fn(&Sample<'_>) -> bool),
    Extension(&'static [&'static str]),
}

use Detector::{Content, Extension};

/// A kind of file that cannot be imported, and a hint.
type Unsupported = (&'static str, &'static str);

/// The detection rules. The first match wins: unambiguous content comes first, then the file
/// extension, then likely content.
#[rustfmt::skip]
const DETECTORS: &[(Detector, Result<RecordFormat, Unsupported>)] = &[
    (Content(|sample| sample.text.get(16..20) == Some(&etcd_files::MAGIC.to_le_bytes())), Err(("an etcd snapshot",
        "pass the file name instead of using standard input"))),
    // The spreadsheet format from before 2007. Newer spreadsheets are zip archives.
    (Content(|sample| sample.text.starts_with(b"\xd0\xcf\x11\xe0")), Err(("a spreadsheet",
        "save the sheet as CSV, and import that"))),
    (Content(|sample| matches!(sample.text, [1..=127, 0, 1..=127, 0, ..] | [0, 1..=127, 0, 1..=127, ..])), Err(("binary data, or UTF-16 without a byte-order mark",
        "specify its encoding with --encoding utf-16le or --encoding utf-16be"))),
    (Content(|sample| sample.text.trim_ascii_start().starts_with(b"```")), Err(("a Markdown code block",
        "remove the lines that begin with ```"))),
    (Content(|sample| sample.document.has("apiVersion") && sample.document.has("kind")), Err(("a Kubernetes manifest",
        "create its objects with `kubectl apply`; --format tree imports its fields as keys"))),
    (Content(|sample| sample.document.has("errorCode") && sample.document.has("cause")), Err(("an etcd error message",
        "read the keys again, from the path /v2/keys/?recursive=true"))),
    (Content(|sample| sample.document.has("mod_revision") && sample.document.has("old_object_base64")), Err(("a file written by `kube undelete`; importing its values would resume the deletions and could destroy disks",
        "if you do want to delete an object, use `kubectl delete`"))),
    (Content(is_etcd_v2), Ok(RecordFormat::EtcdV2)),
    (Content(is_etcdctl_json), Ok(RecordFormat::EtcdctlJson)),
    (Content(|sample| is_response(sample) && !sample.document.has("kvs")), Err(("an etcd response without keys",
        "import the output of `etcdctl get` with -w json"))),
    (Content(is_jsonl), Ok(RecordFormat::Jsonl)),
    (Content(is_consul), Ok(RecordFormat::Consul)),
    (Content(is_key_list), Ok(RecordFormat::Records)),
    (Content(is_key_list_without_values), Err(("a list of keys without values, like the output of `get --keys-only`",
        "leave out --keys-only"))),
    (Content(|sample| sample.text.starts_with(b"\"ClusterID\" : ")), Ok(RecordFormat::EtcdctlFields)),
    (Extension(&["jsonl", "ndjson"]), Ok(RecordFormat::Jsonl)),
    (Extension(&["csv", "tsv"]), Ok(RecordFormat::Csv)),
    (Extension(&["toml"]), Ok(RecordFormat::Toml)),
    (Content(|sample| sample.has_env_name && !is_tree_without_assignment(sample)), Ok(RecordFormat::Env)),
    (Extension(&["properties"]), Ok(RecordFormat::Properties)),
    (Extension(&["lines"]), Ok(RecordFormat::Lines)),
    (Content(is_key_or_tree), Err(("ambiguous: a map with key: A and value: B could be the key A, or the two keys \"key\" and \"value\"",
        "--format records writes the key A; --format tree writes the keys \"key\" and \"value\""))),
    (Content(is_other_list), Err(("a list whose items are not keys",
        "give each item a \"key\" and a \"value\"; --format tree uses the items' positions as names: 0/NAME"))),
    (Extension(&["json", "yaml", "yml"]), Ok(RecordFormat::Tree)),
    (Content(has_key_and_value_columns), Ok(RecordFormat::Csv)),
    (Content(|sample| sample.is_json()), Ok(RecordFormat::Tree)),
    (Content(document::is_toml), Ok(RecordFormat::Toml)),
    (Content(is_ini), Err(("an INI file",
        "put its strings in quotes, which makes it TOML, and import it with --format toml"))),
    (Content(is_env), Ok(RecordFormat::Env)),
    (Content(|sample| is_properties(sample) && may_be_pairs(sample)), Err(("ambiguous: NAME=VALUE lines, or output of `etcdctl get` with = in a key",
        "--format properties reads NAME=VALUE lines; --format lines reads the key from one line and the value from the next"))),
    (Content(is_properties), Ok(RecordFormat::Properties)),
    (Content(|sample| matches!(sample.document, Node::Map(_))), Ok(RecordFormat::Tree)),
    (Content(|sample| sample.first_line().starts_with(b"\\x")), Err(("output of `etcdctl get --hex`",
        "import the output of `etcdctl get -w json`"))),
    (Content(has_columns), Ok(RecordFormat::Csv)),
    (Content(is_etcdctl_get), Ok(RecordFormat::EtcdctlGet)),
    // The file has only comments.
    (Content(|sample| sample.first_line().is_empty()), Ok(RecordFormat::Jsonl)),
    (Content(|sample| sample.lines().any(|line| line.starts_with(b"{\"key"))), Ok(RecordFormat::Jsonl)),
];

fn format_of(sample: &Sample<'_>) -> Result<RecordFormat, RecordError> {
    let matches = |detector: &Detector| match detector {
        Content(matches) => matches(sample),
        Extension(names) => sample.has_extension(names),
    };
    let found = DETECTORS.iter().find(|(detector, _)| matches(detector));
    let (kind, remedy) = match found {
        Some((_, Ok(format))) if has_values(sample, *format) => return Ok(*format),
        Some((_, Ok(_))) => (
            "a list of keys without values, like the output of `etcdctl get --keys-only`",
            Remedy::Text(
                "leave out --keys-only; if all values are empty, specify the format with --format",
            ),
        ),
        Some((_, Err((kind, hint)))) => (*kind, Remedy::Text(hint)),
        None => ("in an unknown format", Remedy::NameFormat),
    };
    Err(RecordError::new(1, Problem::Unsupported { kind, remedy }))
}

/// False for the output of `etcdctl get --keys-only`, which looks as if every value were empty.
fn has_values(sample: &Sample<'_>, format: RecordFormat) -> bool {
    use RecordFormat::{EtcdctlFields, EtcdctlGet, EtcdctlJson};
    if !matches!(format, EtcdctlFields | EtcdctlGet | EtcdctlJson) {
        return true;
    }
    let records = Records::open(sample.text, &ReadOptions::new(format));
    let mut records = records.into_iter().flatten().flatten().peekable();
    records.peek().is_none() || records.any(|record| !record.value.is_empty())
}

/// The fields of a key in the output of `etcdtool get`.
const FIELDS: &[&str] = &[
    "key",
    "key_base64",
    "value",
    "value_base64",
    "lease",
    "create_revision",
    "mod_revision",
    "version",
];

/// The first key of a document that lists keys, or the document itself.
fn first_key<'a>(sample: &'a Sample<'_>) -> &'a Node {
    let document = &sample.document;
    let list = document.get("kvs").unwrap_or(document);
    list.first_item().unwrap_or(document)
}

fn is_response(sample: &Sample<'_>) -> bool {
    let header = sample.document.get("header");
    header.is_some_and(|header| header.has("cluster_id"))
}

/// Whether the sample is an etcd v2 node, or a response with one. Directories have `dir`, and all
/// nodes but the root have `modifiedIndex`.
fn is_etcd_v2(sample: &Sample<'_>) -> bool {
    let document = &sample.document;
    let node = document.get("node").unwrap_or(document);
    let is_response = document.has("action") && document.has("node");
    let is_directory =
        matches!(node.get("dir"), Some(Node::Scalar(dir)) if dir.is_plain && dir.bytes == b"true");
    is_directory && (node.has("nodes") || is_response)
        || node.has("key") && node.has("modifiedIndex")
}

/// Whether the sample is etcdctl's JSON. etcdctl writes base64 and omits a lease of 0, whereas
/// `etcdtool get` always writes the lease.
fn is_etcdctl_json(sample: &Sample<'_>) -> bool {
    let key = first_key(sample);
    let is_base64 = |name| match key.get(name) {
        None | Some(Node::Missing) => true,
        Some(Node::Scalar(text)) => !text.is_plain && STANDARD.decode(&text.bytes).is_ok(),
        Some(_) => false,
    };
    let is_number =
        |lease: &Node| matches!(lease, Node::Scalar(lease) if lease.is_plain && !lease.is_null());
    let is_key = key.has("key")
        && key.has("create_revision")
        && key.get("lease").is_none_or(is_number)
        && is_base64("key")
        && is_base64("value");
    let is_empty = is_response(sample) && sample.document.has_only(&["header", "more", "count"]);
    sample.is_json() && (is_key || is_empty)
}

fn is_jsonl(sample: &Sample<'_>) -> bool {
    let document = &sample.document;
    let first = sample.first_line();
    let is_valid = serde_json::from_slice::<serde::de::IgnoredAny>(first).is_ok();
    let is_line = is_valid || first.len() == sample.text.len() && !sample.is_whole();
    if !first.starts_with(b"{") || !is_line {
        return false;
    }
    document.has("format") && document.has("format_version")
        || sample.has_more
        || document.has("key") && !sample.has_extension(&["json", "yaml", "yml"])
        || document.has_only(FIELDS) && !document.has_only(&["key", "value"])
}

fn is_consul(sample: &Sample<'_>) -> bool {
    let key = sample.document.first_item();
    key.is_some_and(|key| key.has("flags") && key.has("key") || key.has("Flags") && key.has("Key"))
}

fn is_key_list(sample: &Sample<'_>) -> bool {
    let key = first_key(sample);
    let has = |names: [&str; 2]| names.iter().any(|name| key.has(name));
    let is_key = has(["key", "key_base64"]) && has(["value", "value_base64"]);
    let is_listed = !std::ptr::eq(key, &sample.document) || sample.has_more;
    let is_empty = is_response(sample) && sample.document.get("kvs") == Some(&Node::List(vec![]));
    is_key && (is_listed || key.has_only(FIELDS) && !key.has_only(&["key", "value"])) || is_empty
}

fn is_key_list_without_values(sample: &Sample<'_>) -> bool {
    let key = first_key(sample);
    let has_value = key.has("value") || key.has("value_base64");
    (key.has("key") || key.has("key_base64"))
        && key.has("create_revision")
        && key.has_only(FIELDS)
        && !has_value
}

fn is_key_or_tree(sample: &Sample<'_>) -> bool {
    let document = &sample.document;
    document.has("key") && document.has("value") && document.has_only(&["key", "value"])
}

fn is_other_list(sample: &Sample<'_>) -> bool {
    let is_list = matches!(sample.document, Node::List(_));
    let first = sample.lines().find(|line| !line.starts_with(b"---"));
    is_list && (sample.is_json() || first.is_some_and(|line| line.starts_with(b"-")))
}

fn has_key_and_value_columns(sample: &Sample<'_>) -> bool {
    let row = String::from_utf8_lossy(sample.first_line()).to_lowercase();
    let names: Vec<_> = row
        .split([',', ';', '\t'])
        .map(|name| name.trim_matches(|c: char| c == '"' || c.is_whitespace()))
        .collect();
    row.starts_with("sep=") || names.contains(&"key") && names.contains(&"value")
}

/// Whether the first two rows have the same number of columns.
fn has_columns(sample: &Sample<'_>) -> bool {
    let columns = |line: &[u8]| line.iter().filter(|byte| b",;\t".contains(byte)).count();
    let mut rows = sample.lines().map(columns);
    let first = rows.next().unwrap_or_default();
    first > 0 && rows.next() == Some(first)
}

fn is_ini(sample: &Sample<'_>) -> bool {
    let first = sample.lines().find(|line| !line.starts_with(b";"));
    first.is_some_and(|line| line.starts_with(b"[") && line.ends_with(b"]"))
}

/// Whether a file with a name such as `.env.production` is a tree all the same.
fn is_tree_without_assignment(sample: &Sample<'_>) -> bool {
    let first = String::from_utf8_lossy(sample.first_line());
    matches!(sample.document, Node::Map(_)) && env::assignment(&first).is_none()
}

/// Whether the first line is a .env assignment. With spaces around `=`, the value must be quoted;
/// otherwise the file looks more like Java properties, where quotes would be part of the value.
fn is_env(sample: &Sample<'_>) -> bool {
    let line = sample.first_line();
    let assignment = std::str::from_utf8(line).ok().and_then(env::assignment);
    let is_variable = |c: char| c.is_ascii_alphanumeric() || c == '_';
    assignment.is_some_and(|(name, value)| {
        let has_no_blanks = String::from_utf8_lossy(line).contains(&format!("{name}="));
        (has_no_blanks || value.trim_start().starts_with(['"', '\'']))
            && name.chars().all(is_variable)
    })
}

/// Whether the first line is NAME=VALUE. The `NAME: VALUE` form is left to YAML, which yields the
/// same keys.
fn is_properties(sample: &Sample<'_>) -> bool {
    let line = sample.lines().find(|line| !line.starts_with(b"!"));
    line.is_some_and(|line| has_name_before(line, b"="))
}

fn has_name_before(line: &[u8], separator: &[u8]) -> bool {
    let name = memchr::memmem::find(line, separator)
        .and_then(|end| line.get(..end))
        .unwrap_or_default()
        .trim_ascii_end();
    let is_special = |byte: &u8| *byte <= b' ' || b"\":{[".contains(byte);
    !name.is_empty() && !name.iter().any(is_special)
}

/// Whether a text that starts like a properties file may really be alternating key and value lines.
/// That is the case if some line is not an assignment, or if exactly every second line is in the
/// first line's folder.
fn may_be_pairs(sample: &Sample<'_>) -> bool {
    let mut lines: Vec<_> =
        sample.text.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii).collect();
    // Drop the last line if it is cut off or empty.
    lines.pop_if(|last| !sample.is_whole() || last.is_empty());
    let is_ignored = |line: &[u8]| matches!(line.first(), None | Some(b'#' | b'!'));
    let first = lines.first().copied().unwrap_or_default();
    let name = first.split(|byte| *byte == b'=').next().unwrap_or_default();
    if is_ignored(first) || name.ends_with(b" ") {
        return false;
    }
    let is_property = |line: &[u8]| {
        is_ignored(line) || has_name_before(line, b"=") || has_name_before(line, b": ")
    };
    let has_other_line = lines
        .iter()
        .zip(lines.iter().skip(1))
        .any(|(before, line)| !before.ends_with(b"\\") && !is_property(line));
    let alternates = folder(first).is_some_and(|folder| {
        let is_pair =
            |[key, value]: &[&[u8]; 2]| key.starts_with(folder) && !value.starts_with(folder);
        let has_value = lines.iter().skip(1).step_by(2).any(|line| !is_ignored(line));
        lines.len() >= 4 && has_value && lines.as_chunks().0.iter().all(is_pair)
    });
    has_other_line || alternates
}

/// Whether the text starts with a key line and a value line. Sorted lines are more likely a plain
/// list of keys.
fn is_etcdctl_get(sample: &Sample<'_>) -> bool {
    let lines: Vec<_> = sample.text.split(|byte| *byte == b'\n').collect();
    let key = lines.first().map(|line| line.trim_ascii_end());
    let lines = lines.trim_suffix(&[&[][..]]);
    key.is_some_and(is_likely_key) && lines.len() > 1 && !(lines.len() > 3 && lines.is_sorted())
}

#[cfg(test)]
mod tests;
