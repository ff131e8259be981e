//! The etcd versions below `target/etcd`, where `scripts/get-etcd` installs them.

use std::fmt;
use std::path::PathBuf;

use super::program::Program;
use super::runner::{IS_TEST, log_for_runner, skip};

/// Keeps a test in the slow tier even if `make test-plain` has run it on the oldest version. It
/// names no versions, because the older ones may be installed only after the quick tests.
const MORE_THAN_THE_OLDEST: &str = "needs more than a run on the oldest version";

/// One version of etcd.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Version {
    numbers: Vec<u32>,
    folder: PathBuf,
}

impl Version {
    /// Whether this is the given version or a later one, as in `at_least(&[3, 6])`.
    pub(crate) fn at_least(&self, numbers: &[u32]) -> bool {
        self.numbers.as_slice() >= numbers
    }

    /// The minor version, such as 5 for 3.5.12.
    pub(crate) fn minor(&self) -> u32 {
        self.numbers[1]
    }

    /// The playground's flag that makes members send progress notifications every 100 ms. etcd 3.4
    /// has no such setting.
    pub(crate) fn progress_notify(&self) -> Option<&'static str> {
        match () {
            () if self.at_least(&[3, 6]) => {
                Some("--etcd-arg=--watch-progress-notify-interval=100ms")
            }
            () if self.at_least(&[3, 5]) => {
                Some("--etcd-arg=--experimental-watch-progress-notify-interval=100ms")
            }
            () => None,
        }
    }

    /// The flag that stops a member from waiting for the disk on every write, if the version has
    /// it. Benchmarks measure real writes and don't use it.
    pub(crate) fn no_fsync(&self) -> Option<&'static str> {
        (IS_TEST && self.at_least(&[3, 5])).then_some("--unsafe-no-fsync")
    }

    /// The path of etcd, etcdctl or etcdutl.
    pub(crate) fn program(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&dotted(&self.numbers))
    }
}

/// The versions for most tests: the oldest and the newest.
pub(crate) fn versions() -> Vec<Version> {
    of_this_run(usual())
}

/// The oldest and the newest version, if they have a feature. That is usually only the newest.
pub(crate) fn versions_since(numbers: &[u32]) -> Vec<Version> {
    require_etcd(numbers);
    let mut versions = usual();
    versions.retain(|version| version.at_least(numbers));
    versions
}

/// All versions, oldest first: for behaviour that changed between the oldest and the newest.
pub(crate) fn every_version() -> Vec<Version> {
    log_for_runner(MORE_THAN_THE_OLDEST);
    of_this_run(selected())
}

/// The newest version, which must be at least this one.
pub(crate) fn newest_since(numbers: &[u32]) -> Version {
    require_etcd(numbers);
    newest()
}

/// Skips the test if the newest version is older, as it is on Debian without Go.
pub(crate) fn require_etcd(numbers: &[u32]) {
    if !last_selected().at_least(numbers) {
        skip(&format!("needs etcd {} or later", dotted(numbers)));
    }
}

/// Skips the test if the newest etcd lacks this flag. Patch releases add flags, so one version
/// number would not be enough.
pub(crate) fn require_etcd_flag(flag: &str) {
    let help = Program::new(newest().program("etcd"), ["--help"]).run();
    if !help.snapshot().contains(flag) {
        skip(&format!("needs etcd with {flag}"));
    }
}

/// The newest version.
pub(crate) fn newest() -> Version {
    // The test may combine this version with an older one. `make test-plain` has only one version,
    // so it cannot replace that run.
    log_for_runner(MORE_THAN_THE_OLDEST);
    last_selected()
}

fn last_selected() -> Version {
    selected().pop().unwrap()
}

/// A version of etcd, and the way to reach it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Deployment {
    pub(crate) version: Version,
    /// Whether clients connect to `etcd grpc-proxy`.
    pub(crate) has_proxy: bool,
}

impl From<Version> for Deployment {
    fn from(version: Version) -> Self {
        let has_proxy = false;
        Self { version, has_proxy }
    }
}

impl fmt::Display for Deployment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let proxy = if self.has_proxy { "-proxy" } else { "" };
        write!(f, "{}{proxy}", self.version)
    }
}

/// For watches and the history: [`versions`], the etcd of Kubernetes 1.30, and the newest version
/// behind its proxy.
pub(crate) fn deployments() -> Vec<Deployment> {
    let (mut all, usual) = (selected(), usual());
    all.retain(|version| usual.contains(version) || version.numbers == [3, 5, 12]);
    let direct = of_this_run(all).into_iter().map(Deployment::from);
    log_for_runner(MORE_THAN_THE_OLDEST);
    let has_proxy = !matches!(Choice::get(), Choice::Newest);
    direct.chain(has_proxy.then(behind_proxy)).collect()
}

/// The newest version behind its proxy.
pub(crate) fn behind_proxy() -> Deployment {
    Deployment { version: newest(), has_proxy: true }
}

/// The newest installed version of this series that is not older: `installed(&[3, 6, 11])` is an
/// etcd 3.6. `ETCD_VERSIONS` does not matter.
pub(crate) fn installed(numbers: &[u32]) -> Version {
    let (major, minor) = (numbers[0], numbers[1]);
    let mut versions = all_installed().into_iter();
    let found = versions.rfind(|it| it.at_least(numbers) && !it.at_least(&[major, minor + 1]));
    found.unwrap_or_else(|| skip(&format!("needs etcd {}", dotted(numbers))))
}

/// The number of repetitions of a random or rare event: `often` in `make test-all`, else `seldom`.
pub(crate) fn repeats(seldom: usize, often: usize) -> usize {
    match Choice::get() {
        Choice::All => often,
        _ => seldom,
    }
}

/// The value of `ETCD_VERSIONS`.
enum Choice {
    /// Unset: only the newest version.
    Newest,
    /// `older`: the versions that [`Choice::Newest`] leaves out, and the proxy.
    Older,
    /// `several`: both.
    Several,
    /// `all`: every version for every test.
    All,
    /// Versions or series, as in `3.5.12 3.7`, for every test.
    Listed(Vec<String>),
}

impl Choice {
    fn get() -> Self {
        match std::env::var("ETCD_VERSIONS").unwrap_or_default().trim() {
            "" => Self::Newest,
            "older" => Self::Older,
            "several" => Self::Several,
            "all" => Self::All,
            list => Self::Listed(list.split_whitespace().map(str::to_owned).collect()),
        }
    }
}

/// The part of a test's versions that this run covers.
fn of_this_run(mut versions: Vec<Version>) -> Vec<Version> {
    let newest = last_selected();
    match Choice::get() {
        Choice::Newest => {
            log_for_runner("has older versions");
            versions.retain(|version| *version == newest);
        }
        Choice::Older => versions.retain(|version| *version != newest),
        _ => {}
    }
    versions
}

fn usual() -> Vec<Version> {
    let mut versions = selected();
    if versions.len() > 2 && !matches!(Choice::get(), Choice::All | Choice::Listed(_)) {
        versions.drain(1..versions.len() - 1);
    }
    versions
}

/// The listed versions, or else all installed ones, oldest first.
fn selected() -> Vec<Version> {
    let mut found = all_installed();
    let Choice::Listed(wanted) = Choice::get() else {
        return found;
    };
    let is = |version: &Version, wanted: &str| {
        let version = version.to_string();
        version == wanted || version.starts_with(&format!("{wanted}."))
    };
    for wanted in &wanted {
        let is_found = found.iter().any(|version| is(version, wanted));
        assert!(is_found, "etcd {wanted} of ETCD_VERSIONS is not installed");
    }
    found.retain(|version| wanted.iter().any(|wanted| is(version, wanted)));
    found
}

/// All installed versions, oldest first.
fn all_installed() -> Vec<Version> {
    let folder = super::in_target("etcd");
    let mut found: Vec<Version> = std::fs::read_dir(&folder)
        .unwrap_or_else(|error| panic!("{}: {error}; run 'make etcd' first", folder.display()))
        .filter_map(|entry| version(entry.unwrap().path()))
        .collect();
    found.sort();
    assert!(!found.is_empty(), "no etcd is installed; run 'make etcd' first");
    found
}

fn dotted(numbers: &[u32]) -> String {
    Vec::from_iter(numbers.iter().map(u32::to_string)).join(".")
}

fn version(folder: PathBuf) -> Option<Version> {
    let name = folder.file_name()?.to_str()?;
    let numbers = name.split('.').map(|number| number.parse().ok());
    Some(Version { numbers: numbers.collect::<Option<_>>()?, folder })
}
