//! Decides which words of a file are settings.

use super::words::{Word, first_value, words};
use super::{EtcdSettings, Setting, Syntax, is_known};

/// The maximum nesting depth. Each word is compared with all its parents, so that an unlimited
/// depth would need quadratic time.
const MAX_DEPTH: usize = 1_000;

/// The YAML or JSON keys and the list markers that enclose a word.
#[derive(Default)]
struct Nesting<'a> {
    braces: usize,
    /// Each parent with its depth: the number of open braces, or outside braces, its column.
    parents: Vec<((usize, usize), &'a Word<'a>)>,
}

impl<'a> Nesting<'a> {
    fn depth(&self, word: &Word<'_>) -> (usize, usize) {
        // A list may begin in the column of its key, so its marker counts as one column deeper.
        let column = word.before.trim_end_matches(['"', '\'']).len();
        (self.braces, if self.braces > 0 { 0 } else { column + usize::from(word.is_list_marker()) })
    }

    /// Drops the parents that end before this word.
    fn advance_to(&mut self, word: &Word<'_>) {
        match word.text {
            "{" => self.braces += 1,
            "}" => self.braces = self.braces.saturating_sub(1),
            // Start afresh in the first column, so that a stray brace does not affect later lines.
            _ if word.before.is_empty() => self.braces = 0,
            _ => {}
        }
        if word.after_key().is_some() || (self.braces == 0 && word.lead().is_empty()) {
            let depth = self.depth(word);
            self.parents.retain(|(outer, _)| *outer < depth);
        }
    }

    /// The enclosing keys, the innermost first.
    fn keys(&self) -> impl Iterator<Item = &str> {
        self.parents.iter().rev().map(|(_, word)| word.text).filter(|key| *key != "-")
    }

    /// Whether this is the top level of the file, or of a file that a YAML block embeds.
    fn is_top(&self) -> bool {
        let is_block = |word: &Word<'_>| word.after_key().is_some_and(|it| it.starts_with('|'));
        self.parents.last().is_none_or(|(_, parent)| is_block(parent))
    }

    /// Whether kubeadm, Talos, k0s or RKE turns the keys here into flags of etcd, and not of
    /// another component.
    fn has_extra_flags(&self) -> bool {
        matches!(self.keys().next(), Some("extraArgs" | "extra_args"))
            && (self.keys().count() == 1 || self.keys().any(|key| key == "etcd"))
    }
}

impl EtcdSettings {
    /// Adds the settings in the lines. Returns the reason if it cannot read them to the end.
    pub(super) fn scan(&mut self, lines: &[(usize, String)]) -> Result<(), String> {
        let words = words(lines);
        let mut nesting = Nesting::default();
        for item in words.split_inclusive(|it| it.is_list_marker() || it.text == "{") {
            let value_key = item.iter().find(|it| it.text == "value" && it.after_key().is_some());
            for word in item {
                nesting.advance_to(word);
                if let Some(setting) = named_setting(word, value_key, &nesting) {
                    self.all.push(setting);
                } else if let Some(syntax) = syntax(word, &nesting) {
                    self.all.push(Setting::new(word.text, word.value(), syntax, word.line));
                }
                self.environment_files.extend(included_files(word, &nesting));
                if word.after_key().is_some() || word.is_list_marker() {
                    nesting.parents.push((nesting.depth(word), word));
                }
                if nesting.parents.len() > MAX_DEPTH {
                    return Err(format!("line {} is nested too deeply", word.line + 1));
                }
            }
        }

        for (_, line) in lines {
            if let Some(("." | "source", file)) = line.trim().split_once(' ') {
                self.environment_files.push(file.to_owned());
            }
        }
        Ok(())
    }
}

/// Reads `name: NAME`. `value_key` is the key `value` of the same list item.
fn named_setting(
    word: &Word<'_>,
    value_key: Option<&Word<'_>>,
    nesting: &Nesting<'_>,
) -> Option<Setting> {
    if word.text != "name" {
        return None;
    }
    let name = first_value(word.after_key()?);
    let syntax = match value_key {
        _ if name.starts_with("ETCD_") => Syntax::NamedVariable,
        Some(_) if nesting.has_extra_flags() => Syntax::Flag,
        Some(_) if is_distinct(name) => Syntax::Passed,
        _ => return None,
    };
    Some(Setting::new(name, value_key.and_then(Word::value), syntax, word.line))
}

/// Returns the word's syntax if it is the name of a setting.
fn syntax(word: &Word<'_>, nesting: &Nesting<'_>) -> Option<Syntax> {
    let Word { before, text, after, .. } = *word;
    let is_passed = before.trim_end_matches(['=', ' ', '"', '\'']).ends_with("--etcd-arg")
        || (nesting.keys().next() == Some("etcd-arg") && !before.ends_with(['=', '/']))
        || before.ends_with("/etcd/extraArgs/");
    let is_variable = text.starts_with("ETCD_");
    let is_assigned = after.trim_start().starts_with('=') || before == "ENV ";
    let has_colon = word.after_key().is_some();
    let is_key = has_colon && (word.lead().is_empty() || word.lead().ends_with(['{', ',']));

    if is_passed {
        Some(Syntax::Passed)
    } else if !word.stands_alone() || before.starts_with("Description=") {
        None
    } else if word.is_listed_variable() {
        Some(Syntax::ListedVariable)
    } else if is_variable && is_key {
        Some(Syntax::VariableInYaml)
    } else if is_variable {
        is_assigned.then_some(Syntax::Variable)
    } else if text.starts_with('-') || (is_key && nesting.has_extra_flags()) {
        Some(Syntax::Flag)
    } else if has_colon && nesting.is_top() && (is_key || is_distinct(text)) {
        Some(Syntax::ConfigKey)
    } else {
        ((has_colon || is_assigned) && is_distinct(text)).then_some(Syntax::Passed)
    }
}

/// Whether a name can be nothing but a flag of etcd in any context, unlike `name` or `proxy`.
fn is_distinct(name: &str) -> bool {
    name.contains('-') && is_known(name)
}

/// The files of variables that the word includes.
fn included_files(word: &Word<'_>, nesting: &Nesting<'_>) -> Vec<String> {
    let list = match (word.text, nesting.keys().next(), word.after_key()) {
        ("name", Some("configMapRef"), Some(name)) => {
            return vec![format!("the ConfigMap {}", first_value(name))];
        }
        ("EnvironmentFile", ..) => word.after.trim_start_matches(['=', '-']),
        ("env_file", _, Some(list)) | ("path", Some("env_file"), Some(list)) => list,
        ("-", Some("env_file"), _) if !word.after.contains(": ") => word.after,
        _ => return Vec::new(),
    };
    list.split(',').map(|file| first_value(file.trim_matches([' ', '['])).to_owned()).collect()
}
