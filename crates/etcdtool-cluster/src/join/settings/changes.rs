//! Works out the changes that a member needs to join a cluster, and applies or describes them.

use std::collections::BTreeSet;

use etcdtool_client::base::unix_word;

use super::syntax::{Occurrence, Syntax, assignment, is_comment, variable};
use super::{CONFLICTING_FLAGS, MEMBERS, NAME, PEER_URLS, STATE, Settings};

/// Text that can precede a variable in a script, a systemd unit or `docker run`.
const VARIABLE_PREFIXES: [&str; 5] = ["export ", "Environment=", "-e ", "--env ", "--env="];

#[derive(Debug, PartialEq, Eq)]
pub struct Change {
    flag: &'static str,
    /// The new value, or `None` to remove the setting.
    value: Option<String>,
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
            if self.occurrence(NAME).is_none() {
                wanted.push((NAME, name.to_owned()));
            }
            if self.occurrence(PEER_URLS).is_none() {
                wanted.push((PEER_URLS, urls.join(",")));
            }
        }
        let mut changes = Vec::new();
        for (flag, value) in wanted {
            let is_correct =
                self.wrong_occurrences(flag, &value).is_some_and(|wrong| wrong.is_empty());
            if !is_correct {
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

    /// Returns the occurrences that keep the setting from having `value`, or `None` if the file
    /// never sets it.
    fn wrong_occurrences(&self, flag: &str, value: &str) -> Option<Vec<Occurrence<'_>>> {
        let parts = |text: &'_ str| text.split(',').map(str::to_owned).collect::<BTreeSet<_>>();
        let mut occurrences = self.occurrences(flag);
        if occurrences.is_empty() {
            return None;
        }
        // In an environment file only the last occurrence counts. In other files, any of them may
        // be the one that etcd gets.
        if self.is_editable() {
            occurrences.drain(..occurrences.len().saturating_sub(1));
        }
        let (literal, expanded): (Vec<_>, Vec<_>) =
            occurrences.into_iter().partition(Occurrence::is_literal);
        if literal.is_empty() {
            return Some(expanded);
        }
        let is_wrong = |occurrence: &Occurrence<'_>| {
            parts(occurrence.value) != parts(value) || self.lacks_export(flag, occurrence)
        };
        Some(literal.into_iter().filter(is_wrong).collect())
    }

    /// Whether this variable is not exported, although the script exports other etcd variables.
    fn lacks_export(&self, flag: &str, occurrence: &Occurrence<'_>) -> bool {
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

    /// The text of an editable file after the changes.
    pub fn edited(&self, changes: &[Change]) -> String {
        let mut lines = self.lines.clone();
        let end =
            if lines.first().is_some_and(|line| line.ends_with("\r\n")) { "\r\n" } else { "\n" };
        if let Some(last) = lines.last_mut()
            && !last.ends_with('\n')
        {
            last.push_str(end);
        }
        let exports = self.used_lines().any(|(_, line)| line.trim_start().starts_with("export "));
        let export = if exports { "export " } else { "" };
        for Change { flag, value } in changes {
            let name = variable(flag);
            let is_own = |line: &&mut String| !is_comment(line) && assignment(line) == Some(&name);
            let Some(value) = value else {
                for line in lines.iter_mut().filter(is_own) {
                    line.insert_str(0, "# ");
                }
                continue;
            };
            let new = format!("{export}{name}={}{end}", unix_word(value));
            match lines.iter_mut().rfind(is_own) {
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
            return format!("remove {flag} in {}", lines.join(" and in "));
        };
        let wrong_occurrences = self.wrong_occurrences(flag, value).unwrap_or_default();
        if let Some(wrong) = wrong_occurrences.last() {
            let line = wrong.line + 1;
            let export = if self.lacks_export(flag, wrong) { "export " } else { "" };
            let setting = wrong.syntax.setting(flag, value);
            return format!(
                "replace the whole setting that begins in line {line} with {export}{setting}"
            );
        }
        let model =
            [MEMBERS, STATE, PEER_URLS, NAME].into_iter().find_map(|other| self.occurrence(other));
        let Some(model) = model else {
            return format!("add {}", Syntax::Flag.setting(flag, value));
        };
        let prefix = self.variable_prefix(&model).unwrap_or_default();
        format!("add {prefix}{}", model.syntax.setting(flag, value))
    }

    /// The text that introduces the variable in its line, such as `Environment=`.
    fn variable_prefix(&self, occurrence: &Occurrence<'_>) -> Option<&'static str> {
        if occurrence.syntax != Syntax::Variable {
            return None;
        }
        let line = self.lines.get(occurrence.line)?;
        VARIABLE_PREFIXES.into_iter().find(|prefix| {
            ["", "\"", "'"].iter().any(|quote| line.contains(&format!("{prefix}{quote}ETCD_")))
        })
    }
}
