//! The settings of a member in a file, and their changes for a start that joins a cluster.
//!
//! A file of variables is rewritten line by line, so that all else stays. In any other file, such as a manifest, a unit or etcd's
//! own YAML, the settings are only found.

use std::collections::BTreeSet;
use std::ops::Range;

use regex::Regex;

use crate::base::error::{Error, Kind, Result};
use crate::base::{printable, unix_word};

const MEMBERS: &str = "initial-cluster";
const STATE: &str = "initial-cluster-state";
const NAME: &str = "name";
const PEER_URLS: &str = "initial-advertise-peer-urls";
const IN_UNIT: &str = "Environment=";
/// etcd refuses them beside --initial-cluster, or leaves the cluster.
const OBSTACLES: [&str; 5] = [
    "discovery",
    "discovery-srv",
    "discovery-endpoints",
    "discovery-token",
    "force-new-cluster",
];

#[derive(Clone, Debug, Default)]
pub struct Settings {
    /// With their ends.
    lines: Vec<String>,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Change {
    flag: &'static str,
    /// None removes the setting.
    value: Option<String>,
}

/// Where a setting has its value.
struct Place {
    line: usize,
    value: Range<usize>,
    syntax: Syntax,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Syntax {
    Flag,
    Variable,
    /// As Compose has them.
    VariableInYaml,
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
    let is_name = !name.is_empty()
        && name
            .bytes()
            .all(|it| it.is_ascii_alphanumeric() || it == b'_');
    // A value that continues in the next line has an open quote, or ends with a backslash.
    (is_name && shlex::split(value.trim_end()).is_some()).then_some(name)
}

impl Settings {
    pub fn new(text: &str) -> Self {
        let lines = text.split_inclusive('\n').map(str::to_owned).collect();
        Self { lines }
    }

    fn used_lines(&self) -> impl Iterator<Item = (usize, &String)> {
        self.lines
            .iter()
            .enumerate()
            .filter(|(_, line)| !is_comment(line))
    }

    /// Whether the file has only variables, and nothing in it overrides them.
    pub fn is_editable(&self) -> bool {
        let mut changed = [MEMBERS, STATE].into_iter().chain(OBSTACLES);
        self.used_lines()
            .all(|(_, line)| assignment(line).is_some())
            && !changed.any(|flag| self.places(flag).iter().any(|it| it.syntax == Syntax::Flag))
            && self.value("config-file").is_none()
    }

    fn places(&self, flag: &str) -> Vec<Place> {
        let variable = variable(flag);
        // etcd takes a flag with one dash, too.
        let forms = [
            (
                Syntax::Flag,
                format!(r#"(?:^|[^\w-])--?{flag}(?:=|["',\s]+|$)"#),
            ),
            (Syntax::Variable, format!(r"\b{variable}[ \t]*=[ \t]*")),
            (Syntax::VariableInYaml, format!(r"^[ \t]*{variable}:[ \t]*")),
            (Syntax::Yaml, format!(r"^{flag}:[ \t]*")),
        ];
        let mut places = Vec::new();
        for (syntax, name) in forms {
            let pattern = Regex::new(&format!(r#"{name}["']?([^\s"']*)"#)).ok();
            places.extend(self.used_lines().filter_map(|(line, text)| {
                let text = text.split(" #").next()?.split("\t#").next()?;
                let value = pattern
                    .as_ref()?
                    .captures_iter(text)
                    .last()?
                    .get(1)?
                    .range();
                Some(Place {
                    line,
                    value,
                    syntax,
                })
            }));
        }
        places
    }

    /// The last one counts. etcd refuses a flag beside its variable, so such a flag is that of another program, such as Docker.
    fn place(&self, flag: &str) -> Option<Place> {
        self.places(flag)
            .into_iter()
            .max_by_key(|it| (it.syntax != Syntax::Flag, it.line))
    }

    fn text_at(&self, place: &Place) -> Option<&str> {
        let text = self.lines.get(place.line)?.get(place.value.clone())?;
        // As in a YAML list without quotes.
        Some(text.trim_end_matches([',', ']']))
    }

    /// None also for an empty value, and for one that a shell or systemd completes.
    pub fn value(&self, flag: &str) -> Option<&str> {
        let value = self.text_at(&self.place(flag)?)?;
        Some(value).filter(|it| !it.is_empty() && !it.contains(['$', '%', '`']))
    }

    pub fn peer_urls(&self) -> Option<Vec<String>> {
        Some(
            self.value(PEER_URLS)?
                .split(',')
                .map(str::to_owned)
                .collect(),
        )
    }

    fn members(&self) -> impl Iterator<Item = (&str, &str)> {
        let members = self.value(MEMBERS).unwrap_or_default().split(',');
        members.filter_map(|member| member.split_once('='))
    }

    /// The peer URLs of all members in the settings.
    pub fn member_urls(&self) -> Vec<String> {
        self.members().map(|(_, url)| url.to_owned()).collect()
    }

    /// Fails unless these are the settings of this member, as far as they show that.
    pub fn check_member(&self, name: &str, urls: &[String]) -> Result<()> {
        let refuse = |reason: String, hint: &str| {
            let message = format!("{}; nothing was changed", printable(reason.as_bytes()));
            Err(Error::new(Kind::ConditionNotMet, message).hint(hint))
        };
        if let Some(file) = self.value("config-file") {
            return refuse(
                format!("etcd ignores all other settings beside {file}"),
                "name that file in --settings",
            );
        }
        let listed = self
            .members()
            .find(|(_, url)| urls.iter().any(|it| it == url));
        let (own_name, own_urls) = (
            self.value(NAME).or(listed.map(|(name, _)| name)),
            self.peer_urls(),
        );
        let (own, given) = match (own_name, own_urls) {
            (Some(own), _) if own != name => (own.to_owned(), name.to_owned()),
            (_, Some(own)) if BTreeSet::from_iter(&own) != BTreeSet::from_iter(urls) => {
                (own.join(","), urls.join(","))
            }
            (None, None) => {
                return refuse(
                    format!("the settings have neither the name nor the peer URLs of {name}"),
                    "name the file that etcd reads. If this is that file, leave out --settings and the start: the command then prints the settings",
                );
            }
            _ => return Ok(()),
        };
        let hint = "run the command on the machine of that member, or correct its settings first";
        refuse(format!("the settings are for {own}, not for {given}"), hint)
    }

    /// `members` is the value of --initial-cluster.
    pub fn changes(&self, name: &str, urls: &[String], members: &str) -> Vec<Change> {
        let mut wanted = vec![
            (MEMBERS, members.to_owned()),
            (STATE, "existing".to_owned()),
        ];
        // Settings that list the member have its name and URLs elsewhere, as Debian's unit has the name.
        if !self
            .members()
            .any(|(own, url)| own == name && urls.iter().any(|it| it == url))
        {
            let own = [(NAME, name.to_owned()), (PEER_URLS, urls.join(","))].into_iter();
            wanted.extend(own.filter(|(flag, _)| self.place(flag).is_none()));
        }
        let parts = |text: &str| BTreeSet::from_iter(text.split(',').map(str::to_owned));
        wanted.retain(|(flag, value)| {
            self.value(flag)
                .is_none_or(|own| parts(own) != parts(value))
        });
        let is_set = |flag: &&str| {
            self.place(flag).is_some_and(|place| {
                let value = self.text_at(&place).unwrap_or_default();
                value != "false" && (!value.is_empty() || place.syntax == Syntax::Flag)
            })
        };
        let removed = OBSTACLES
            .into_iter()
            .filter(is_set)
            .map(|flag| (flag, None));
        let set = wanted.into_iter().map(|(flag, value)| (flag, Some(value)));
        set.chain(removed)
            .map(|(flag, value)| Change { flag, value })
            .collect()
    }

    /// The text of an editable file after the changes.
    pub fn edited(&self, changes: &[Change]) -> String {
        let mut lines = self.lines.clone();
        let end = if lines.first().is_some_and(|line| line.ends_with("\r\n")) {
            "\r\n"
        } else {
            "\n"
        };
        if let Some(last) = lines.last_mut().filter(|line| !line.ends_with('\n')) {
            last.push_str(end);
        }
        let exports = self
            .used_lines()
            .any(|(_, line)| line.trim_start().starts_with("export "));
        for Change { flag, value } in changes {
            let name = variable(flag);
            let is_own = |line: &&mut String| !is_comment(line) && assignment(line) == Some(&name);
            let Some(value) = value else {
                lines
                    .iter_mut()
                    .filter(is_own)
                    .for_each(|line| line.insert_str(0, "# "));
                continue;
            };
            let new = format!(
                "{}{name}={}{end}",
                if exports { "export " } else { "" },
                unix_word(value)
            );
            match lines.iter_mut().rfind(is_own) {
                Some(line) => *line = new,
                None => lines.push(new),
            }
        }
        lines.concat()
    }

    /// What a person has to do for a change, in the syntax of that setting or else of the most similar one.
    pub fn instruction(&self, Change { flag, value }: &Change) -> String {
        let line = self.place(flag).map(|place| place.line + 1);
        let Some(value) = value else {
            return format!("remove {flag} in line {}", line.unwrap_or_default());
        };
        let model = [flag, MEMBERS, STATE, PEER_URLS, NAME]
            .into_iter()
            .find_map(|it| self.place(it));
        let setting = match model.as_ref().map_or(Syntax::Flag, |it| it.syntax) {
            Syntax::Flag => format!("--{flag}={value}"),
            Syntax::Variable => format!("{}={value}", variable(flag)),
            Syntax::VariableInYaml => format!("{}: {value}", variable(flag)),
            Syntax::Yaml => format!("{flag}: {value}"),
        };
        let model = model.and_then(|it| self.lines.get(it.line));
        match line {
            Some(line) => format!("replace the setting in line {line} with {setting}"),
            None if model.is_some_and(|it| it.starts_with(IN_UNIT)) => {
                format!("add {IN_UNIT}{setting}")
            }
            None => format!("add {setting}"),
        }
    }
}

impl Change {
    /// The name of its variable.
    pub fn variable(&self) -> String {
        variable(self.flag)
    }
}
