//! Members that run on this machine.

use std::path::{Path, PathBuf};

use etcdtool_client::Connector;
use etcdtool_client::base::files::SavedFile;
use etcdtool_client::base::process::RunningProcess;

use crate::settings::{EtcdSettings, Syntax};

/// A member of the cluster that runs on this machine.
pub struct LocalMember {
    pub name: String,
    /// Arguments, variables, and the config file.
    pub settings: EtcdSettings,
    /// The settings whose values etcd uses: only the config file's, if there is one.
    pub(super) used: EtcdSettings,
    process: RunningProcess,
}

/// Finds the processes of these members, each given by its name and client URLs. Finds none without
/// `/proc`, or behind a tunnel, where a local process with a member's address is a different etcd.
pub fn local_members(members: &[(String, &[String])], connector: &Connector) -> Vec<LocalMember> {
    if connector.settings().tunnel.is_some() {
        return Vec::new();
    }
    let processes = RunningProcess::find(Path::new("/"), "etcd");
    processes.filter_map(|process| LocalMember::read(process, members)).collect()
}

impl LocalMember {
    fn read(process: RunningProcess, members: &[(String, &[String])]) -> Option<Self> {
        let mut settings = settings(&process);
        let mut used = settings.clone();
        // For this one setting, etcd accepts both a flag and a variable, and prefers the flag.
        if let Some(file) = used.named("config-file").max_by_key(|it| it.syntax == Syntax::Flag)
            && let Ok(saved) = SavedFile::open(&process.resolve(file.text()))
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
        self.process.resolve(self.used.value("data-dir").unwrap_or(&default))
    }

    /// The directory of the write-ahead log, if it is not in the data directory.
    pub(super) fn wal_dir(&self) -> Option<PathBuf> {
        Some(self.process.resolve(self.used.value("wal-dir")?))
    }
}

/// The settings in the arguments and variables of an etcd process.
fn settings(process: &RunningProcess) -> EtcdSettings {
    let arguments: Vec<_> = process.arguments.iter().map(String::as_str).collect();
    let environment = process.variables();
    let variables: Vec<_> = environment.iter().map(String::as_str).collect();
    EtcdSettings::of_process(&arguments, &variables)
}

fn has_any_url(settings: &EtcdSettings, urls: &[String]) -> bool {
    let mut values = settings.all.iter().flat_map(|setting| setting.text().split(','));
    values.any(|value| urls.iter().any(|url| url == value.trim()))
}
