//! The log of a playground's member.

use etcdtool_cluster::playground::render_log;

pub(super) fn run(bytes: &[u8]) {
    let lines = render_log(&String::from_utf8_lossy(bytes));
    assert!(lines.len() <= 10 && lines.iter().all(|line| !line.is_empty()));
}
