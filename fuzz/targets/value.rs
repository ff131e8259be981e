//! Short values of flags, variables, file names and stored files.

use etcdtool_backups::catalog::BackupName;
use etcdtool_client::Proxy;
use etcdtool_client::cluster::{Minor, Release, version_numbers};
use etcdtool_cluster::defragmentation::MinSpace;
use etcdtool_cluster::{naming, new_members};
use etcdtool_keys::records::ColumnNames;
use etcdtool_keys::{Revisions, WriteChecksum, metrics_server};

pub(super) fn run(bytes: &[u8]) {
    let text = &*String::from_utf8_lossy(bytes);
    let _ = (text.parse::<Minor>(), text.parse::<Release>(), version_numbers(text));
    let _ = (text.parse::<MinSpace>(), text.parse::<metrics_server::Address>());
    let _ = (text.parse::<ColumnNames>(), text.parse::<WriteChecksum>());
    let _ = (naming::parse_id(text), new_members::parse("--initial-cluster", text));
    let _ = Proxy::new(text, text).address();

    if let Ok(name) = text.parse::<BackupName>() {
        let _ = name.to_string();
    }
    if let Ok(revisions) = text.parse::<Revisions>() {
        let _ = (revisions.first(), revisions.last(), revisions.contains(1));
    }
}
