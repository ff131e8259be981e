//! The README and the manual are true: their examples run, and print what the pages show.

mod ci_jobs;
mod examples;
mod guides;
mod pages;
mod patterns;
mod runbooks;
mod tutorial;

use std::fs;
use std::path::Path;

use regex::Regex;

use crate::support::{Cluster, Program, Terminal};

/// A file of the repository.
pub(crate) fn file(path: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).unwrap()
}

pub(crate) fn page(name: &str) -> String {
    file(&format!("docs/{name}.md"))
}

/// The text between this heading and the next one.
pub(crate) fn section(name: &str, heading: &str) -> String {
    let page = page(name);
    let found = page.split_once(&format!("\n## {heading}\n"));
    let (_, rest) = found.unwrap_or_else(|| panic!("{name} has no section {heading}"));
    rest.split("\n## ").next().unwrap().to_owned()
}

/// The `sh` blocks of a text, without the indentation of a list.
pub(crate) fn scripts(text: &str) -> Vec<String> {
    let text = text.replace("\n   ", "\n");
    let blocks = text.split("```sh\n").skip(1);
    let blocks = blocks.map(|rest| rest.split("```").next().unwrap().to_owned());
    blocks.collect()
}

/// Saves the files that a text shows. Each is a block whose first line is a comment with its path.
pub(crate) fn write_files(text: &str, folder: &Path) {
    let block = regex::Regex::new(r"(?s)```(?:yaml|gitignore)\n(# (\S+/\S+)\n.*?)```").unwrap();
    for found in block.captures_iter(text) {
        let path = folder.join(&found[2]);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, &found[1]).unwrap();
    }
}

/// A command in a page and its output there.
struct Step {
    command: String,
    printed: String,
}

/// Runs the `console` blocks of a text in a shell on a terminal. Fails the test if an output
/// differs.
pub(crate) fn run_examples(cluster: &Cluster, text: &str) {
    let folder = tempfile::tempdir().unwrap();
    write_files(text, folder.path());
    run_steps(&steps(text), |script| shell(folder.path(), script).at(cluster));
}

fn run_steps(steps: &[Step], shell: impl FnOnce(&str) -> Program) {
    assert!(!steps.is_empty(), "there is no example");
    let commands = steps.iter().map(|step| step.command.as_str());
    let script = String::from_iter(commands.chain(["true"]).map(marked));
    let program = shell(&script).with_columns(COLUMNS).env("NO_COLOR", "1");
    let (printed, _) = Terminal::start(program).end();
    // What follows the last mark is no output of a step.
    let outputs: Vec<_> = printed.split(MARK).skip(1).collect();
    assert_eq!(outputs.len(), steps.len() + 1, "an example ended its shell");
    let wrong = steps.iter().zip(outputs);
    let wrong = wrong.filter(|(step, output)| normal(output) != normal(&step.printed));
    let wrong = wrong.map(|(step, output)| format!("$ {}\n{output}", step.command));
    let wrong = String::from_iter(wrong);
    assert!(wrong.is_empty(), "the page differs from:\n{wrong}");
}

/// The width of the terminal in the examples.
const COLUMNS: usize = 100;

const MARK: &str = "\u{1}\r\n";

/// Separates outputs without touching `$?`.
fn marked(command: &str) -> String {
    format!("(code=$?; printf '\\001\\n'; exit $code)\n{command}\n")
}

/// A shell that finds the program in `PATH`.
pub(crate) fn shell(place: &Path, script: &str) -> Program {
    let folder = Path::new(env!("CARGO_BIN_EXE_etcdtool")).parent().unwrap();
    let path = format!("{}:{}", folder.display(), std::env::var("PATH").unwrap());
    Program::new("sh", ["-c", script]).in_folder(place).env("PATH", path)
}

/// The steps of all `console` blocks.
fn steps(page: &str) -> Vec<Step> {
    let blocks = page.split("```console\n").skip(1).filter_map(|rest| rest.split("\n```").next());
    blocks.flat_map(session).collect()
}

fn session(block: &str) -> Vec<Step> {
    let mut steps: Vec<Step> = Vec::new();
    let mut in_here_document = false;
    for line in block.lines() {
        match (line.strip_prefix("$ "), steps.last_mut()) {
            (Some(command), _) if !in_here_document => {
                in_here_document = command.contains("<<'END'");
                steps.push(Step { command: command.to_owned(), printed: String::new() });
            }
            (_, Some(step)) if in_here_document => {
                step.command += &format!("\n{line}");
                in_here_document = line != "END";
            }
            (_, Some(step)) => step.printed += &format!("{line}\n"),
            (_, None) => panic!("a console block must begin with a command, not {line:?}"),
        }
    }
    steps
}

/// Removes a line from a terminal, such as a progress bar.
pub(crate) const ERASED: &str = "\u{1b}[2K";

/// Replaces IDs, ports, times and sizes, which differ between runs, and the widths of columns,
/// which depend on them.
fn normal(text: &str) -> Vec<String> {
    let varying =
        r"\b([0-9a-f]{12,}|[\d-]+T[\d:]+Z|\d{5}|[\d.]+ ?(kB|ms))\b|[─═]{3,}|Server version [\d.]+";
    let varying = Regex::new(varying).unwrap();
    // Known faults depend on the version of etcd. The disks and the network are checked only if the
    // sample has events of them.
    let optional = Regex::new(r"(?m)^(note: etcd \d|not measured: ).*\n(  .*\n)*").unwrap();
    let text = optional.replace_all(text, "");
    let text = text.split(", raft lag,").next().unwrap();
    let lines = text.trim_end().lines().map(|line| {
        let line = line.rsplit(ERASED).next().unwrap();
        let line = varying.replace_all(line, "#");
        line.split_whitespace().collect::<Vec<_>>().join(" ")
    });
    lines.collect()
}
