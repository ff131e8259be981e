//! A week of `backup follow` in MinIO: a snapshot each hour, and a file with one change every 10
//! seconds. The snapshots are real. The files are written here, in the format that the module
//! `changes` of etcdtool-backups describes.

use std::time::Instant;

use etcdtool_backups::changes::ChangeFile;
use etcdtool_client::base::time;
use prost::encoding::{bytes, int64, uint64};
use ring::digest::{SHA256, digest};

use crate::load::load_singly;
use crate::measure::side_by_side;
use crate::support::{Cluster, Running, Store, in_parallel, newest, peak_memory, run, tool, words};

pub(super) const HOURS: usize = 168;
const FILES_PER_HOUR: usize = 360;
const REPETITIONS: usize = 5;

pub(super) fn main(hours: usize) {
    let (minio, server) = (Store::minio(), Cluster::start(&newest(), 1, &[]));
    let start = time::now() - 3600 * hours as i64;
    let files = write_hours(minio, &server, start, hours);
    let program = |line: &str| minio.serve(tool(&server, words(line)));
    // The end of an hour needs the most files.
    let at = start + 3600 * (hours as i64 / 2) - 5;
    let get = format!("get changed --at @{at} --backups s3://backups/week --print-value-only");
    let read = program(&get).run().expect(0);
    assert_eq!(read.stdout_text().trim(), (at - 5).to_string());
    let (status, get) = side_by_side(
        REPETITIONS,
        || program("backup status s3://backups/week --max-lag 1h"),
        || program(&get),
    );
    println!("{files} files and {hours} snapshots in MinIO");
    for (name, runs, target) in [("backup status", status, 5), ("get --at", get, 2)] {
        println!(
            "  {name}: {:.2} s (target: {target}), with {:.2} s of CPU time, in {} MiB",
            runs.wall().as_secs_f64(),
            runs.cpu().as_secs_f64(),
            runs.memory() >> 20
        );
    }
    let listing = Instant::now();
    minio.names("week/changes");
    println!("  one listing: {:.2} s", listing.elapsed().as_secs_f64());
    let follow = format!("backup follow s3://backups/week --interval 1s --keep-last {hours}");
    let mut follower = Running::start(program(&follow));
    follower.wait_for_stderr("removed etcd-");
    println!(
        "  the start and the retention of a follower: {} MiB (target: 100)",
        peak_memory(follower.pid().cast_unsigned()) >> 20
    );
}

/// Returns the number of files. `start` is a Unix second.
fn write_hours(minio: &Store, server: &Cluster, start: i64, hours: usize) -> usize {
    minio.write("week/changes.json", r#"{"format": "etcdtool-changes"}"#);
    let (mut objects, mut parent) = (Vec::new(), 0);
    for hour in (start..).step_by(3600).take(hours) {
        load_singly(server, "week/", FILES_PER_HOUR);
        run(server, "compaction --latest --physical --yes").expect(0);
        let (name, revision) = write_snapshot(minio, server, hour);
        let cluster = u64::from_str_radix(name.rsplit('-').next().unwrap(), 16).unwrap();
        for number in 0..FILES_PER_HOUR as i64 {
            let mut file = ChangeFile {
                until: (hour + 10 * (number + 1)) * 1000 + 1,
                cluster,
                after: revision + number,
                last: revision + number + 1,
                parent,
                snapshot: name.parse().ok().filter(|_| number == 0),
                ..ChangeFile::default()
            };
            let content = content_of(&file);
            file.id =
                u64::from_be_bytes(*digest(&SHA256, &content).as_ref().first_chunk().unwrap());
            parent = file.id;
            objects.push((format!("week/changes/{file}"), content));
        }
    }
    let folder = minio.object("");
    let write = |(name, content): &(String, Vec<u8>)| folder.join(name).write(content.clone());
    assert!(in_parallel(&objects, write).iter().all(Result::is_ok));
    objects.len()
}

/// Stores a backup with an earlier time. Returns its name and its revision.
fn write_snapshot(minio: &Store, server: &Cluster, second: i64) -> (String, i64) {
    let folder = tempfile::tempdir().unwrap();
    let create = tool(server, words("backup create .")).in_folder(folder.path());
    create.run().expect(0);
    let read = |extension: &str| {
        let mut paths = folder.path().read_dir().unwrap().map(|it| it.unwrap().path());
        let path = paths.find(|it| it.extension() == Some(extension.as_ref()));
        std::fs::read(path.unwrap()).unwrap()
    };
    let mut record: serde_json::Value = serde_json::from_slice(&read("json")).unwrap();
    let time = time::date_and_time(second);
    let (short, cluster) = (time.replace(['-', ':'], ""), &record["cluster_id"]);
    let name = format!("etcd-{short}-{}", cluster.as_str().unwrap());
    record["time"] = time.into();
    minio.write(&format!("week/{name}.db"), read("db"));
    minio.write(&format!("week/{name}.json"), record.to_string());
    (name, record["revision"].as_i64().unwrap())
}

/// One put, whose value is its Unix second.
fn content_of(file: &ChangeFile) -> Vec<u8> {
    let second = file.until / 1000;
    let [mut pair, mut event, mut revision] = [const { Vec::new() }; 3];
    bytes::encode(1, &b"changed".to_vec(), &mut pair);
    for (field, number) in [(2, file.last), (3, file.last), (4, 1)] {
        int64::encode(field, &number, &mut pair);
    }
    bytes::encode(5, &second.to_string().into_bytes(), &mut pair);
    bytes::encode(2, &pair, &mut event);
    int64::encode(1, &file.last, &mut revision);
    int64::encode(2, &(second * 1000), &mut revision);
    bytes::encode(4, &event, &mut revision);
    let mut content = b"etcdtool-changes 1\n".to_vec();
    uint64::encode(1, &file.cluster, &mut content);
    uint64::encode(2, &file.parent, &mut content);
    let snapshot = file.snapshot.map_or(0, |it| it.time.as_second());
    for (field, number) in [(3, file.after), (4, file.until), (5, snapshot)] {
        int64::encode(field, &number, &mut content);
    }
    bytes::encode(6, &revision, &mut content);
    content
}
