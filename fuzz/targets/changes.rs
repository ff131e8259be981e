//! The name and the content of a file of `backup follow`.

use etcdtool_backups::changes::{ChangeFile, Content};

pub(super) fn run(bytes: &[u8]) {
    let _ = ChangeFile::parse(&String::from_utf8_lossy(bytes));
    let file = ChangeFile { until: 1, cluster: 1, after: 1, last: 2, ..ChangeFile::default() };
    let _ = Content::parse(&file, bytes.to_vec().into());
}
