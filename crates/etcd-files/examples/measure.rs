//! Measures the time and memory that the library needs for a snapshot:
//! `cargo run --profile bench --example measure backup.db`.
//!
//! With the path of etcdutl as a second argument, both do the same work in turns. More arguments
//! select steps by their names. Times are medians, first on the clock and then of the processors.

use std::error::Error;
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use etcd_files::{
    Backend, Checksum, Index, MappedFile, NewCluster, Record, Restore, Summary, defragment,
};

type Result<T> = std::result::Result<T, Box<dyn Error + Send + Sync>>;

const RUNS: usize = 7;

struct Step<'a> {
    name: &'static str,
    ours: &'a (dyn Fn() -> Result<()> + Sync),
    /// Arguments of etcdutl; none if it has no such command.
    theirs: &'a [&'a str],
    /// Whether the step changes the copy of the snapshot.
    changes_copy: bool,
}

fn main() -> Result<()> {
    let mut arguments = std::env::args_os().skip(1);
    let snapshot = arguments.next().ok_or("usage: measure FILE [ETCDUTL]")?;
    let snapshot = Path::new(&snapshot);
    let etcdutl = arguments.next().filter(|path| !path.is_empty());
    let selected: Vec<_> = arguments.collect();
    // etcd's own programs expect this place below a data directory.
    let folder = tempfile::tempdir_in(snapshot.parent().ok_or("FILE has no folder")?)?;
    let copy = folder.path().join("member/snap/db");
    fs::create_dir_all(copy.parent().ok_or("no folder")?)?;
    let restored = folder.path().join("restored");
    let text = |path: &Path| path.to_str().map(str::to_owned).ok_or("no text");
    let (file, data_dir) = (text(snapshot)?, text(folder.path())?);
    let (database, new_dir) = (text(&copy)?, text(&restored)?);
    let last = last_key(snapshot)?;

    let status = ["snapshot", "status", &file];
    let restore_command = ["snapshot", "restore", &file, "--data-dir", &new_dir];
    let steps = [
        Step {
            name: "status",
            ours: &|| read_summary(snapshot),
            theirs: &status,
            changes_copy: false,
        },
        Step { name: "check", ours: &|| check(snapshot), theirs: &status, changes_copy: false },
        Step {
            name: "restore",
            ours: &|| restore(snapshot, &restored),
            theirs: &restore_command,
            changes_copy: false,
        },
        Step {
            name: "hashkv",
            ours: &|| hash(&copy),
            theirs: &["hashkv", &database],
            changes_copy: true,
        },
        Step {
            name: "defrag",
            ours: &|| Ok(defragment(&copy, &AtomicBool::new(false))?),
            theirs: &["defrag", "--data-dir", &data_dir],
            changes_copy: true,
        },
        Step {
            name: "one key",
            ours: &|| write_keys(snapshot, |key| key == last),
            theirs: &[],
            changes_copy: false,
        },
        Step {
            name: "all keys",
            ours: &|| write_keys(snapshot, |_| true),
            theirs: &[],
            changes_copy: false,
        },
        Step {
            name: "all changes",
            ours: &|| write_changes(snapshot),
            theirs: &[],
            changes_copy: false,
        },
    ];
    let mut out = io::stdout();
    for step in steps {
        if !selected.is_empty() && !selected.iter().any(|name| name == step.name) {
            continue;
        }
        let (mut ours, mut theirs, mut memory) = (Vec::new(), Vec::new(), 0);
        let prepare = || -> Result<()> {
            if restored.exists() {
                fs::remove_dir_all(&restored)?;
            }
            if step.changes_copy {
                fs::copy(snapshot, &copy)?;
                File::open(&copy)?.sync_all()?;
            }
            Ok(())
        };
        for _ in 0..RUNS {
            prepare()?;
            let start = Times::now();
            memory = memory.max(peak_memory(step.ours)?);
            ours.push(start.elapsed());
            if let (Some(etcdutl), false) = (&etcdutl, step.theirs.is_empty()) {
                prepare()?;
                let start = Times::now();
                run(Command::new(etcdutl).args(step.theirs))?;
                theirs.push(start.elapsed());
            }
        }
        let [clock, processors] = medians(&ours);
        write!(out, "{:<17} {clock:.3} s, {processors:.2} s, {memory} MiB", step.name)?;
        if !theirs.is_empty() {
            let [their_clock, their_processors] = medians(&theirs);
            let factor = their_clock / clock;
            write!(
                out,
                "; etcdutl {their_clock:.3} s, {their_processors:.2} s: {factor:.1} times"
            )?;
        }
        writeln!(out)?;
    }
    Ok(())
}

struct Times {
    clock: Instant,
    processors: f64,
}

impl Times {
    fn now() -> Self {
        Self { clock: Instant::now(), processors: processor_time() }
    }

    /// The elapsed wall-clock time and CPU time, in seconds.
    fn elapsed(&self) -> [f64; 2] {
        let processors = processor_time() - self.processors;
        [self.clock.elapsed().as_secs_f64(), processors]
    }
}

/// The seconds that this process and the ended ones below it have used, as Linux reports them.
fn processor_time() -> f64 {
    let stat = fs::read_to_string("/proc/self/stat").unwrap_or_default();
    let (_, fields) = stat.rsplit_once(')').unwrap_or_default();
    let fields = fields.split_whitespace().skip(11).take(4);
    fields.filter_map(|field| field.parse::<f64>().ok()).sum::<f64>() / 100.0
}

fn medians(times: &[[f64; 2]]) -> [f64; 2] {
    let median = |mut times: Vec<f64>| {
        times.sort_by(f64::total_cmp);
        times.get(times.len() / 2).copied().unwrap_or_default()
    };
    [
        median(times.iter().map(|[clock, _]| *clock).collect()),
        median(times.iter().map(|[_, processors]| *processors).collect()),
    ]
}

fn run(command: &mut Command) -> Result<()> {
    let command = command.stdout(Stdio::null()).stderr(Stdio::null());
    if command.status()?.success() { Ok(()) } else { Err("etcdutl failed".into()) }
}

/// Returns the largest number of MiB that the work needs at a time, without pages of files.
fn peak_memory(work: &(dyn Fn() -> Result<()> + Sync)) -> Result<u64> {
    let is_done = AtomicBool::new(false);
    thread::scope(|scope| {
        let peak = scope.spawn(|| {
            let mut peak = 0;
            while !is_done.load(Ordering::Relaxed) {
                peak = peak.max(anonymous_memory());
                thread::sleep(Duration::from_millis(5));
            }
            peak
        });
        let done = work();
        is_done.store(true, Ordering::Relaxed);
        let peak = peak.join().map_err(|_| "the thread has panicked")?;
        done.map(|()| peak >> 10)
    })
}

/// In KiB, as Linux reports it.
fn anonymous_memory() -> u64 {
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|it| it.strip_prefix("RssAnon:"));
    let number = line.and_then(|line| line.split_whitespace().next());
    number.map_or(0, |number| number.parse().unwrap_or(0))
}

fn last_key(path: &Path) -> Result<Vec<u8>> {
    let file = MappedFile::open(path)?;
    let index = Index::read(&Backend::parse(&file)?, i64::MAX, |_| true)?;
    let last = index.record(&file, index.len().saturating_sub(1));
    Ok(last.ok_or("the snapshot has no keys")?.key.to_vec())
}

fn read_summary(path: &Path) -> Result<()> {
    let file = MappedFile::open(path)?;
    Summary::read(&Backend::parse(&file)?)?;
    Ok(())
}

/// Like `read_summary`, with the checksum of the whole file.
fn check(path: &Path) -> Result<()> {
    let file = MappedFile::open(path)?;
    thread::scope(|scope| {
        let checksum = scope.spawn(|| Checksum::verify(&file));
        Summary::read(&Backend::parse(&file)?)?;
        match checksum.join() {
            Ok(Checksum::Wrong) | Err(_) => Err("the checksum is wrong".into()),
            Ok(_) => Ok(()),
        }
    })
}

/// As `etcdutl` does it, with the checksum.
fn restore(path: &Path, data_dir: &Path) -> Result<()> {
    let member = ("m1".to_owned(), vec!["http://localhost:2380".to_owned()]);
    let cluster = NewCluster::new([member], "token").ok_or("the cluster has no member")?;
    let restore = Restore {
        cluster: &cluster,
        name: "m1",
        data_dir,
        wal_dir: None,
        skip_hash_check: false,
        bump_revision: 0,
        disable_auth: false,
    };
    Ok(restore.run(&MappedFile::open(path)?, &AtomicBool::new(false))?)
}

fn hash(path: &Path) -> Result<()> {
    let file = MappedFile::open(path)?;
    let backend = Backend::parse(&file)?;
    backend.hash_kv(backend.revision()?)?;
    Ok(())
}

/// Writes the present keys in their order.
fn write_keys(path: &Path, is_wanted: impl Fn(&[u8]) -> bool) -> Result<()> {
    let file = MappedFile::open(path)?;
    let index = Index::read(&Backend::parse(&file)?, i64::MAX, is_wanted)?;
    write((0..index.len()).filter_map(|number| index.record(&file, number)))
}

/// Writes all changes in the order of the file.
fn write_changes(path: &Path) -> Result<()> {
    let file = MappedFile::open(path)?;
    write(Backend::parse(&file)?.records().flatten())
}

fn write<'a>(records: impl Iterator<Item = Record<'a>>) -> Result<()> {
    let mut out = BufWriter::new(File::create("/dev/null")?);
    for record in records {
        out.write_all(record.key)?;
        out.write_all(record.value)?;
    }
    Ok(out.flush()?)
}
