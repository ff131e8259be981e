//! `backup create` of 400 MB into MinIO on this machine, compared with `snapshot save` into a file.
//! `BENCH_MEGABYTES=N` changes the size.

use crate::measure::side_by_side;
use crate::support::{Cluster, Store, newest, tool, words, write_keys};

const REPETITIONS: usize = 3;
const VALUE: usize = 1_000_000;

pub(crate) fn main() {
    let minio = Store::minio();
    let megabytes = std::env::var("BENCH_MEGABYTES").map_or(400, |size| size.parse().unwrap());
    let cluster = Cluster::start(&newest(), 1, &[]);
    for number in 0..megabytes {
        // Random letters shrink by a quarter.
        let value = Vec::from_iter((0..VALUE).map(|_| fastrand::alphanumeric() as u8));
        write_keys(&cluster, [format!("{number}").into()].into_iter(), &value);
    }
    let folder = tempfile::tempdir().unwrap();
    let save = format!("snapshot save {}/snapshot", folder.path().display());
    let encrypt = format!("--encrypt-to {}", age::pq::Identity::generate().to_public());
    println!("{megabytes} MB of values");
    for (name, flags) in [
        ("upload", ""),
        ("encrypted", &encrypt),
        ("compressed, too", &format!("{encrypt} --compress")),
    ] {
        let create = format!("backup create s3://backups/bench --keep-last 1 {flags}");
        let (upload, file) = side_by_side(
            REPETITIONS,
            || minio.serve(tool(&cluster, words(&create))),
            || tool(&cluster, words(&save)),
        );
        upload.print_beside(name, &file, "snapshot save");
    }
}
