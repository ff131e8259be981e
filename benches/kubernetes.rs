//! `kube` on a snapshot with 150,000 pods of 10 kB, which is the published limit of Kubernetes, and
//! with a tenth of them, for each build. `BENCH_PODS=N` changes the larger number.

use etcd_files::{Checksum, MappedFile};
use prost::encoding::{WireType, bytes, decode_key, decode_varint};

use crate::builds::{Builds, print_row};
use crate::load::load_pairs;
use crate::measure::{Runs, timed, with_range};
use crate::support::{Cluster, Program, newest, tool, words};

/// What a real API server has stored for the tests.
const DATA: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cli/kube");
const POD: &str = "/registry/pods/shop/web-59f7f597b6-wdz4v";
const POD_SIZE: usize = 10_000;
const REPETITIONS: usize = 3;

pub(crate) fn main() {
    let most: usize = std::env::var("BENCH_PODS").map_or(150_000, |pods| pods.parse().unwrap());
    let (builds, folder) = (Builds::new(), tempfile::tempdir().unwrap());
    let cluster = Cluster::start(&newest(), 1, &["--etcd-arg=--quota-backend-bytes=8589934592"]);
    let run = |line: &str| tool(&cluster, words(line)).in_folder(folder.path()).run().expect(0);
    run(&format!("import {DATA}/before.jsonl.zst"));
    let pod = enlarged(&run(&format!("get {POD} --raw")).stdout);
    for pods in [0..most / 10, most / 10..most] {
        let title = format!("{} pods of {} bytes", pods.end, pod.len());
        load_pairs(&cluster, pods.map(copies_of(&pod)));
        run("snapshot save backup.db --yes");
        let file = MappedFile::open(folder.path().join("backup.db")).unwrap();
        let verify = || assert_eq!(Checksum::verify(&file), Checksum::Correct);
        let sums = [(); REPETITIONS].map(|()| timed(verify));
        let megabytes = file.len() / 1_000_000;
        let limit = format!("checksum of {megabytes} MB alone {}", with_range(&sums));
        builds.print_heading(&title);
        for command in ["kube get pods -A", "kube check", "kube du"] {
            let line =
                format!("{command} --from backup.db --encryption-config {DATA}/encryption.yaml");
            let measure = |runs: &mut Runs, program: Program| {
                runs.measure_time_and_own_memory(program.in_folder(folder.path()));
            };
            let runs = builds.measure_in_turns(REPETITIONS, &line, measure, || {});
            let cells =
                runs.iter().map(|it| format!("{} {} MiB", it.wall_with_range(), it.memory() >> 20));
            print_row(command, cells, &limit);
        }
    }
}

/// The pod with its containers and managed fields repeated, which are most of a large one.
fn enlarged(pod: &[u8]) -> Vec<u8> {
    let (magic, envelope) = pod.split_at(4);
    let mut larger = (2..).map(|times| {
        let with_managers = repeated(envelope, &[2, 1, 17], times);
        [magic, &repeated(&with_managers, &[2, 2, 2], times)].concat()
    });
    larger.find(|pod| pod.len() >= POD_SIZE).unwrap()
}

/// Repeats the field at a path of field numbers.
fn repeated(mut message: &[u8], path: &[u32], times: usize) -> Vec<u8> {
    let mut out = Vec::new();
    while !message.is_empty() {
        let start = message;
        let (number, kind) = decode_key(&mut message).unwrap();
        let varint = usize::try_from(decode_varint(&mut message).unwrap()).unwrap();
        let content;
        (content, message) = message.split_at(if kind == WireType::Varint { 0 } else { varint });
        let field = &start[..start.len() - message.len()];
        match path {
            [last] if *last == number => out.extend(field.repeat(times)),
            [first, rest @ ..] if *first == number => {
                bytes::encode(number, &repeated(content, rest, times), &mut out);
            }
            _ => out.extend(field),
        }
    }
    out
}

/// Makes the key and the value of the pod with a number, which has a name and a UID of its own.
fn copies_of(pod: &[u8]) -> impl Fn(usize) -> (String, Vec<u8>) {
    let object = kube_objects::decode(pod, 0).unwrap().json;
    let (start, suffix) = POD.split_at(POD.len() - 5);
    let places = [suffix, object["metadata"]["uid"].as_str().unwrap()]
        .map(|text| memchr::memmem::find(pod, text.as_bytes()).unwrap());
    move |number| {
        let (suffix, mut copy) = (format!("{number:05x}"), pod.to_vec());
        for place in places {
            copy[place..place + suffix.len()].copy_from_slice(suffix.as_bytes());
        }
        (format!("{start}{suffix}"), copy)
    }
}
