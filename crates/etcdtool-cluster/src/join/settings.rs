//! Finds a member's settings in a file, and works out the changes needed to join a cluster.
//!
//! An environment file is edited line by line, so that everything else is preserved. Other files,
//! such as a manifest, a systemd unit or etcd's own YAML, are only read.

use std::collections::BTreeSet;

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{printable, unix_word, yaml};
use etcdtool_client::{Error, Result};
use regex::Regex;

use crate::member_url::MemberUrl;

const MEMBERS: &str = "initial-cluster";
const STATE: &str = "initial-cluster-state";
const NAME: &str = "name";
const PEER_URLS: &str = "initial-advertise-peer-urls";
const FORCE: &str = "force-new-cluster";
/// Text that can precede a variable in a script, a systemd unit or `docker run`.
const VARIABLE_PREFIXES: [&str; 5] = ["export ", "Environment=", "-e ", "--env ", "--env="];
/// Settings to remove before joining: etcd rejects them together with --initial-cluster, or they
/// make it leave the cluster.
const CONFLICTING_FLAGS: [&str; 5] =
    ["discovery", "discovery-srv", "discovery-endpoints", "discovery-token", FORCE];

#[derive(Clone, Debug, Default)]
pub struct Settings {
    /// The file's lines, including their line endings.
    lines: Vec<String>,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Change {
    flag: &'static str,
    /// The new value, or `None` to remove the setting.
    value: Option<String>,
}

/// One occurrence of a setting in the file.
struct Occurrence<'a> {
    line: usize,
    value: &'a str,
    syntax: Syntax,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Syntax {
    Flag,
    Variable,
    /// `ETCD_NAME: value`, as in a Compose file.
    VariableInYaml,
    /// `name: ETCD_NAME`, as in a pod's `env`, with the value on the next line or in the same
    /// braces.
    NamedVariable,
    Yaml,
}

impl Syntax {
    /// Writes a setting with its value in this syntax.
    fn setting(self, flag: &str, value: &str) -> String {
        match self {
            Self::Flag => format!("--{flag}={value}"),
            Self::Variable => format!("{}={value}", variable(flag)),
            Self::VariableInYaml => format!("{}: {value}", variable(flag)),
            Self::NamedVariable => format!("{{name: {}, value: \"{value}\"}}", variable(flag)),
            Self::Yaml => format!("{flag}: {value}"),
        }
    }
}

fn variable(flag: &str) -> String {
    format!("ETCD_{}", flag.to_uppercase().replace('-', "_"))
}

fn is_comment(line: &str) -> bool {
    line.trim().is_empty() || line.trim_start().starts_with(['#', ';'])
}

/// The name of the variable that a line sets.
fn assignment(line: &str) -> Option<&str> {
    let (left, value) = line.split_once('=')?;
    let name = left.trim().trim_start_matches("export ").trim_start();
    let is_name =
        !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    // Reject a value that continues on the next line: it has an open quote or ends with a
    // backslash, so splitting fails.
    let mut others = shlex::split(value.trim_end())?.into_iter().skip(1);
    // Reject a line with a second variable or a command, because editing the line would lose it.
    let is_lost =
        |word: String| name.starts_with("ETCD_") || (word.contains('=') && !word.starts_with('-'));
    if !is_name || others.any(is_lost) {
        return None;
    }
    Some(name)
}

fn without_comment(line: &str) -> &str {
    let before_space = line.split(" #").next().unwrap_or_default();
    before_space.split("\t#").next().unwrap_or_default()
}

/// Returns the first word, without surrounding quotes or trailing commas, closing brackets and
/// backslashes.
fn first_word(text: &str) -> &str {
    let text = text.trim_start_matches(['"', '\'']);
    text.split(|c: char| c.is_whitespace() || c == '"' || c == '\'')
        .next()
        .unwrap_or_default()
        .trim_end_matches([',', ']', '}', '\\'])
}

impl Occurrence<'_> {
    /// Whether the setting is certainly off. An empty value proves nothing for a flag, which needs
    /// no value, or for a pod's variable, whose value may be elsewhere.
    fn is_off(&self) -> bool {
        let is_off_if_empty = !matches!(self.syntax, Syntax::Flag | Syntax::NamedVariable);
        yaml::boolean(self.value.as_bytes()) == Some(false)
            || (self.value.is_empty() && is_off_if_empty)
    }

    /// Whether the value is used as written, with nothing for a shell or systemd to expand.
    fn is_literal(&self) -> bool {
        !self.value.contains(['$', '%', '`'])
    }
}

impl Settings {
    pub fn new(text: &str) -> Self {
        let lines = text.split_inclusive('\n').map(str::to_owned).collect();
        Self { lines }
    }

    fn used_lines(&self) -> impl Iterator<Item = (usize, &String)> {
        self.lines.iter().enumerate().filter(|(_, line)| !is_comment(line))
    }

    /// Whether the file has only variables, and nothing in it overrides them.
    pub fn is_editable(&self) -> bool {
        let is_given_as_flag = |flag| {
            self.occurrences(flag).iter().any(|occurrence| occurrence.syntax == Syntax::Flag)
        };
        let mut changed = [MEMBERS, STATE].into_iter().chain(CONFLICTING_FLAGS);
        self.used_lines().all(|(_, line)| assignment(line).is_some())
            && !changed.any(is_given_as_flag)
            && self.lines_that_set("config-file").is_empty()
    }

    fn occurrences(&self, flag: &str) -> Vec<Occurrence<'_>> {
        let variable = variable(flag);
        // etcd also accepts flags with a single dash.
        let forms = [
            (Syntax::Flag, format!(r#"(?:^|[^\w-])--?{flag}(?:=|["',\s]+|$)"#)),
            (Syntax::Variable, format!(r"\b{variable}[ \t]*=[ \t]*")),
            (Syntax::VariableInYaml, format!(r#"^[ \t]*["']?{variable}["']?:[ \t]*"#)),
            (
                Syntax::NamedVariable,
                format!(r#"\bname:[ \t]*["']?{variable}["']?(?:\s*$|,\s*value:\s*)"#),
            ),
            (Syntax::Yaml, format!(r"^{flag}:[ \t]*")),
        ];
        let mut occurrences = Vec::new();
        for (syntax, pattern) in forms {
            let Ok(pattern) = Regex::new(&pattern) else {
                continue;
            };
            let is_switch = flag == FORCE && syntax == Syntax::Flag;
            for (line, text) in self.used_lines() {
                let text = without_comment(text);
                let Some(name) = pattern.find_iter(text).last() else {
                    continue;
                };
                let mut value = first_word(text.get(name.end()..).unwrap_or_default());
                let may_continue = ["", ">", ">-", "|", "|-"].contains(&value)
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
        if value.starts_with('-') { None } else { Some(value) }
    }

    /// Returns the indexes of the lines that set `flag` in any syntax, except lines that certainly
    /// turn it off.
    fn lines_that_set(&self, flag: &str) -> Vec<usize> {
        let loose_pattern = Regex::new(&format!(
            r"(?:^|[^\w-])(?:-{{0,2}}{flag}(?:[=:\s\x22',\]]|$)|{}\b)",
            variable(flag)
        ))
        .ok();
        let occurrences = self.occurrences(flag);
        let mut lines = Vec::new();
        for (line, text) in self.used_lines() {
            let own: Vec<_> =
                occurrences.iter().filter(|occurrence| occurrence.line == line).collect();
            let is_set = if own.is_empty() {
                // The line has none of the known syntaxes. Fall back to the looser pattern only for
                // `FORCE`.
                flag == FORCE
                    && loose_pattern
                        .as_ref()
                        .is_some_and(|pattern| pattern.is_match(without_comment(text)))
            } else {
                own.iter().any(|occurrence| !occurrence.is_off())
            };
            if is_set {
                lines.push(line);
            }
        }
        lines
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

    /// Returns the occurrence that takes effect, normally the last one. A variable wins over a
    /// flag: etcd rejects having both, so the flag must belong to another program, such as Docker.
    /// Both win over a YAML key, which then belongs to Compose.
    fn occurrence(&self, flag: &str) -> Option<Occurrence<'_>> {
        self.occurrences(flag).into_iter().max_by_key(|occurrence| {
            let precedence = match occurrence.syntax {
                Syntax::Yaml => 0,
                Syntax::Flag => 1,
                Syntax::Variable | Syntax::VariableInYaml | Syntax::NamedVariable => 2,
            };
            (precedence, occurrence.line)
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

    /// Fails if the settings cannot be used for the member with this name and these peer URLs.
    pub fn check_member(&self, name: &str, urls: &[String]) -> Result<()> {
        let refuse = |reason: String, hint: &str| {
            let message = format!("{}; nothing was changed", printable(reason.as_bytes()));
            Err(Error::new(Kind::ConditionNotMet, message).hint(hint))
        };
        let config_file =
            self.occurrences("config-file").into_iter().find(|occurrence| !occurrence.is_off());
        if let Some(Occurrence { value: file, .. }) = config_file {
            return refuse(
                format!("etcd reads only {file}, and ignores all other settings"),
                "pass that file to --settings",
            );
        }
        let distinct_peer_urls: BTreeSet<_> = self
            .occurrences(PEER_URLS)
            .into_iter()
            .filter(Occurrence::is_literal)
            .map(|occurrence| occurrence.value)
            .collect();
        if !self.is_editable() && distinct_peer_urls.len() > 1 {
            return refuse(
                "the file contains settings for several members".to_owned(),
                "leave out --settings and the start command: the command then prints the settings",
            );
        }
        let listed = self.members().find(|(_, url)| urls.iter().any(|given| given == url));
        let own_name = self.value(NAME).or(listed.map(|(name, _)| name));
        let own_urls = self.peer_urls();
        let (own, given) = match (own_name, own_urls) {
            (Some(own), _) if own != name => (own.to_owned(), name.to_owned()),
            (_, Some(own)) if BTreeSet::from_iter(&own) != BTreeSet::from_iter(urls) => {
                (own.join(","), urls.join(","))
            }
            (None, None) => {
                return refuse(
                    format!("the settings have neither the name nor the peer URLs of {name}"),
                    "specify the file that etcd reads; if this is the right file, leave out --settings and the start command: the command then prints the settings",
                );
            }
            _ => return Ok(()),
        };
        let hint = "run the command on the machine of that member, or correct its settings first";
        refuse(format!("the settings are for {own}, not for {given}"), hint)
    }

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

impl Change {
    /// The name of the setting's environment variable.
    pub fn variable(&self) -> String {
        variable(self.flag)
    }
}
