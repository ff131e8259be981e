//! The file of `upgrade check --flags-from` and of `member replace --settings`.

use etcdtool_cluster::settings::EtcdSettings;

pub(super) fn run(bytes: &[u8]) {
    let settings = EtcdSettings::of_file("file", &String::from_utf8_lossy(bytes));
    // Binary content must never pass as a file without settings.
    assert!(!(bytes.contains(&0) && settings.is_empty()));
}
