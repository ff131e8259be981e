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
        !name.is_empty() && name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_');
    // Reject a value that continues on the next line: it has an open quote or ends with a
    // backslash, so splitting fails.
    let mut others = shlex::split(value.trim_end())?.into_iter().skip(1);
    // Reject a line with a second variable or a command, because editing the line would lose it.
    let is_lost =
        |word: String| name.starts_with("ETCD_") || word.contains('=') && !word.starts_with('-');
    (is_name && !others.any(is_lost)).then_some(name)
}

fn without_comment(line: &str) -> &str {
    let before = |line, marker| str::split(line, marker).next().unwrap_or_default();
    before(before(line, " #"), "\t#")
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
        yaml::boolean(self.value.as_bytes()) == Some(false)
            || self.value.is_empty()
                && ![Syntax::Flag, Syntax::NamedVariable].contains(&self.syntax)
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
        let mut changed = [MEMBERS, STATE].into_iter().chain(CONFLICTING_FLAGS);
        self.used_lines().all(|(_, line)| assignment(line).is_some())
            && !changed
                .any(|flag| self.occurrences(flag).iter().any(|it| it.syntax == Syntax::Flag))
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
        for (syntax, name) in forms {
            let pattern = Regex::new(&name).ok();
            occurrences.extend(self.used_lines().filter_map(|(line, text)| {
                let text = without_comment(text);
                let name = pattern.as_ref()?.find_iter(text).last()?;
                let value = first_word(text.get(name.end()..)?);
                let is_switch = flag == FORCE && syntax == Syntax::Flag;
                let may_continue = ["", ">", ">-", "|", "|-"].contains(&value)
                    && !is_switch
                    && !name.as_str().contains('=');
                let later = may_continue.then(|| self.value_after(line, syntax)).flatten();
                let value = later.unwrap_or(value);
                Some(Occurrence { line, value, syntax })
            }));
        }
        occurrences
    }

    /// Looks on the next line for the value of a setting that has none on its own line.
    fn value_after(&self, line: usize, syntax: Syntax) -> Option<&str> {
        let indentation = |text: &str| text.len() - text.trim_start().len();
        let (_, text) = self.used_lines().find(|(later, _)| *later > line)?;
        let is_nested = indentation(text) > indentation(self.lines.get(line)?);
        let text = without_comment(text).trim_start();
        let text = match syntax {
            Syntax::Flag => text.strip_prefix("- ").unwrap_or(text),
            Syntax::NamedVariable => text.strip_prefix("value:")?,
            _ => is_nested.then_some(text)?,
        };
        Some(first_word(text.trim_start())).filter(|value| !value.starts_with('-'))
    }

    /// Returns the indexes of the lines that set `flag` in any syntax, except lines that certainly
    /// turn it off.
    fn lines_that_set(&self, flag: &str) -> Vec<usize> {
        let pattern = Regex::new(&format!(
            r"(?:^|[^\w-])(?:-{{0,2}}{flag}(?:[=:\s\x22',\]]|$)|{}\b)",
            variable(flag)
        ))
        .ok();
        let occurrences = self.occurrences(flag);
        let lines = self.used_lines().filter(|(line, text)| {
            let mut own =
                occurrences.iter().filter(|occurrence| occurrence.line == *line).peekable();
            match own.peek() {
                Some(_) => !own.all(Occurrence::is_off),
                // The line has none of the known syntaxes. Fall back to the looser pattern only for
                // `FORCE`.
                None => {
                    flag == FORCE
                        && pattern.as_ref().is_some_and(|it| it.is_match(without_comment(text)))
                }
            }
        });
        lines.map(|(line, _)| line).collect()
    }

    /// Returns the occurrences that keep the setting from having `value`, or `None` if the file
    /// never sets it.
    fn wrong_occurrences(&self, flag: &str, value: &str) -> Option<Vec<Occurrence<'_>>> {
        let parts = |text: &'_ str| text.split(',').map(str::to_owned).collect::<BTreeSet<_>>();
        let mut occurrences = self.occurrences(flag);
        // In an environment file only the last occurrence counts. In other files, any of them may
        // be the one that etcd gets.
        if self.is_editable() {
            occurrences.drain(..occurrences.len().saturating_sub(1));
        }
        let (literal, completed): (Vec<_>, Vec<_>) =
            occurrences.into_iter().partition(Occurrence::is_literal);
        if literal.is_empty() {
            return (!completed.is_empty()).then_some(completed);
        }
        let is_wrong = |occurrence: &Occurrence<'_>| {
            parts(occurrence.value) != parts(value) || self.lacks_export(flag, occurrence)
        };
        Some(literal.into_iter().filter(is_wrong).collect())
    }

    /// Whether this variable is not exported, although the script exports other etcd variables.
    fn lacks_export(&self, flag: &str, occurrence: &Occurrence<'_>) -> bool {
        let name = variable(flag);
        let exports =
            self.used_lines().filter(|(_, line)| line.trim_start().starts_with("export ETCD_"));
        let mut words = exports.flat_map(|(_, line)| line.split([' ', '=', '\n', '\r'])).peekable();
        let is_bare = self
            .lines
            .get(occurrence.line)
            .is_some_and(|line| assignment(line) == Some(&name) && !line.contains("export "));
        is_bare && words.peek().is_some() && !words.any(|word| word == name)
    }

    /// Returns the occurrence that takes effect, normally the last one. A variable wins over a
    /// flag: etcd rejects having both, so the flag must belong to another program, such as Docker.
    /// Both win over a YAML key, which then belongs to Compose.
    fn occurrence(&self, flag: &str) -> Option<Occurrence<'_>> {
        self.occurrences(flag)
            .into_iter()
            .max_by_key(|it| (it.syntax != Syntax::Yaml, it.syntax != Syntax::Flag, it.line))
    }

    /// Returns the setting's value, or `None` if it is missing, empty, or expanded by a shell or
    /// systemd.
    pub fn value(&self, flag: &str) -> Option<&str> {
        let occurrence = self.occurrence(flag).filter(Occurrence::is_literal)?;
        Some(occurrence.value).filter(|value| !value.is_empty())
    }

    /// Whether the file defines the member's peer URLs but leaves `flag` unset or off.
    pub(super) fn leaves_unset(&self, flag: &str) -> bool {
        self.occurrence(PEER_URLS).is_some()
            && self.occurrences(flag).iter().all(Occurrence::is_off)
    }

    /// Spells a setting's name in the file's syntax: as a flag, a YAML key or a variable.
    pub(super) fn name_of(&self, flag: &str) -> String {
        let model = [flag, PEER_URLS, NAME].into_iter().find_map(|it| self.occurrence(it));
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
        let others = self.members().filter(|(_, url)| !own.iter().any(|it| it == url));
        others.filter_map(|(_, url)| Some(MemberUrl::parse(url)?.host_in_url())).collect()
    }

    /// Fails if the settings cannot be used for the member with this name and these peer URLs.
    pub fn check_member(&self, name: &str, urls: &[String]) -> Result<()> {
        let refuse = |reason: String, hint: &str| {
            let message = format!("{}; nothing was changed", printable(reason.as_bytes()));
            Err(Error::new(Kind::ConditionNotMet, message).hint(hint))
        };
        let mut files = self.occurrences("config-file").into_iter();
        if let Some(Occurrence { value: file, .. }) = files.find(|occurrence| !occurrence.is_off())
        {
            return refuse(
                format!("etcd reads only {file}, and ignores all other settings"),
                "pass that file to --settings",
            );
        }
        let peers = self.occurrences(PEER_URLS).into_iter().filter(Occurrence::is_literal);
        if !self.is_editable()
            && BTreeSet::from_iter(peers.map(|occurrence| occurrence.value)).len() > 1
        {
            return refuse(
                "the file contains settings for several members".to_owned(),
                "leave out --settings and the start command: the command then prints the settings",
            );
        }
        let listed = self.members().find(|(_, url)| urls.iter().any(|it| it == url));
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
        if !self.members().any(|(own, url)| own == name && urls.iter().any(|it| it == url)) {
            let own = [(NAME, name.to_owned()), (PEER_URLS, urls.join(","))].into_iter();
            wanted.extend(own.filter(|(flag, _)| self.occurrence(flag).is_none()));
        }
        wanted.retain(|(flag, value)| {
            self.wrong_occurrences(flag, value).is_none_or(|occurrences| !occurrences.is_empty())
        });
        let removed = CONFLICTING_FLAGS
            .into_iter()
            .filter(|flag| !self.lines_that_set(flag).is_empty())
            .map(|flag| (flag, None));
        wanted
            .into_iter()
            .map(|(flag, value)| (flag, Some(value)))
            .chain(removed)
            .map(|(flag, value)| Change { flag, value })
            .collect()
    }

    /// The text of an editable file after the changes.
    pub fn edited(&self, changes: &[Change]) -> String {
        let mut lines = self.lines.clone();
        let end =
            if lines.first().is_some_and(|line| line.ends_with("\r\n")) { "\r\n" } else { "\n" };
        if let Some(last) = lines.last_mut().filter(|line| !line.ends_with('\n')) {
            last.push_str(end);
        }
        let exports = self.used_lines().any(|(_, line)| line.trim_start().starts_with("export "));
        for Change { flag, value } in changes {
            let name = variable(flag);
            let is_own = |line: &&mut String| !is_comment(line) && assignment(line) == Some(&name);
            let Some(value) = value else {
                lines.iter_mut().filter(is_own).for_each(|line| line.insert_str(0, "# "));
                continue;
            };
            let new =
                format!("{}{name}={}{end}", if exports { "export " } else { "" }, unix_word(value));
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
            let lines =
                self.lines_that_set(flag).into_iter().map(|line| format!("line {}", line + 1));
            return format!("remove {flag} in {}", Vec::from_iter(lines).join(" and in "));
        };
        let wrong =
            self.wrong_occurrences(flag, value).and_then(|mut occurrences| occurrences.pop());
        let line = wrong.as_ref().map(|occurrence| occurrence.line + 1);
        let mut others = [MEMBERS, STATE, PEER_URLS, NAME].into_iter();
        let model = wrong.or_else(|| others.find_map(|flag| self.occurrence(flag)));
        let setting = match model.as_ref().map_or(Syntax::Flag, |it| it.syntax) {
            Syntax::Flag => format!("--{flag}={value}"),
            Syntax::Variable => format!("{}={value}", variable(flag)),
            Syntax::VariableInYaml => format!("{}: {value}", variable(flag)),
            Syntax::NamedVariable => format!("{{name: {}, value: \"{value}\"}}", variable(flag)),
            Syntax::Yaml => format!("{flag}: {value}"),
        };
        if let Some(line) = line {
            let export = if model.is_some_and(|occurrence| self.lacks_export(flag, &occurrence)) {
                "export "
            } else {
                ""
            };
            return format!(
                "replace the whole setting that begins in line {line} with {export}{setting}"
            );
        }
        let model = model
            .filter(|occurrence| occurrence.syntax == Syntax::Variable)
            .and_then(|occurrence| self.lines.get(occurrence.line));
        let is_before_variable = |words: &&str| {
            let forms = ["", "\"", "'"].map(|quote| format!("{words}{quote}ETCD_"));
            model.is_some_and(|line| forms.iter().any(|form| line.contains(form)))
        };
        let introduction = VARIABLE_PREFIXES.into_iter().find(is_before_variable);
        format!("add {}{setting}", introduction.unwrap_or_default())
    }
}

impl Change {
    /// The name of the setting's environment variable.
    pub fn variable(&self) -> String {
        variable(self.flag)
    }
}
