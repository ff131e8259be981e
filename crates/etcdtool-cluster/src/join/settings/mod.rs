//! Finds a member's settings in a file, and works out the changes needed to join a cluster.
//!
//! An environment file is edited line by line, so that everything else is preserved. Other files,
//! such as a manifest, a systemd unit or etcd's own YAML, are only read.

mod changes;
mod check;
mod force;
mod search;
mod syntax;

pub use self::changes::Change;
use self::syntax::{Occurrence, Syntax, assignment, is_comment, variable, without_comment};
use crate::member_url::MemberUrl;

const MEMBERS: &str = "initial-cluster";
const STATE: &str = "initial-cluster-state";
const NAME: &str = "name";
const PEER_URLS: &str = "initial-advertise-peer-urls";
const FORCE: &str = "force-new-cluster";
/// Settings to remove before joining: etcd rejects them together with --initial-cluster, or they
/// make it leave the cluster.
const CONFLICTING_FLAGS: [&str; 5] =
    ["discovery", "discovery-srv", "discovery-endpoints", "discovery-token", FORCE];

#[derive(Clone, Debug, Default)]
pub struct Settings {
    /// The file's lines, including their line endings.
    lines: Vec<String>,
}

impl Settings {
    pub fn new(text: &str) -> Self {
        let lines = text.split_inclusive('\n').map(str::to_owned).collect();
        Self { lines }
    }

    fn used_lines(&self) -> impl Iterator<Item = (usize, &String)> {
        self.lines.iter().enumerate().filter(|(_, line)| !is_comment(line))
    }

    fn has_only_variables(&self) -> bool {
        self.used_lines().all(|(_, line)| assignment(line).is_some())
    }

    /// Whether the setting is never a flag, and each line that sets it assigns only its variable.
    /// An edit changes whole lines, so it would miss any other occurrence, and lose an assignment
    /// after a semicolon.
    fn has_own_lines(&self, flag: &str) -> bool {
        if self.occurrences(flag).iter().any(|occurrence| occurrence.syntax == Syntax::Flag) {
            return false;
        }
        let name = variable(flag);
        let setting_lines = self.lines_that_set(flag);
        self.used_lines().all(|(index, line)| {
            if assignment(line) == Some(&name) {
                let (_, rest) = without_comment(line).split_once(';').unwrap_or_default();
                !rest.contains('=')
            } else {
                !setting_lines.contains(&index)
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

    /// Whether a Compose file names the variable of `--force-new-cluster` without a value. Compose
    /// then takes the value from its own environment.
    pub fn inherits_force(&self) -> bool {
        self.occurrences(FORCE).iter().any(|occurrence| {
            let line = self.lines.get(occurrence.line).map_or("", |line| without_comment(line));
            // Check the line too, because an empty string in quotes is a value.
            occurrence.syntax == Syntax::VariableInYaml
                && occurrence.value.is_empty()
                && line.trim_end().ends_with(':')
        })
    }

    /// Returns the setting's value, or `None` if it is missing, empty, or expanded by a shell or
    /// systemd.
    pub fn value(&self, flag: &str) -> Option<&str> {
        let occurrence = self.occurrence(flag)?;
        if !occurrence.is_literal() || occurrence.value.is_empty() {
            return None;
        }
        Some(occurrence.value)
    }

    /// Whether the file defines the member's peer URLs but leaves `flag` unset or off.
    pub(super) fn leaves_unset(&self, flag: &str) -> bool {
        self.occurrence(PEER_URLS).is_some()
            && self.occurrences(flag).iter().all(Occurrence::is_off)
    }

    /// Spells a setting's name in the file's syntax: as a flag, a YAML key or a variable.
    pub(super) fn name_of(&self, flag: &str) -> String {
        let model =
            [flag, PEER_URLS, NAME].into_iter().find_map(|setting| self.occurrence(setting));
        match model.map_or(Syntax::Flag, |occurrence| occurrence.syntax) {
            Syntax::Flag => format!("--{flag}"),
            Syntax::Yaml => flag.to_owned(),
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
