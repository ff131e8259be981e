//! `check disk`: measures the syncs of a disk, without a server.

use std::io;
use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, ValueHint};
use etcdtool_client::Result;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::process::Signals;
use etcdtool_cluster::disk::{DiskCheck, WRITE_BYTES};
use etcdtool_cluster::thresholds::RECOMMENDED_WAL_FSYNC;
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::maintenance::shared::load::{Latency, milliseconds};
use crate::output::{Auto, Cell, FilePath, Output, Table, Text, View, table};
use crate::settings::context::Context;
use crate::settings::options::positive;

const EXAMPLES: &str = "\
Examples:
  etcdtool check disk /var/lib/etcd
  etcdtool check disk /mnt/new -o json | jq .sync.p99_seconds

Writes 2300 bytes 10,000 times to a temporary file of 23 MB in DIR, and syncs after each write.
Exit code 6 if the 99th percentile of the syncs is 10 ms or more, or if DIR is in memory.";

/// Check whether a disk is fast enough for etcd; needs no server
///
/// It slows down a running member that uses the same disk.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct DiskArgs {
    /// Existing directory on the disk
    #[arg(value_name = "DIR", value_hint = ValueHint::DirPath)]
    directory: PathBuf,
    /// Stop after DURATION, but not before 100 writes
    #[arg(long, value_name = "DURATION", default_value = "30s", value_parser = positive)]
    duration: Duration,
}

pub(super) async fn run(args: &DiskArgs, cx: &Context) -> Result<CheckDiskOutput> {
    let mut signals = Signals::for_command()?;
    let directory = FilePath(args.directory.clone());
    let progress = cx.reporter().live();
    progress.say(format!("measuring syncs in {directory}"));
    let check = DiskCheck::run(&args.directory, args.duration);
    let check = signals.until_signal(check).await?;
    drop(progress);
    if check.is_in_memory {
        cx.reporter().warn(&format!(
            "{directory} is in memory: no disk was measured, and a reboot would delete etcd's data"
        ));
    }
    Ok(CheckDiskOutput { directory, check })
}

pub(super) struct CheckDiskOutput {
    directory: FilePath,
    check: DiskCheck,
}

/// The output of `check disk`.
#[derive(Serialize, JsonSchema)]
pub struct CheckDiskDocument {
    /// Whether the 99th percentile of the syncs is below the limit, and the directory is not in
    /// memory.
    ok: bool,
    /// The directory.
    directory: FilePath,
    /// Whether the directory is on a tmpfs or ramfs; detected only on Linux.
    in_memory: bool,
    /// Number of writes, each with a sync.
    writes: u64,
    /// Size of a write in bytes.
    write_bytes: usize,
    /// Duration of all writes.
    seconds: f64,
    /// Latency of the syncs.
    sync: Latency,
    /// etcd's limit for the 99th percentile.
    limit_seconds: f64,
}

impl CheckDiskOutput {
    /// The name of each figure, its value, and its limit.
    fn rows(&self) -> [(&'static str, String, String); 7] {
        let syncs = &self.check.syncs;
        let percentile = |percent| milliseconds(syncs.percentile(percent));
        let limit = format!("below {}", milliseconds(RECOMMENDED_WAL_FSYNC));
        [
            ("syncs", syncs.answered().to_string(), String::new()),
            ("mean", milliseconds(syncs.mean()), String::new()),
            ("50 %", percentile(50.0), String::new()),
            ("90 %", percentile(90.0), String::new()),
            ("99 %", percentile(99.0), limit),
            ("99.9 %", percentile(99.9), String::new()),
            ("slowest", milliseconds(syncs.slowest()), String::new()),
        ]
    }

    fn verdict(&self) -> &'static str {
        if self.check.has_passed() {
            "PASS"
        } else if self.check.is_in_memory {
            "FAIL: in memory"
        } else {
            "FAIL: too slow"
        }
    }
}

impl View for CheckDiskOutput {
    fn view(&self) -> CheckDiskDocument {
        let syncs = &self.check.syncs;
        CheckDiskDocument {
            ok: self.check.has_passed(),
            directory: self.directory.clone(),
            in_memory: self.check.is_in_memory,
            writes: syncs.answered(),
            write_bytes: WRITE_BYTES,
            seconds: syncs.took.as_secs_f64(),
            sync: Latency::from(syncs),
            limit_seconds: RECOMMENDED_WAL_FSYNC,
        }
    }
}

impl Output for CheckDiskOutput {
    const AUTO: Auto = Auto::Table;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        for (figure, value, limit) in self.rows() {
            match limit.as_str() {
                "" => out.sentence(&format!("{figure}: {value}"))?,
                limit => out.sentence(&format!("{figure}: {value} (must be {limit})"))?,
            }
        }
        out.sentence(self.verdict())
    }

    fn table(&self) -> Table {
        let mut table = table!(self.rows(), |(figure, value, limit)| {
            "FIGURE" => figure, "VALUE" => value, "ENOUGH" => limit,
        });
        let verdict = Cell::verdict(self.verdict(), self.check.has_passed());
        table.row([Cell::from("verdict"), verdict, Cell::from("")]);
        table
    }

    fn failure(&self) -> Option<Kind> {
        (!self.check.has_passed()).then_some(Kind::Unhealthy)
    }
}
