//! Works out the changes that a member needs to join a cluster, and applies or describes them.

use std::collections::BTreeSet;

use super::syntax::{assignment, variable};
use super::{CONFLICTING_FLAGS, MEMBERS, NAME, PEER_URLS, STATE, Settings};
use crate::joining_member::assigned_value;
use crate::settings::{Setting, Syntax};

/// Text that can precede a variable in a script, a systemd unit or `docker run`.
const VARIABLE_PREFIXES: [&str; 5] = ["export ", "Environment=", "-e ", "--env ", "--env="];

#[derive(Debug, PartialEq, Eq)]
pub struct Change {
    flag: &'static str,
    /// The new value, or `None` to remove the setting.
    value: Option<String>,
}

/// How a setting in the file compares with the value that it needs.
enum SettingState<'a> {
    Unset,
    Correct,
    /// This occurrence must be replaced.
    Wrong(&'a Setting),
}

impl Change {
    /// The name of the setting's environment variable.
    pub fn variable(&self) -> String {
        variable(self.flag)
    }
}

impl Settings {
    /// Returns the changes that make the member join the cluster. `members` is the value for
    /// --initial-cluster.
    pub fn changes(&self, name: &str, urls: &[String], members: &str) -> Vec<Change> {
        let mut wanted = vec![(MEMBERS, members.to_owned()), (STATE, "existing".to_owned())];
        // If --initial-cluster already lists the member, its name and URLs are set elsewhere
        // (Debian's unit sets the name), so do not add them.
        let is_listed =
            self.members().any(|(own, url)| own == name && urls.iter().any(|given| given == url));
        if !is_listed {
            if self.found.effective(NAME).is_none() {
                wanted.push((NAME, name.to_owned()));
            }
            if self.found.effective(PEER_URLS).is_none() {
                wanted.push((PEER_URLS, urls.join(",")));
            }
        }
        let mut changes = Vec::new();
        for (flag, value) in wanted {
            if !matches!(self.compare(flag, &value), SettingState::Correct) {
                changes.push(Change { flag, value: Some(value) });
            }
        }
        for flag in CONFLICTING_FLAGS {
            if !self.lines_that_set(flag).is_empty() {
                changes.push(Change { flag, value: None });
            }
        }
        changes
    }

    /// Compares a setting with `value`, ignoring the order of a comma-separated list. If several
    /// occurrences are wrong, returns the last one found.
    fn compare(&self, flag: &str, value: &str) -> SettingState<'_> {
        let (literal, mut expanded): (Vec<_>, Vec<_>) =
            self.effective_occurrences(flag).into_iter().partition(|it| it.is_literal());
        // The result of an expansion is unknown, so judge by the literal values if there are any.
        // Otherwise nothing shows that the setting is correct.
        if literal.is_empty() {
            return match expanded.pop() {
                Some(occurrence) => SettingState::Wrong(occurrence),
                None => SettingState::Unset,
            };
        }
        let wanted_items: BTreeSet<_> = value.split(',').collect();
        for occurrence in literal.into_iter().rev() {
            let items: BTreeSet<_> = occurrence.text().split(',').collect();
            if items != wanted_items || self.lacks_export(flag, occurrence) {
                return SettingState::Wrong(occurrence);
            }
        }
        SettingState::Correct
    }

    /// The occurrences that etcd may get: only the last one in an environment file. Other files can
    /// have branches, so the last one of each command counts.
    pub(super) fn effective_occurrences(&self, flag: &str) -> Vec<&Setting> {
        if self.is_editable() {
            return Vec::from_iter(self.found.effective(flag));
        }
        let all: Vec<_> = self.found.named(flag).collect();
        let repeats = all.chunk_by(|one, next| self.is_repetition(one, next));
        repeats.filter_map(|repeated| repeated.last().copied()).collect()
    }

    /// Whether `next` is in the same line as `first`, or in the lines of flags that follow it. Peer
    /// URLs in different lines never count as repeated, because they may belong to two members.
    fn is_repetition(&self, first: &Setting, next: &Setting) -> bool {
        let mut later =
            self.code.iter().filter(|(line, _)| first.line < *line && *line <= next.line);
        first.syntax == next.syntax
            && later.all(|(_, code)| {
                let code = code.trim_start().trim_start_matches("- ");
                first.name != PEER_URLS && code.trim_start_matches(['"', '\'']).starts_with("--")
            })
    }

    /// Whether this variable is not exported, although the script exports other etcd variables.
    fn lacks_export(&self, flag: &str, occurrence: &Setting) -> bool {
        let name = variable(flag);
        let exported_words: Vec<_> = self
            .used_lines()
            .filter(|(_, line)| line.trim_start().starts_with("export ETCD_"))
            .flat_map(|(_, line)| line.split([' ', '=', '\n', '\r']))
            .collect();
        let is_bare = self
            .lines
            .get(occurrence.line)
            .is_some_and(|line| assignment(line) == Some(&name) && !line.contains("export "));
        is_bare && !exported_words.is_empty() && !exported_words.contains(&name.as_str())
    }

    /// The text of an editable file after the changes. A new value replaces the variable's last
    /// assignment, or is appended. A removal comments out all of its assignments.
    pub fn edited(&self, changes: &[Change]) -> String {
        let mut lines = self.lines.clone();
        let line_ending =
            if lines.first().is_some_and(|line| line.ends_with("\r\n")) { "\r\n" } else { "\n" };
        if let Some(last) = lines.last_mut()
            && !last.ends_with('\n')
        {
            last.push_str(line_ending);
        }
        let uses_export =
            self.used_lines().any(|(_, line)| line.trim_start().starts_with("export "));
        let export = if uses_export { "export " } else { "" };
        for Change { flag, value } in changes {
            let name = variable(flag);
            let assigns_variable = |line: &&mut String| assignment(line) == Some(&name);
            let Some(value) = value else {
                for line in lines.iter_mut().filter(assigns_variable) {
                    line.insert_str(0, "# ");
                }
                continue;
            };
            let new = format!("{export}{name}={}{line_ending}", assigned_value(value));
            match lines.iter_mut().rfind(assigns_variable) {
                Some(line) => *line = new,
                None => lines.push(new),
            }
        }
        lines.concat()
    }

    /// Describes how to make a change by hand, in the syntax that the file uses for this setting or
    /// for a similar one.
    pub fn instruction(&self, Change { flag, value }: &Change) -> String {
        let Some(value) = value else {
            let lines: Vec<_> = self
                .lines_that_set(flag)
                .into_iter()
                .map(|line| format!("line {}", line + 1))
                .collect();
            return format!("remove {flag} from {}", lines.join(" and from "));
        };
        if let SettingState::Wrong(wrong) = self.compare(flag, value) {
            let line = wrong.line + 1;
            let export = if self.lacks_export(flag, wrong) { "export " } else { "" };
            let setting = wrong.syntax.setting(flag, value);
            return format!(
                "replace the whole setting that starts on line {line} with {export}{setting}"
            );
        }
        let model = [MEMBERS, STATE, PEER_URLS, NAME]
            .into_iter()
            .find_map(|other| self.found.effective(other));
        let Some(model) = model else {
            return format!("add {}", Syntax::Flag.setting(flag, value));
        };
        let prefix = self.variable_prefix(model).unwrap_or_default();
        format!("add {prefix}{}", model.syntax.setting(flag, value))
    }

    /// The text that introduces the variable in its line, such as `Environment=`.
    fn variable_prefix(&self, occurrence: &Setting) -> Option<&'static str> {
        if occurrence.syntax != Syntax::Variable {
            return None;
        }
        let line = self.lines.get(occurrence.line)?;
        VARIABLE_PREFIXES.into_iter().find(|prefix| {
            ["", "\"", "'"].iter().any(|quote| line.contains(&format!("{prefix}{quote}ETCD_")))
        })
    }
}
