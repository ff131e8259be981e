//! Works out the changes that a member's settings file needs to join a cluster.
//!
//! An environment file is edited line by line, so that everything else is preserved. Other files,
//! such as a manifest, a systemd unit or etcd's own YAML, are only read.

mod changes;
mod check;
mod syntax;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

pub use self::changes::Change;
use self::syntax::{assignment, variable};
use crate::member_url::MemberUrl;
use crate::settings::{EtcdSettings, Setting, Syntax, code_lines};

const MEMBERS: &str = "initial-cluster";
const STATE: &str = "initial-cluster-state";
const NAME: &str = "name";
const PEER_URLS: &str = "initial-advertise-peer-urls";
const FORCE: &str = "force-new-cluster";
/// Settings to remove before joining: etcd rejects them together with --initial-cluster, or they
/// make it leave the cluster.
const CONFLICTING_FLAGS: [&str; 5] =
    ["discovery", "discovery-srv", "discovery-endpoints", "discovery-token", FORCE];

#[derive(Clone, Default)]
pub struct Settings {
    /// The file's lines, including their line endings.
    lines: Vec<String>,
    /// The lines without comments, with their indexes.
    code: Vec<(usize, String)>,
    found: EtcdSettings,
}

impl Settings {
    pub fn new(text: &str) -> Self {
        let lines = text.split_inclusive('\n').map(str::to_owned).collect();
        let mut found = EtcdSettings::of_file("", text);
        // A listed variable has no value that could be checked or edited.
        found.all.retain(|setting| setting.syntax != Syntax::ListedVariable);
        // A passed argument may belong to another program, so only the dangerous one counts.
        found.all.retain(|setting| setting.syntax != Syntax::Passed || setting.name == FORCE);
        Self { lines, code: code_lines(text), found }
    }

    /// The lines that have code, as they are written.
    fn used_lines(&self) -> impl Iterator<Item = (usize, &String)> {
        self.code.iter().filter_map(|(index, _)| Some((*index, self.lines.get(*index)?)))
    }

    /// The indexes of the lines that set `flag`, except those that certainly turn it off.
    fn lines_that_set(&self, flag: &str) -> BTreeSet<usize> {
        let on = self.found.named(flag).filter(|it| !it.is_off() && !is_only_mention(it));
        on.map(|setting| setting.line).collect()
    }

    fn has_only_variables(&self) -> bool {
        self.used_lines().all(|(_, line)| assignment(line).is_some())
    }

    /// Whether the setting is never a flag, and each line that sets it assigns only its variable.
    /// An edit changes whole lines, so it would miss any other occurrence, and lose an assignment
    /// after a semicolon.
    fn has_own_lines(&self, flag: &str) -> bool {
        if self.found.named(flag).any(|occurrence| occurrence.syntax == Syntax::Flag) {
            return false;
        }
        let name = variable(flag);
        let setting_lines = self.lines_that_set(flag);
        self.code.iter().all(|(index, line)| {
            if assignment(line) == Some(&name) {
                let (_, rest) = line.split_once(';').unwrap_or_default();
                !rest.contains('=')
            } else {
                !setting_lines.contains(index)
            }
        })
    }

    /// Whether the file has only variables, and nothing in it overrides them.
    pub fn is_editable(&self) -> bool {
        let mut changed = [MEMBERS, STATE].into_iter().chain(CONFLICTING_FLAGS);
        self.has_only_variables()
            && changed.all(|flag| self.has_own_lines(flag))
            && self.lines_that_set("config-file").is_empty()
    }

    /// Returns a warning for each line that mentions `--force-new-cluster` other than as a setting
    /// that is on or off. Only running the line would show its effect.
    pub fn force_warnings(&self) -> Vec<String> {
        let mut warnings = Vec::new();
        for (line, code) in &self.code {
            let code = code.to_lowercase().replace('_', "-").replace("cluster-bump-amount", "");
            let settings: Vec<_> = self.found.named(FORCE).filter(|it| it.line == *line).collect();
            // Unusual quoting can look like an empty value, so trust one only at the line's end.
            let ends_empty = code.trim_end_matches(['"', '\'', ' ']).ends_with(['=', ':']);
            let is_clear = |it: &Setting| ends_empty || it.value.as_deref() != Some("");
            let understood =
                settings.iter().filter(|it| is_clear(it) && !is_only_mention(it)).count();

            let advice = if settings.iter().any(|it| it.is_inherited()) {
                "its variable has no value, so Compose takes it from your shell or from .env; unset it there"
            } else if code.matches(FORCE).count() > understood {
                "make sure that this does not turn the flag on"
            } else {
                continue;
            };
            warnings.push(format!(
                "line {} of the settings mentions {FORCE}: {advice}, or the member will leave the cluster when it restarts",
                line + 1
            ));
        }
        warnings
    }

    /// Returns the setting's value, or `None` if it is missing, empty, or expanded by a shell or
    /// systemd.
    pub fn value(&self, flag: &str) -> Option<&str> {
        if self.found.effective(flag)?.is_literal() { self.found.value(flag) } else { None }
    }

    /// Whether the file defines the member's peer URLs but leaves `flag` unset or off.
    pub(super) fn leaves_unset(&self, flag: &str) -> bool {
        self.found.effective(PEER_URLS).is_some() && self.found.named(flag).all(Setting::is_off)
    }

    /// Spells a setting's name in the file's syntax: as a flag, a YAML key or a variable.
    pub(super) fn name_of(&self, flag: &str) -> String {
        let model =
            [flag, PEER_URLS, NAME].into_iter().find_map(|setting| self.found.effective(setting));
        match model.map_or(Syntax::Flag, |occurrence| occurrence.syntax) {
            Syntax::Flag => format!("--{flag}"),
            Syntax::ConfigKey => flag.to_owned(),
            _ => variable(flag),
        }
    }

    /// Whether the file is a unit of systemd, or a drop-in for one.
    pub fn is_unit(&self) -> bool {
        self.used_lines().any(|(_, line)| line.trim() == "[Service]")
    }

    pub fn peer_urls(&self) -> Option<Vec<String>> {
        Some(self.value(PEER_URLS)?.split(',').map(str::to_owned).collect())
    }

    fn members(&self) -> impl Iterator<Item = (&str, &str)> {
        self.value(MEMBERS)
            .unwrap_or_default()
            .split(',')
            .filter_map(|member| member.split_once('='))
    }

    /// The peer URLs of all members in the settings.
    pub fn member_urls(&self) -> Vec<String> {
        self.members().map(|(_, url)| url.to_owned()).collect()
    }

    /// The hosts in the peer URLs of the other members in the settings.
    pub fn other_hosts(&self) -> Vec<String> {
        let own = self.peer_urls().unwrap_or_default();
        self.members()
            .filter(|(_, url)| !own.iter().any(|own_url| own_url == url))
            .filter_map(|(_, url)| Some(MemberUrl::parse(url)?.host_in_url()))
            .collect()
    }
}

/// Whether this is `--force-new-cluster` with a value that cannot be a boolean, such as `true//`.
fn is_only_mention(setting: &Setting) -> bool {
    setting.name == FORCE && setting.is_literal() && setting.text().contains(['/', '#'])
}
