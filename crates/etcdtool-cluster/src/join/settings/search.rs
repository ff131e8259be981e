//! Finds the lines that hold a setting, in any syntax.

use regex::Regex;

use super::force::may_set_force;
use super::syntax::{Occurrence, Syntax, first_word, variable, without_comment};
use super::{FORCE, Settings};

/// In YAML, these markers mean that the value begins on the next line.
const YAML_BLOCK_MARKERS: [&str; 4] = [">", ">-", "|", "|-"];

impl Settings {
    /// Finds the occurrences of a setting, ordered by syntax and then by line. If a line repeats
    /// the setting in one syntax, only the last occurrence counts.
    pub(super) fn occurrences(&self, flag: &str) -> Vec<Occurrence<'_>> {
        let mut occurrences = Vec::new();
        for (syntax, pattern) in name_patterns(flag) {
            let Ok(pattern) = Regex::new(&pattern) else {
                continue;
            };
            // This flag takes a value only after `=`, so the next line is not part of it.
            let is_switch = flag == FORCE && syntax == Syntax::Flag;
            for (line, text) in self.used_lines() {
                let text = without_comment(text);
                let Some(name) = pattern.find_iter(text).last() else {
                    continue;
                };
                let mut value = first_word(text.get(name.end()..).unwrap_or_default());
                let may_continue = (value.is_empty() || YAML_BLOCK_MARKERS.contains(&value))
                    && !is_switch
                    && !name.as_str().contains('=');
                if may_continue && let Some(later) = self.value_after(line, syntax) {
                    value = later;
                }
                occurrences.push(Occurrence { line, value, syntax });
            }
        }
        occurrences
    }

    /// Looks on the next line for the value of a setting that has none on its own line.
    fn value_after(&self, line: usize, syntax: Syntax) -> Option<&str> {
        let indentation = |text: &str| text.len() - text.trim_start().len();
        let (_, next_line) = self.used_lines().find(|(later, _)| *later > line)?;
        let is_nested = indentation(next_line) > indentation(self.lines.get(line)?);
        let text = without_comment(next_line).trim_start();
        let rest = match syntax {
            Syntax::Flag => text.strip_prefix("- ").unwrap_or(text),
            Syntax::NamedVariable => text.strip_prefix("value:")?,
            _ if is_nested => text,
            _ => return None,
        };
        let value = first_word(rest.trim_start());
        let is_next_flag = value.starts_with('-');
        if is_next_flag { None } else { Some(value) }
    }

    /// Returns the occurrence that takes effect, normally the last one. A variable wins over a
    /// flag: etcd rejects having both, so the flag must belong to another program, such as Docker.
    /// Both win over a YAML key, which then belongs to Compose.
    pub(super) fn occurrence(&self, flag: &str) -> Option<Occurrence<'_>> {
        self.occurrences(flag).into_iter().max_by_key(|occurrence| {
            let precedence = match occurrence.syntax {
                Syntax::Yaml => 0,
                Syntax::Flag => 1,
                Syntax::Variable | Syntax::VariableInYaml | Syntax::NamedVariable => 2,
            };
            (precedence, occurrence.line)
        })
    }

    /// Returns the indexes of the lines that set `flag` in any syntax, except lines that certainly
    /// turn it off.
    pub(super) fn lines_that_set(&self, flag: &str) -> Vec<usize> {
        let occurrences = self.occurrences(flag);
        let has_only_variables = self.has_only_variables();
        let mut lines = Vec::new();
        for (line, text) in self.used_lines() {
            let in_line: Vec<_> =
                occurrences.iter().filter(|occurrence| occurrence.line == line).collect();
            let is_set = if flag == FORCE {
                may_set_force(text, &in_line, has_only_variables)
            } else {
                in_line.iter().any(|occurrence| !occurrence.is_off())
            };
            if is_set {
                lines.push(line);
            }
        }
        lines
    }
}

/// For each syntax, a regular expression that matches the setting's name and the separator before
/// its value.
fn name_patterns(flag: &str) -> [(Syntax, String); 5] {
    let variable = variable(flag);
    // etcd also accepts flags with a single dash.
    [
        (Syntax::Flag, format!(r#"(?:^|[^\w-])--?{flag}(?:=|["',\s]+|$)"#)),
        (Syntax::Variable, format!(r"\b{variable}[ \t]*=[ \t]*")),
        (Syntax::VariableInYaml, format!(r#"^[ \t]*["']?{variable}["']?:[ \t]*"#)),
        (
            Syntax::NamedVariable,
            format!(r#"\bname:[ \t]*["']?{variable}["']?(?:\s*$|,\s*value:\s*)"#),
        ),
        (Syntax::Yaml, format!(r"^{flag}:[ \t]*")),
    ]
}
