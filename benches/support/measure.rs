//! Runs two programs in turns and measures wall time, CPU time and memory.

use std::path::Path;
use std::process::Stdio;
use std::time::{Duration, Instant};

use wait4::Wait4;

use crate::support::{Program, measure_memory};

/// Additional runs that measure memory, which takes CPU time.
const MEMORY_RUNS: usize = 3;

/// The measurements of one program.
#[derive(Default)]
pub(crate) struct Runs {
    wall: Vec<Duration>,
    cpu: Vec<Duration>,
    memory: u64,
}

/// The two numbers of keys that show how a time grows. `BENCH_KEYS=N` sets the larger one.
pub(crate) fn sizes(default: usize) -> [usize; 2] {
    let keys = std::env::var("BENCH_KEYS").map_or(default, |keys| keys.parse().unwrap());
    [keys / 5, keys]
}

/// Runs both programs in turns, so that other load on the machine affects both.
pub(crate) fn side_by_side(
    repetitions: usize,
    ours: impl Fn() -> Program,
    real: impl Fn() -> Program,
) -> (Runs, Runs) {
    let (mut of_ours, mut of_real) = (Runs::default(), Runs::default());
    for _ in 0..MEMORY_RUNS {
        of_ours.measure_memory(ours());
        of_real.measure_memory(real());
    }
    for _ in 0..repetitions {
        of_ours.measure_time(ours());
        of_real.measure_time(real());
    }
    (of_ours, of_real)
}

impl Runs {
    /// The times of a single run.
    pub(crate) fn once(program: Program) -> Self {
        let mut runs = Self::default();
        runs.measure_time(program);
        runs
    }

    /// Prints a line with the time, the memory, and the ratio of this time to `other`'s time.
    pub(crate) fn print_beside(&self, name: &str, other: &Self, other_name: &str) {
        let (wall, others) = (self.wall().as_secs_f64(), other.wall().as_secs_f64());
        let (ratio, memory) = (wall / others, self.memory >> 20);
        println!(
            "  {name:<24}{wall:>7.2} s{memory:>6} MiB{ratio:>7.1} times {other_name} ({others:.2} s)"
        );
    }

    /// The median.
    pub(crate) fn wall(&self) -> Duration {
        median(&self.wall)
    }

    /// The median of user and system time together.
    pub(crate) fn cpu(&self) -> Duration {
        median(&self.cpu)
    }

    pub(crate) fn wall_with_range(&self) -> String {
        with_range(&self.wall)
    }

    pub(crate) fn cpu_with_range(&self) -> String {
        with_range(&self.cpu)
    }

    /// The maximum, in bytes.
    pub(crate) fn memory(&self) -> u64 {
        self.memory
    }

    fn measure_memory(&mut self, program: Program) {
        let memory = measure_memory(Path::new("/dev/null"), program);
        self.memory = self.memory.max(memory);
    }

    pub(crate) fn measure_time(&mut self, program: Program) {
        let mut command = program.command();
        command.stdin(Stdio::null()).stdout(Stdio::null());
        let errors = tempfile::NamedTempFile::new().unwrap();
        command.stderr(errors.reopen().unwrap());
        let start = Instant::now();
        let ended = command.spawn().unwrap().wait4().unwrap();
        self.wall.push(start.elapsed());
        self.cpu.push(ended.rusage.utime + ended.rusage.stime);
        let (status, errors) = (ended.status, std::fs::read_to_string(&errors).unwrap());
        assert!(status.success(), "{command:?}: {status}\n{errors}");
    }

    /// Measures the wall time, and the peak memory without mapped files, whose pages the system can
    /// take back.
    pub(crate) fn measure_time_and_own_memory(&mut self, program: Program) {
        let (mut command, start) = (program.command(), Instant::now());
        let mut child = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap();
        loop {
            std::thread::sleep(Duration::from_millis(5));
            self.memory = self.memory.max(own_memory(child.id()));
            if let Some(ended) = child.try_wait().unwrap() {
                assert!(ended.success(), "{command:?}: {ended}");
                self.wall.push(start.elapsed());
                return;
            }
        }
    }
}

/// The memory of a process without mapped files, in bytes; 0 if the process has ended.
fn own_memory(process: u32) -> u64 {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).unwrap();
    let own = status.lines().find_map(|line| line.strip_prefix("RssAnon:")?.strip_suffix("kB"));
    own.map_or(0, |kilobytes| kilobytes.trim().parse::<u64>().unwrap() << 10)
}

pub(crate) fn timed<T>(work: impl FnOnce() -> T) -> Duration {
    let start = Instant::now();
    std::hint::black_box(work());
    start.elapsed()
}

/// The median, followed by the shortest and the longest time.
pub(crate) fn with_range(times: &[Duration]) -> String {
    let (shortest, longest) = (times.iter().min().unwrap(), times.iter().max().unwrap());
    format!("{:.2?} ({shortest:.2?} to {longest:.2?})", median(times))
}

fn median(times: &[Duration]) -> Duration {
    let mut sorted = times.to_vec();
    sorted.sort();
    sorted[sorted.len() / 2]
}
