//! Detects files in which the scan may miss settings, because their format is unknown or invalid.

use etcdtool_client::base::yaml;

/// The first words that show a shell script or a Dockerfile.
const COMMANDS: [&str; 7] = [".", "source", "set", "export", "exec", "if", "FROM"];

/// Returns why the text cannot be searched. `code` is its lines without comments.
pub(super) fn problem(text: &str, code: &[(usize, String)], has_settings: bool) -> Option<String> {
    if text.contains('\0') {
        return Some("it is not a text file".to_owned());
    }

    // Skip template directives, because they do not reveal the format.
    let mut lines = code.iter().map(|(_, line)| line.trim());
    let first = lines.find(|line| !line.starts_with("{{") && !line.starts_with("{%"));
    if first.is_some_and(begins_document) && !text.starts_with("#!") {
        return yaml::documents(text, usize::MAX).err();
    }

    let is_script = !text.trim_start().starts_with('<') && text.lines().any(is_script_line);
    if has_settings || is_script || code.is_empty() {
        return None;
    }
    Some("it is not a systemd unit, a script, an environment file, YAML or JSON".to_owned())
}

/// Whether a text with this first line is YAML or JSON. The keys of all these formats begin in
/// lower case.
fn begins_document(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    let key = word.strip_suffix(':').map(|it| it.trim_matches(['"', '\'']));
    let is_list = |rest: &str| rest.trim().is_empty() || rest.trim().starts_with(['{', '"']);
    matches!(word, "---" | "%YAML" | "-")
        || word.starts_with('{')
        || line.strip_prefix('[').is_some_and(is_list)
        || key.is_some_and(|key| key.starts_with(char::is_lowercase) && !key.contains('='))
}

/// Whether the line looks like part of a shell script, a systemd unit or an environment file.
fn is_script_line(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    let is_name = |name: &str| name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    // Do not mistake base64 padding for an assignment.
    let is_base64 = word.ends_with('=') && !word.contains('_');
    word.split_once('=').is_some_and(|(name, _)| is_name(name) && !is_base64)
        || word.starts_with("#!")
        || (word.starts_with('[') && word.ends_with(']'))
        || word.ends_with("etcd")
        || COMMANDS.contains(&word)
}
