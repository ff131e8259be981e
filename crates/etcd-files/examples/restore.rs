//! Makes the data directory of a single member: `cargo run --example restore backup.db new.etcd`.

use std::error::Error;
use std::path::PathBuf;
use std::sync::atomic::AtomicBool;

use etcd_files::{MappedFile, NewCluster, Restore};

fn main() -> Result<(), Box<dyn Error>> {
    let paths: Vec<_> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    let [snapshot, data_dir] = paths.as_slice() else {
        return Err("usage: restore SNAPSHOT DIRECTORY".into());
    };
    let member = ("default".to_owned(), vec!["http://localhost:2380".to_owned()]);
    let cluster = NewCluster::new([member], "etcd-cluster").ok_or("the cluster has no member")?;
    let restore = Restore {
        cluster: &cluster,
        name: "default",
        data_dir,
        wal_dir: None,
        skip_hash_check: false,
        bump_revision: 0,
        disable_auth: false,
    };
    restore.run(&MappedFile::open(snapshot)?, &AtomicBool::new(false))?;
    Ok(())
}
