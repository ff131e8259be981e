//! Members that run on this machine.

use std::fs;
use std::path::{Path, PathBuf};

use etcdtool_client::base::files::SavedFile;

use super::EtcdSettings;
use crate::health::{Member, Observation};

/// A member of the cluster that runs on this machine.
pub struct LocalMember {
    pub name: String,
    /// Arguments, variables, and the config file.
    pub settings: EtcdSettings,
    /// The directory of the process below `/proc`.
    process: PathBuf,
}

/// The members of the cluster on this machine. Empty on systems without `/proc`.
pub fn local_members(seen: &Observation) -> Vec<LocalMember> {
    let members = seen.members.as_deref().unwrap_or_default();
    let processes = fs::read_dir("/proc").into_iter().flatten().flatten();
    let local = processes.filter_map(|process| {
        let process = process.path();
        let mut settings = settings(&process)?;
        let member = members.iter().find(|member| is_of(member, &settings))?;
        settings.source = format!("the process of {}", member.shown_name());
        Some(LocalMember { name: member.shown_name().to_owned(), settings, process })
    });
    local.collect()
}

impl LocalMember {
    pub(super) fn data_dir(&self) -> PathBuf {
        let default = format!("{}.etcd", self.settings.value("name").unwrap_or("default"));
        let directory = self.settings.value("data-dir");
        seen_by(&self.process, directory.filter(|it| !it.is_empty()).unwrap_or(&default))
    }

    /// The directory of the write-ahead log, if it is not in the data directory.
    pub(super) fn wal_dir(&self) -> Option<PathBuf> {
        let directory = self.settings.value("wal-dir").filter(|it| !it.is_empty())?;
        Some(seen_by(&self.process, directory))
    }
}

/// Resolves a path from the point of view of a process, which may run in a container.
fn seen_by(process: &Path, file: &str) -> PathBuf {
    match file.strip_prefix('/') {
        Some(file) => process.join("root").join(file),
        None => process.join("cwd").join(file),
    }
}

/// The settings of an etcd process; `None` for another program.
fn settings(process: &Path) -> Option<EtcdSettings> {
    let read = |file: &str| {
        let bytes = fs::read(process.join(file)).unwrap_or_default();
        String::from_utf8_lossy(&bytes).into_owned()
    };
    let command_line = read("cmdline");
    let mut words = command_line.split_terminator('\0');
    if Path::new(words.next()?).file_name()? != "etcd" {
        return None;
    }
    let arguments: Vec<_> = words.collect();
    let environment = read("environ");
    let variables: Vec<_> = environment.split_terminator('\0').collect();
    let mut settings = EtcdSettings::of_process(&arguments, &variables);
    if let Some(file) = settings.value("config-file")
        && let Ok(saved) = SavedFile::open(&seen_by(process, file))
    {
        let of_file = EtcdSettings::of_file(file, &saved.lossy_text());
        settings.all.extend(of_file.all);
    }
    Some(settings)
}

/// Whether the settings have a client URL of the member.
fn is_of(member: &Member, settings: &EtcdSettings) -> bool {
    settings
        .all
        .iter()
        .flat_map(|it| it.value.split(','))
        .any(|url| member.client_urls.iter().any(|own| own == url.trim()))
}
