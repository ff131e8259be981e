//! Members that run on this machine.

use std::fs;
use std::path::{Path, PathBuf};

use etcdtool_client::Connector;
use etcdtool_client::base::files::SavedFile;

use crate::settings::{EtcdSettings, Syntax};

/// A member of the cluster that runs on this machine.
pub struct LocalMember {
    pub name: String,
    /// Arguments, variables, and the config file.
    pub settings: EtcdSettings,
    /// The settings whose values etcd uses: only the config file's, if there is one.
    pub(super) used: EtcdSettings,
    /// The directory of the process below `/proc`.
    process: PathBuf,
}

/// Finds the processes of these members, each given by its name and client URLs. Finds none without
/// `/proc`, or behind a tunnel, where a local process with a member's address is a different etcd.
pub fn local_members(members: &[(String, &[String])], connector: &Connector) -> Vec<LocalMember> {
    if connector.settings().tunnel.is_some() {
        return Vec::new();
    }
    let processes = fs::read_dir("/proc").into_iter().flatten().flatten();
    processes.filter_map(|process| LocalMember::read(process.path(), members)).collect()
}

impl LocalMember {
    fn read(process: PathBuf, members: &[(String, &[String])]) -> Option<Self> {
        let mut settings = settings(&process)?;
        let mut used = settings.clone();
        // For this one setting, etcd accepts both a flag and a variable, and prefers the flag.
        if let Some(file) = used.named("config-file").max_by_key(|it| it.syntax == Syntax::Flag)
            && let Ok(saved) = SavedFile::open(&seen_by(&process, file.text()))
        {
            used = EtcdSettings::of_file("", &saved.lossy_text());
            // etcd now ignores its variables, but still rejects an unknown flag.
            settings.all.retain(|setting| setting.syntax == Syntax::Flag);
            settings.all.extend(used.all.iter().cloned());
        }

        let (name, _) = members.iter().find(|(_, urls)| has_any_url(&used, urls))?;
        settings.source = format!("the process of {name}");
        Some(Self { name: name.clone(), settings, used, process })
    }

    pub fn enables_v2(&self) -> bool {
        self.used.effective("enable-v2").is_some_and(|setting| setting.is_on())
    }

    pub(super) fn data_dir(&self) -> PathBuf {
        let default = format!("{}.etcd", self.used.value("name").unwrap_or("default"));
        seen_by(&self.process, self.used.value("data-dir").unwrap_or(&default))
    }

    /// The directory of the write-ahead log, if it is not in the data directory.
    pub(super) fn wal_dir(&self) -> Option<PathBuf> {
        Some(seen_by(&self.process, self.used.value("wal-dir")?))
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
    Some(EtcdSettings::of_process(&arguments, &variables))
}

fn has_any_url(settings: &EtcdSettings, urls: &[String]) -> bool {
    let mut values = settings.all.iter().flat_map(|setting| setting.text().split(','));
    values.any(|value| urls.iter().any(|url| url == value.trim()))
}
