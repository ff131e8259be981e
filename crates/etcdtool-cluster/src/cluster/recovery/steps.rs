//! The commands that start the recovered member, and add the others again.

use std::path::{Path, PathBuf};

use etcd_files::Member;
use schemars::JsonSchema;
use serde::Serialize;

use crate::base::{ConnectionFlags, Suggestion, shell_bytes};
use crate::cluster::new_members::{client_urls, is_loopback, start_command};

/// One command.
#[derive(Debug, Serialize, JsonSchema)]
pub struct Step {
    /// Name of the member on whose machine it runs.
    pub member: String,
    /// What it does.
    pub purpose: &'static str,
    /// Whether it starts etcd, which keeps running.
    pub starts_etcd: bool,
    /// A line for a Unix shell.
    pub command: String,
}

/// The places of a member's files.
#[derive(Clone, Copy)]
pub struct Directories<'a> {
    pub data_dir: &'a Path,
    pub wal_dir: Option<&'a Path>,
}

/// `others` are old members that have a name. Their directories are assumed to be like `old`, those of the old member
/// `survivor`.
pub fn steps(
    (new, directories): (&Member, Directories<'_>),
    (survivor, old): (Option<&Member>, Directories<'_>),
    others: &[Member],
    flags: &ConnectionFlags,
) -> Vec<Step> {
    let known = Vec::from_iter(survivor.cloned());
    let mut endpoints = client_urls(new, &[], &known);
    // The commands run on other machines.
    if !endpoints.iter().all(|url| is_loopback(url)) {
        endpoints.retain(|url| !is_loopback(url));
    }
    let endpoints = endpoints.join(",");
    let on_new = |words| {
        Suggestion::on_cluster(words)
            .without_endpoints()
            .words("--endpoints")
            .arg(&endpoints)
    };
    let mut steps = Vec::new();
    let mut add = |member: &Member, purpose, command: String| {
        let (member, starts_etcd) = (member.name.clone(), command.starts_with("etcd "));
        steps.push(Step {
            member,
            purpose,
            starts_etcd,
            command,
        });
    };
    let start = start_command(new, &[], &known, directories.data_dir, directories.wal_dir);
    let purpose = if directories.data_dir == old.data_dir {
        "start it, with this command or as before"
    } else {
        "start it on the new directory"
    };
    add(new, purpose, line(&start));
    let wait = on_new("member list").words("--wait-for-server 10m");
    add(new, "wait until it responds", wait.render(flags));
    let mut urls = peer_urls(new);
    // etcd accepts only one learner at a time.
    let mut others = Vec::from_iter(others);
    others.sort_by_key(|member| (member.is_learner, &member.name));
    for member in others {
        let like = |path| for_member(path, survivor, member);
        let (data_dir, wal_dir) = (like(old.data_dir), old.wal_dir.map(like));
        let mut set_aside = on_new("member set-aside").arg(format!("{:x}", member.id));
        for (flag, path) in [
            ("--data-dir", Some(&data_dir)),
            ("--wal-dir", wal_dir.as_ref()),
        ] {
            if let Some(path) = path {
                set_aside = set_aside
                    .words(flag)
                    .bytes(path.as_os_str().as_encoded_bytes());
            }
        }
        // The comparison of writes fails for data of another cluster ID.
        let set_aside = set_aside.words("--force").render(flags);
        let word = |path: &Path| shell_bytes(path.as_os_str().as_encoded_bytes());
        let old_data = word(&data_dir.join("member"));
        let set_aside = match wal_dir.as_deref().map(word) {
            None => format!("[ ! -d {old_data} ] || {set_aside}"),
            // etcd would continue the old cluster from its log alone.
            Some(wal) => format!(
                "[ ! -d {old_data} ] && [ ! -e \"$(ls {wal}/*.wal 2>/dev/null | head -n 1)\" ] || {{ mkdir -p {old_data} && {set_aside}; }}"
            ),
        };
        add(member, "move its old data aside, if it has any", set_aside);
        let learner = on_new("member add")
            .operand(&member.name)
            .words("--peer-urls")
            .arg(member.peer_urls.join(","));
        add(
            member,
            "add it as a learner",
            learner.words("--learner --if-absent").render(flags),
        );
        urls.extend(peer_urls(member));
        let mut start = start_command(
            member,
            &[],
            std::slice::from_ref(member),
            &data_dir,
            wal_dir.as_deref(),
        );
        start.extend(["--initial-cluster".to_owned(), urls.join(",")]);
        add(
            member,
            "start it, with exactly these --initial-cluster flags",
            line(&start),
        );
        if !member.is_learner {
            let promote = on_new("member promote")
                .operand(&member.name)
                .words("--wait=10m");
            add(member, "make it a voter", promote.render(flags));
        }
    }
    steps
}

fn line(words: &[String]) -> String {
    Vec::from_iter(words.iter().map(|word| shell_bytes(word.as_bytes()))).join(" ")
}

fn peer_urls(member: &Member) -> Vec<String> {
    let urls = member.peer_urls.iter();
    urls.map(|url| format!("{}={url}", member.name)).collect()
}

/// The survivor's path, with the name of another member where a part of it is `NAME` or `NAME.SUFFIX`.
fn for_member(path: &Path, survivor: Option<&Member>, member: &Member) -> PathBuf {
    // These names are parts of the usual paths on each machine.
    let survivor = survivor.filter(|it| !["etcd", "default"].contains(&it.name.as_str()));
    let renamed = path.iter().map(|part| {
        let rest = survivor.and_then(|it| part.to_str()?.strip_prefix(&it.name));
        match rest.filter(|rest| rest.is_empty() || rest.starts_with('.')) {
            Some(rest) => format!("{}{rest}", member.name).into(),
            None => part.to_owned(),
        }
    });
    renamed.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_name_in_a_path_is_replaced() {
        let member = |name: &str| Member {
            id: 1,
            name: name.to_owned(),
            peer_urls: Vec::new(),
            client_urls: Vec::new(),
            is_learner: false,
        };
        for (path, expected) in [
            ("/var/lib/etcd", "/var/lib/etcd"),
            ("/data/m1/wal", "/data/m2/wal"),
            ("/var/lib/etcd/m1.etcd", "/var/lib/etcd/m2.etcd"),
            ("/mnt/m10", "/mnt/m10"),
        ] {
            let renamed = for_member(Path::new(path), Some(&member("m1")), &member("m2"));
            assert_eq!(renamed, Path::new(expected));
        }
    }
}
