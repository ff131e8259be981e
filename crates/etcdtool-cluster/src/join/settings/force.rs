//! Finds `--force-new-cluster` in a line. An overlooked flag would make the member leave the
//! cluster, so each mention counts, even in an unknown syntax, unless it is clearly harmless.

use std::sync::LazyLock;

use regex::Regex;

use super::FORCE;
use super::syntax::{Occurrence, is_false, variable, without_comment};

/// A simple value after a name.
const VALUE: &str = r#"["']?[ \t]*[=:][ \t]*["']?(?<value>\w+)"#;

/// Matches the name in a search pattern, as in `sed 's/--NAME//'` or `${ARGS/--NAME/}`.
static IN_PATTERN: LazyLock<Option<Regex>> = LazyLock::new(|| {
    let removal = r#"/ ?[/d]|##|@@|%%|~~|!!|\|\|g?['"]"#;
    let more_of_the_pattern = r"[\[(]|\.\*|\$/|\\[sb]";
    let in_expansion = format!(r"\$\{{\w+[/%#]+ ?-*{FORCE}");
    Regex::new(&format!("{in_expansion}|{FORCE}(?:{removal}|{more_of_the_pattern})")).ok()
});

/// Matches the flag, or the variable unless it is read as `$NAME`.
static FLAG_OR_VARIABLE: LazyLock<Option<Regex>> = LazyLock::new(|| {
    let variable = variable(FORCE);
    let before_variable =
        r#"(?<unset>(?:(?:^|[\s;&("'])unset |UnsetEnvironment=)[\w" -]*\b)|^|[^\w$]"#;
    Regex::new(&format!(r"(?:\B-{FORCE}|(?:{before_variable}){variable})(?:{VALUE}|[^\w-]|$)")).ok()
});

/// Matches the name without dashes, as a key or as an item of a list, but not next to a slash or
/// before an extension. The exception is a key that sed sets to true.
static BARE_NAME: LazyLock<Option<Regex>> = LazyLock::new(|| {
    Regex::new(&format!(r"(?:^|[^\w/-]){FORCE}(?:{VALUE}|[^\w./-]|$)|/{FORCE}: true")).ok()
});

/// Whether the line may turn the flag on. `occurrences` are the line's mentions in a known syntax.
pub(super) fn may_set_force(
    line: &str,
    occurrences: &[&Occurrence<'_>],
    file_has_only_variables: bool,
) -> bool {
    // A unit's description is only text.
    if line.starts_with("Description=") {
        return false;
    }
    let mut code = without_comment(line).to_owned();
    // A command that searches for the flag is usually a safeguard that removes it.
    if let Some(pattern) = &*IN_PATTERN {
        code = pattern.replace_all(&code, "").into_owned();
    }
    // For each mention, the value that follows it.
    let mut values = Vec::new();
    for mention in FLAG_OR_VARIABLE.iter().flat_map(|pattern| pattern.captures_iter(&code)) {
        if mention.name("unset").is_none() {
            values.push(mention.name("value"));
        }
    }
    for mention in BARE_NAME.iter().flat_map(|pattern| pattern.captures_iter(&code)) {
        let value = mention.name("value");
        // In a file of variables, the name alone is only a word in some value.
        if value.is_some() || !file_has_only_variables {
            values.push(value);
        }
    }
    // Ask the known syntaxes too, because they also see an empty value, or one on the next line.
    let is_only_mention_off =
        values.len() == 1 && occurrences.iter().any(|occurrence| occurrence.is_off());
    if is_only_mention_off {
        return false;
    }
    values.iter().any(|value| match value {
        Some(value) => !is_false(value.as_str()),
        // A flag without a value is on.
        None => true,
    })
}
