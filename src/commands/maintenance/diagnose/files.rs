//! The logs and the data directory that `diagnose` reads.

use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use clap::Args;
use etcdtool_client::base::error::system_reason;
use etcdtool_client::base::{Unit, time};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::causes::Sources;
use etcdtool_cluster::health::{Observation, has_quorum};
use etcdtool_cluster::logs::LogOutput;
use etcdtool_cluster::member_files::MemberFiles;
use etcdtool_cluster::write_check;

use crate::settings::Origin;
use crate::settings::context::Context;
use crate::settings::table;

#[derive(Args, Clone, Debug)]
pub(super) struct FileOptions {
    /// Files with etcd's log output, '-' for standard input, or a data directory
    #[arg(value_name = "PATH")]
    paths: Vec<PathBuf>,
    /// Read a member's log output from FILE, '-' for standard input; can be repeated
    #[arg(long, value_name = "FILE", num_args = 1..)]
    log: Vec<PathBuf>,
    /// Check a member's data directory DIR
    #[arg(long, value_name = "DIR")]
    data_dir: Option<PathBuf>,
    /// The member's write-ahead log directory, if not in --data-dir
    #[arg(long, value_name = "DIR")]
    wal_dir: Option<PathBuf>,
}

pub(super) struct Files {
    logs: Vec<LogOutput>,
    member: Option<MemberFiles>,
}

impl FileOptions {
    /// Whether to use only the files and no cluster. The files may come from any cluster, so the
    /// default endpoint is not used with them.
    pub(super) fn are_alone(&self, cx: &Context) -> bool {
        let mut address = table::ADDRESS.iter().filter_map(|it| cx.settings().explanation(it));
        let has_cluster = address.any(|it| it.origin != Origin::Default);
        !has_cluster && (!self.paths.is_empty() || !self.log.is_empty() || self.data_dir.is_some())
    }

    pub(super) fn read(&self, cx: &Context) -> Result<Files> {
        let (mut directories, mut logs): (Vec<_>, Vec<_>) =
            self.paths.iter().partition(|it| !is_stdin(it) && it.is_dir());
        directories.extend(&self.data_dir);
        logs.extend(&self.log);
        if directories.len() > 1 {
            return Err(Error::usage("only one data directory can be checked at a time"));
        }
        if directories.is_empty() && self.wal_dir.is_some() {
            return Err(Error::usage("--wal-dir needs --data-dir"));
        }
        if logs.iter().filter(|path| is_stdin(path)).count() > 1 {
            return Err(Error::usage("only one log can be read from standard input"));
        }
        let read = |data_dir| MemberFiles::read(data_dir, self.wal_dir.as_deref());
        let member = directories.first().map(|it| read(it.as_path())).transpose()?;
        let mut logs = logs.iter().map(|path| read_log(path, cx)).collect::<Result<Vec<_>>>()?;
        LogOutput::connect(&mut logs);
        Ok(Files { logs, member })
    }
}

impl Files {
    /// Sets the time that the diagnosis is about: now if a cluster responds, and otherwise the end
    /// of each log.
    pub(super) fn set_time(&mut self, seen: Option<&Observation>) {
        for log in &mut self.logs {
            match seen {
                Some(seen) if seen.members.is_ok() => log.age_to(seen.taken),
                _ => log.use_failed_start(),
            }
        }
    }

    /// Checks whether the cluster has the writes in the data directory.
    pub(super) async fn compare(&mut self, seen: &Observation, cx: &Context) {
        if let Some(files) = &mut self.member
            && let Some(cluster_id) = seen.cluster_id
            && seen.members.as_deref().is_ok_and(has_quorum)
        {
            files.write_verdict = write_check::compare(files, cluster_id, &cx.connection()).await;
        }
    }

    pub(super) fn with<'a>(&'a self, seen: Option<&'a Observation>) -> Sources<'a> {
        Sources { seen, logs: &self.logs, files: self.member.as_ref(), now: time::now() }
    }
}

fn is_stdin(path: &Path) -> bool {
    path == Path::new("-")
}

fn read_log(path: &Path, cx: &Context) -> Result<LogOutput> {
    let name = if is_stdin(path) {
        // This name appears in the results, so scripts depend on it.
        "the log".to_owned()
    } else {
        path.display().to_string()
    };
    let unreadable =
        |error: &io::Error| Error::usage(format!("cannot read {name}: {}", system_reason(error)));
    let input: Box<dyn Read + Send> = if is_stdin(path) {
        cx.announce_stdin("the log output");
        cx.take_stdin()
    } else {
        Box::new(File::open(path).map_err(|error| unreadable(&error))?)
    };
    let progress = cx.reporter().progress("reading", None, Unit::Bytes);
    let log = LogOutput::read(&name, progress.reading(input));
    match &log.read_error {
        Some(error) if !log.has_entries => Err(unreadable(error)),
        _ => Ok(log),
    }
}
