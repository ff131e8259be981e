//! `defrag --data-dir`: removes the free pages from the database of a stopped member.

use std::io::{self, Write};
use std::path::Path;
use std::sync::atomic::AtomicBool;
use std::time::{Duration, Instant};

use etcdtool_backups::database_path;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;
use etcdtool_cluster::in_place::inside_data_dir;
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::maintenance::shared::files::change_failed;
use crate::commands::maintenance::snapshot::restore::cancellable;
use crate::output::{
    FilePath, Output, Printer, Table, Text, etcdctl, readable_duration, readable_size, seconds,
    table,
};
use crate::settings::options::WriteOut;

pub async fn run(data_dir: &Path, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<DefragFileOutput>()?;
    if let Some(error) = inside_data_dir(data_dir) {
        return Err(error);
    }
    let file = database_path(data_dir);
    let start = Instant::now();
    let size = || file.metadata().map_or(0, |file| file.len());
    let before = size();
    let path = file.clone();
    let defragment = move |is_cancelled: &AtomicBool| {
        let done = etcd_files::defragment(&path, is_cancelled);
        done.map_err(|error| change_failed(&path, error))
    };
    cancellable(defragment).await?;
    printer.print(&DefragFileOutput {
        db_size_before: before,
        db_size_after: size(),
        took: start.elapsed(),
        file: FilePath(file),
    })?;
    Ok(Outcome::DONE)
}

/// The output of `defrag --data-dir`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct DefragFileOutput {
    /// The database file.
    pub file: FilePath,
    /// Size of the file before, in bytes.
    pub db_size_before: u64,
    /// Size of the file after, in bytes.
    pub db_size_after: u64,
    /// Duration in seconds.
    #[serde(rename = "took_seconds", serialize_with = "seconds")]
    #[schemars(with = "f64")]
    pub took: Duration,
}

impl DefragFileOutput {
    fn sizes(&self) -> String {
        let before = readable_size(self.db_size_before);
        let after = readable_size(self.db_size_after);
        format!("{before} -> {after}")
    }
}

impl Output for DefragFileOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::ALL;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let file = &self.file;
        let took = readable_duration(self.took);
        writeln!(out, "{file}, {}, took {took}", self.sizes())
    }

    fn table(&self) -> Table {
        table!(
            "FILE" => &self.file,
            "SIZE" => self.sizes(),
            "TOOK" => readable_duration(self.took),
        )
    }

    /// etcdutl prints nothing.
    fn write_out(&self, _: WriteOut, _: &mut Text<'_>) -> io::Result<()> {
        Ok(())
    }
}
