//! Runs a case with both programs and describes the difference.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::sync::{Mutex, OnceLock};

use tempfile::TempDir;

use super::case::Case;
use super::{normalize, older_versions};
use crate::support::{Cluster, Program, Version, both, drop_in, etcdctl, scratch};

/// The cluster that cases run on, and the values of their placeholders.
pub(super) struct Target<'a> {
    pub(super) version: &'a Version,
    pub(super) cluster: &'a Cluster,
    /// `{lease}`: the ID of an existing lease in hex.
    pub(super) lease: String,
    /// The IDs of the cluster and of the member.
    pub(super) ids: (u64, u64),
    /// Further placeholders and their values.
    pub(super) names: Mutex<BTreeMap<String, String>>,
    /// The names that replace the IDs of all members so far.
    pub(super) member_ids: Mutex<BTreeMap<u64, String>>,
}

/// `{folder}`: where cases write files.
pub(super) fn folder() -> &'static str {
    static FOLDER: OnceLock<TempDir> = OnceLock::new();
    let folder = FOLDER.get_or_init(|| TempDir::new_in(scratch()).unwrap());
    folder.path().to_str().unwrap()
}

/// The compared parts of an outcome, without what differs from run to run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Outcome {
    pub(super) code: Option<i32>,
    pub(super) stdout: Vec<u8>,
    pub(super) stderr: String,
}

/// Attempts to get the same output from two members that may still change.
const ATTEMPTS: usize = 20;

/// Attempts to get the same output from a member that other cases use meanwhile.
const REPEATS: usize = 50;

impl<'a> Target<'a> {
    /// Grants a lease for the cases.
    pub(super) fn new(version: &'a Version, cluster: &'a Cluster) -> Self {
        let granted = etcdctl(version, cluster, ["lease", "grant", "10000", "-w", "json"]).run();
        let granted = granted.expect(0).json();
        let id = |name: &str| granted[name].as_u64().unwrap();
        Self {
            version,
            cluster,
            lease: format!("{:x}", id("ID")),
            ids: (id("cluster_id"), id("member_id")),
            names: Mutex::default(),
            member_ids: Mutex::default(),
        }
    }

    /// Runs these cases with etcdctl to prepare the state.
    pub(super) fn seed(&self, seed: &[Case]) {
        for case in seed {
            let outcome = self.run(case, false);
            assert!(outcome.code.is_some(), "{}: {outcome:?}", case.name());
        }
    }
}

impl Target<'_> {
    fn fill(&self, text: &str) -> String {
        let url = self.cluster.endpoints.first().unwrap();
        let names = self.names.lock().unwrap();
        let text =
            names.iter().fold(text.to_owned(), |text, (name, value)| text.replace(name, value));
        text.replace("{all}", &self.cluster.endpoint_list())
            .replace("{url}", url)
            .replace("{address}", url.trim_start_matches("http://"))
            .replace("{port}", url.rsplit(':').next().unwrap())
            .replace("{lease}", &self.lease)
            .replace("{password}", self.password())
            .replace("{folder}", folder())
            .replace("{fresh}", &self.fresh(&text))
    }

    /// Grants a lease for one case. It has only one key, since etcd returns several in any order.
    fn fresh(&self, text: &str) -> String {
        if !text.contains("{fresh}") {
            return String::new();
        }
        let run = |words: &[&str]| etcdctl(self.version, self.cluster, words).run().expect(0);
        let granted = run(&["lease", "grant", "1000"]);
        let id = granted.stdout_text().split(' ').nth(1).unwrap().to_owned();
        run(&["put", "fresh/\"1\"", "v", "--lease", &id]);
        id
    }

    /// The password of root with authentication.
    fn password(&self) -> &str {
        let environment = &self.cluster.environment;
        environment.get("ETCDTOOL_PASSWORD").map_or("secret", String::as_str)
    }

    pub(super) fn program(&self, case: &Case, ours: bool) -> Program {
        let words = case.words(|text| self.fill(text));
        let mut program = if ours {
            drop_in(self.cluster, words)
        } else {
            etcdctl(self.version, self.cluster, words)
        };
        for name in &case.unset {
            program = program.without_env(name);
        }
        for (name, value) in &case.env {
            program = program.env(name, self.fill(value));
        }
        program
    }

    pub(super) fn run(&self, case: &Case, ours: bool) -> Outcome {
        let program = self.program(case, ours);
        let outcome = super::run::run(program, case);
        self.normalize(case, outcome)
    }

    fn normalize(&self, case: &Case, outcome: Outcome) -> Outcome {
        if case.help {
            let has_output = !outcome.stdout.is_empty();
            return Outcome {
                stdout: has_output.to_string().into_bytes(),
                stderr: String::new(),
                ..outcome
            };
        }
        let mut stdout = normalize::with_single_spaces(outcome.stdout);
        let mut stderr = normalize::messages(&outcome.stderr);
        if case.own_message {
            stderr = stderr.contains("Error: ").to_string();
        }
        if case.timed {
            stdout = normalize::without_times(&String::from_utf8_lossy(&stdout)).into_bytes();
            stderr = normalize::without_times(&stderr);
        }
        Outcome { stdout, stderr, ..outcome }
    }
}

/// The difference of a case that changes nothing, on one cluster.
pub(super) fn read(target: &Target<'_>, case: &Case) -> Option<String> {
    let differs =
        |theirs: &Outcome, ours: &Outcome| difference_of(target.version, case, theirs, ours);
    let mut theirs = target.run(case, false);
    for _ in 0..REPEATS {
        let ours = target.run(case, true);
        let difference = differs(&theirs, &ours)?;
        if !case.settling {
            return Some(difference);
        }
        // Other cases change the member's raft index meanwhile.
        let then = target.run(case, false);
        differs(&then, &ours)?;
        if then == theirs {
            return Some(difference);
        }
        theirs = then;
    }
    panic!("{}: etcdctl never prints the same twice", case.name());
}

fn settled(case: &Case, attempt: impl Fn() -> Option<String>) -> Option<String> {
    let attempts = if case.settling { ATTEMPTS } else { 1 };
    let differences = (0..attempts).map(|_| attempt());
    let mut last = None;
    for difference in differences {
        last = Some(difference?);
    }
    last
}

/// The difference of a case on two clusters with the same state.
pub(super) fn write(theirs: &Target<'_>, ours: &Target<'_>, case: &Case) -> Option<String> {
    let outcome = |target: &Target<'_>, is_ours| {
        let mut outcome = target.run(case, is_ours);
        outcome.stdout = normalize::without_ids(&outcome.stdout, target);
        if case.fresh {
            outcome.stdout = normalize::without_fresh_ids(&outcome.stdout);
        }
        outcome
    };
    settled(case, || {
        let (left, right) = both(|| outcome(theirs, false), || outcome(ours, true));
        difference_of(theirs.version, case, &left, &right)
    })
}

/// The difference between the states of two clusters. `line` prints the state.
pub(super) fn state(theirs: &Target<'_>, ours: &Target<'_>, line: &'static str) -> Option<String> {
    let case = super::case::line(line);
    let state = |target: &Target<'_>| {
        let mut state = target.run(&case, false);
        // Keys may have leases of earlier cases.
        let known = normalize::without_ids(&state.stdout, target);
        state.stdout = normalize::without_fresh_ids(&known);
        state
    };
    let (left, right) = both(|| state(theirs), || state(ours));
    difference_of(theirs.version, &case, &left, &right)
}

/// The difference of a lock or an election on two clusters. Leases and revisions are ignored.
pub(super) fn claim(theirs: &Target<'_>, ours: &Target<'_>, case: &Case) -> Option<String> {
    let outcome = |target: &Target<'_>, is_ours| {
        let mut outcome = target.run(case, is_ours);
        outcome.stdout = normalize::without_leases(&outcome.stdout);
        outcome.stdout = normalize::without_ids(&outcome.stdout, target);
        outcome
    };
    let (left, right) = both(|| outcome(theirs, false), || outcome(ours, true));
    difference_of(theirs.version, case, &left, &right)
}

pub(super) fn difference_of(
    version: &Version,
    case: &Case,
    theirs: &Outcome,
    ours: &Outcome,
) -> Option<String> {
    if theirs == ours || older_versions::reason(version, case, theirs, ours).is_some() {
        return None;
    }
    let mut text = format!("{}\n", case.name());
    for (name, outcome) in [("etcdctl", theirs), ("ours", ours)] {
        let stdout = shortened(&outcome.stdout.escape_ascii().to_string());
        let _ = writeln!(
            text,
            "  {name:7} code {:?}\n    stdout {stdout}\n    stderr {:?}",
            outcome.code,
            shortened(&outcome.stderr)
        );
    }
    Some(text)
}

fn shortened(text: &str) -> String {
    match text.char_indices().nth(2000) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
