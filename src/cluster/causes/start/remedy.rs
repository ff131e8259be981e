//! The remedies that give up the data of a member. Only this file makes them, and only after it has seen a quorum.

use std::path::{Path, PathBuf};

use super::case::Case;
use crate::base::{shell_bytes, shell_word};
use crate::cluster::causes::{Cause, Step};
use crate::cluster::health::Member;

impl Case<'_> {
    /// Adds the steps that give the member a new copy of the data.
    pub(super) fn replace(&self, cause: Cause) -> Cause {
        let who = self.who();
        if let Some(doubt) = self.doubt() {
            return cause
                .now(Step::advice(format!("keep all files of {who}: {doubt}")))
                .now(Step::advice(
                    "run this command again with its current log, or with its --data-dir",
                ));
        }
        let Some(others) = self.quorum() else {
            return self.keep(cause);
        };
        let mut cause = cause
            .evidence(format!("{} have a quorum without it", listing(&others)))
            .now(Step::advice(format!("stop etcd on {who}")));
        cause.now.extend(self.move_aside());
        match self.listed {
            Some(listed) if listed.name.is_empty() => cause.now(Step::advice(format!(
                "start {who} with --initial-cluster-state existing --initial-cluster {}",
                self.initial_cluster()
            ))),
            Some(listed) => cause.now(Step::Tool(format!(
                "member replace {} --peer-urls {}",
                self.argument(listed),
                shell_word(&listed.peer_urls.join(","))
            ))),
            None => self.add_again(cause),
        }
    }

    /// Its data can be the last copy of the latest writes.
    fn keep(&self, cause: Cause) -> Cause {
        let keep = format!(
            "keep all files of {}: the others were not seen to have a quorum",
            self.who()
        );
        let ask = if self.members.len() <= 1 {
            "run this command again with --endpoints of the other members; if it is the only one, see `etcdtool help backups`"
        } else {
            "start the other members, and run this command again"
        };
        cause
            .now(Step::advice(keep))
            .now(Step::advice(ask))
            .then(Step::advice(
                "if a majority is lost for good, see `etcdtool help lost-majority`",
            ))
    }

    fn add_again(&self, cause: Cause) -> Cause {
        let logged = self
            .log
            .map(|it| it.flags.peer_urls.as_slice())
            .unwrap_or_default();
        let urls = [self.stored_urls(), logged]
            .into_iter()
            .find(|it| !it.is_empty());
        let Some((name, urls)) = self.name.as_deref().zip(urls) else {
            return cause.now(Step::advice(
                "unless a new member has taken its place, add it again as a learner with `etcdtool member add`",
            ));
        };
        let (file, urls) = (format!("{name}.env"), urls.join(","));
        let (name, file, urls) = (shell_word(name), shell_word(&file), shell_word(&urls));
        cause
            .now(Step::Tool(format!(
                "member add {name} --peer-urls {urls} --learner > {file}"
            )))
            .now(Step::advice(format!(
                "start {name} with the variables in {file}"
            )))
            .now(Step::Tool(format!("member promote {name} --wait=10m")))
    }

    fn move_aside(&self) -> Vec<Step> {
        let Some(data_dir) = self.data_dir() else {
            return vec![Step::advice("move its data directory aside")];
        };
        let is_fixed = self.files.is_some_and(|it| it.disk.is_fixed);
        let data = if is_fixed {
            data_dir.join("member")
        } else {
            data_dir.to_owned()
        };
        let logged = || Some(PathBuf::from(self.log?.flags.wal_dir.as_ref()?));
        let wal = self.files.and_then(|it| it.wal_dir.clone()).or_else(logged);
        let wal = wal.filter(|it| !it.starts_with(&data));
        [data].iter().chain(&wal).map(|path| rename(path)).collect()
    }

    /// The value of `--initial-cluster` for this member.
    pub(super) fn initial_cluster(&self) -> String {
        let pairs = self.members.iter().flat_map(|member| {
            let is_own = self.listed.is_some_and(|it| it.id == member.id);
            let name = if is_own {
                self.who()
            } else {
                member.shown_name()
            };
            member
                .peer_urls
                .iter()
                .map(move |url| format!("{name}={url}"))
        });
        Vec::from_iter(pairs).join(",")
    }

    /// The member in a command: its name, if that selects it.
    pub(super) fn argument(&self, member: &Member) -> String {
        let namesakes = self.members.iter().filter(|it| it.name == member.name);
        let is_unique = namesakes.count() == 1 && !member.name.starts_with('-');
        shell_word(if is_unique {
            member.shown_name()
        } else {
            &member.id
        })
        .into_owned()
    }
}

/// `mv` to a name that is free: it would move the directory into an existing one.
fn rename(path: &Path) -> Step {
    let numbered = |number: u32| {
        let mut name = path.components().as_path().as_os_str().to_owned();
        name.push(if number == 1 {
            ".old".to_owned()
        } else {
            format!(".old{number}")
        });
        PathBuf::from(name)
    };
    let free = (1..).map(numbered).find(|it| !it.exists());
    Step::Shell(format!(
        "mv {} {}",
        shell_path(path),
        shell_path(&free.unwrap_or_default())
    ))
}

pub(super) fn shell_path(path: &Path) -> String {
    shell_bytes(path.as_os_str().as_encoded_bytes())
}

/// `m1, m2 and m3`.
pub(super) fn listing(names: &[&str]) -> String {
    match names {
        [others @ .., last] if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => names.concat(),
    }
}
