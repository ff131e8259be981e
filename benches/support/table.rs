//! Prints how much less time and memory etcdtool takes than etcdctl, and which targets are missed.

use std::time::Duration;

use crate::measure::Runs;

const MIB: f64 = 1024.0 * 1024.0;

/// The measurements of a command.
pub(crate) struct Row {
    name: &'static str,
    ours: Runs,
    real: Runs,
    targets: Targets,
}

/// The targets of a command; 0 is none.
#[derive(Clone, Copy)]
pub(crate) struct Targets {
    /// Minimum ratio of wall time.
    pub(crate) wall: f64,
    /// Minimum ratio of CPU time.
    pub(crate) cpu: f64,
    /// Maximum memory of etcdtool, in MiB.
    pub(crate) memory: f64,
}

impl Row {
    pub(crate) fn new(name: &'static str, targets: Targets, (ours, real): (Runs, Runs)) -> Self {
        Self { name, ours, real, targets }
    }

    /// The median wall time of etcdtool.
    pub(crate) fn wall(&self) -> Duration {
        self.ours.wall()
    }
}

impl Targets {
    pub(crate) const NONE: Self = Self { wall: 0.0, cpu: 0.0, memory: 0.0 };
}

pub(crate) fn print(original: &str, rows: &[Row]) {
    println!(
        "{:<30}{:>10}{:>10}{:>10} |{:>10}{:>10}{:>10}",
        format!("{original} / etcdtool"),
        "wall",
        "CPU",
        "memory",
        "wall",
        "CPU",
        "memory"
    );
    for row in rows {
        println!("{}", line(row));
    }
}

fn line(row: &Row) -> String {
    let (ours, real, targets) = (&row.ours, &row.real, row.targets);
    let ratio = |ours: Duration, real: Duration| real.as_secs_f64() / ours.as_secs_f64();
    let wall = ratio(ours.wall(), real.wall());
    let cpu = ratio(ours.cpu(), real.cpu());
    let milliseconds = |time: Duration| time.as_secs_f64() * 1e3;
    let memory = ours.memory() as f64 / MIB;
    let mut line = format!(
        "{:<30}{wall:>9.1}x{cpu:>9.1}x{:>9.1}x |{:>7.2} ms{:>7.2} ms{memory:>6.1} MiB",
        row.name,
        real.memory() as f64 / ours.memory() as f64,
        milliseconds(ours.wall()),
        milliseconds(ours.cpu()),
    );
    let is_over = |value: f64, most: f64| most > 0.0 && value > most;
    for (is_missed, target) in [
        (wall < targets.wall, format!("wall {}x", targets.wall)),
        (cpu < targets.cpu, format!("CPU {}x", targets.cpu)),
        (is_over(memory, targets.memory), format!("{} MiB", targets.memory)),
    ] {
        if is_missed {
            line += &format!("  MISSED {target}");
        }
    }
    line
}
