//! `etcdutl defrag`.

use std::path::Path;
use std::time::Instant;

use etcdtool_client::base::golang::humanize;
use etcdtool_client::base::runtime::block_on;
use etcdtool_client::base::{Outcome, go_duration};
use etcdtool_client::{Error, Result};
use serde_json::{Value, json};

use super::check_exists;
use super::log::Log;
use crate::commands::maintenance::defrag::data_dir;
use crate::output::Printer;

pub(super) fn run(data_dir: &Path, printer: &mut Printer, log: &Log<'_>) -> Result<Outcome> {
    let failed = |error: Error| {
        let directory = data_dir.display();
        let reason = error.etcdctl_text();
        let message = format!("Failed to defragment etcd data[{directory}] ({reason})");
        error.etcdctl_message(message)
    };
    let file = data_dir.join("member/snap/db");
    check_exists(&file).map_err(failed)?;
    let size = || file.metadata().map_or(0, |file| file.len().cast_signed());
    let path = ("path", json!(file));
    let start = Instant::now();
    let before = size();
    let [bytes, readable] = size_fields(before);
    log.info("defragmenting", &[path.clone(), bytes, readable]);
    let outcome = block_on(data_dir::run(data_dir, printer)).map_err(failed)?;
    let after = size();
    let [bytes, readable] = size_fields(after);
    let difference = ("current-db-size-bytes-diff", json!(after - before));
    let took = ("took", json!(go_duration(start.elapsed())));
    let fields = [path, difference, bytes, readable, took];
    log.info("finished defragmenting directory", &fields);
    Ok(outcome)
}

fn size_fields(size: i64) -> [(&'static str, Value); 2] {
    [("current-db-size-bytes", json!(size)), ("current-db-size", json!(humanize::bytes(size)))]
}
