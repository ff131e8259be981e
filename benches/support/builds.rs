//! Several builds of the program, measured in turns.

use std::path::PathBuf;

use crate::measure::Runs;
use crate::support::{Program, binary, words};

pub(crate) struct Builds(Vec<PathBuf>);

impl Builds {
    /// The programs in `BENCH_BUILDS`, separated by spaces. Each has the name of its directory.
    pub(crate) fn new() -> Self {
        let paths = std::env::var("BENCH_BUILDS");
        Self(paths.map_or_else(
            |_| vec![binary().to_owned()],
            |paths| paths.split_whitespace().map(PathBuf::from).collect(),
        ))
    }

    pub(crate) fn print_heading(&self, title: &str) {
        let names = self.0.iter().map(|path| path.parent()?.file_name()?.to_str());
        print_row(title, names.map(|name| name.unwrap().to_owned()), "baseline");
    }

    /// The command for each build.
    pub(crate) fn programs(&self, line: &str) -> impl Iterator<Item = Program> {
        let line = line.to_owned();
        self.0.iter().map(move |path| Program::new(path, words(&line)))
    }

    /// Runs the command with each build, and then `baseline`, several times. `prepare` comes just
    /// before each run.
    pub(crate) fn in_turns(
        &self,
        repetitions: usize,
        line: &str,
        prepare: impl Fn(Program) -> Program,
        baseline: impl FnMut(),
    ) -> Vec<Runs> {
        let measure = |runs: &mut Runs, program| runs.measure_time(prepare(program));
        self.measure_in_turns(repetitions, line, measure, baseline)
    }

    /// Like `in_turns`, but `measure` runs each program and adds its figures.
    pub(crate) fn measure_in_turns(
        &self,
        repetitions: usize,
        line: &str,
        measure: impl Fn(&mut Runs, Program),
        mut baseline: impl FnMut(),
    ) -> Vec<Runs> {
        let mut runs = Vec::from_iter(self.0.iter().map(|_| Runs::default()));
        for _ in 0..repetitions {
            for (runs, program) in runs.iter_mut().zip(self.programs(line)) {
                measure(runs, program);
            }
            baseline();
        }
        runs
    }
}

/// The wall time, and how many times as fast as the baseline it is.
pub(crate) fn with_speed(runs: &Runs, baseline: &Runs) -> String {
    let speed = baseline.wall().div_duration_f64(runs.wall());
    format!("{} {speed:.1}x", runs.wall_with_range())
}

pub(crate) fn print_row(name: &str, cells: impl IntoIterator<Item = String>, baseline: &str) {
    let cells = String::from_iter(cells.into_iter().map(|cell| format!("{cell:>38}")));
    println!("{name:<36}{cells}   {baseline}");
}
