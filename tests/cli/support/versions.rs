//! The etcd versions below `target/etcd`, where `scripts/get-etcd` installs them.

use std::fmt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::OnceLock;

use super::program::Program;
use super::runner::{IS_TEST, skip};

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

    /// The playground's flag that makes members send progress notifications every 100 ms. It needs
    /// etcd 3.5.
    pub(crate) fn progress_notify(&self) -> &'static str {
        if self.at_least(&[3, 6]) {
            "--etcd-arg=--watch-progress-notify-interval=100ms"
        } else {
            "--etcd-arg=--experimental-watch-progress-notify-interval=100ms"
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
    of_this_run(selected())
}

/// The newest version, which must be at least this one.
pub(crate) fn newest_since(numbers: &[u32]) -> Version {
    require_etcd(numbers);
    newest()
}

/// Skips the test if the newest version is older, as it is on Debian without Go.
pub(crate) fn require_etcd(numbers: &[u32]) {
    if !newest().at_least(numbers) {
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
    /// `several`: the oldest and the newest version, or more if the test asks for them.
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
            "several" => Self::Several,
            "all" => Self::All,
            list => Self::Listed(list.split_whitespace().map(str::to_owned).collect()),
        }
    }
}

/// The part of a test's versions that this run covers.
fn of_this_run(mut versions: Vec<Version>) -> Vec<Version> {
    if matches!(Choice::get(), Choice::Newest) {
        let newest = newest();
        versions.retain(|version| *version == newest);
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

/// All installed versions, oldest first. If there is none, the first call installs one.
fn all_installed() -> Vec<Version> {
    static INSTALLED: OnceLock<Result<Vec<Version>, String>> = OnceLock::new();
    let installed = INSTALLED.get_or_init(|| {
        // The script keeps the user's variables, because apt and Go may need a proxy or a home.
        let get_etcd = Command::new(super::repository().join("scripts/get-etcd"));
        find_or_install_etcd(&super::in_target("etcd"), get_etcd)
    });
    installed.clone().unwrap_or_else(|error| panic!("{error}"))
}

/// The versions in this directory, oldest first. If there is none, `get_etcd` runs first.
pub(crate) fn find_or_install_etcd(
    folder: &Path,
    mut get_etcd: Command,
) -> Result<Vec<Version>, String> {
    let found = versions_in(folder);
    if !found.is_empty() {
        return Ok(found);
    }

    get_etcd.arg("any").env("NO_SUDO", "1").stderr(Stdio::piped());
    let reason = match get_etcd.output() {
        Ok(output) => String::from_utf8_lossy(&output.stderr).into_owned(),
        Err(error) => format!("scripts/get-etcd: {error}"),
    };
    let found = versions_in(folder);
    if found.is_empty() {
        // Print the details only once, because each test that needs etcd repeats the error.
        println!("{reason}");
        return Err("the tests could not install etcd: run `make etcd`".to_owned());
    }
    Ok(found)
}

fn versions_in(folder: &Path) -> Vec<Version> {
    let Ok(entries) = std::fs::read_dir(folder) else {
        return Vec::new();
    };
    let mut found: Vec<_> = entries.filter_map(|entry| version(entry.unwrap().path())).collect();
    // The programs can be links to an etcd that has since been removed from `PATH`.
    found.retain(|version| version.program("etcd").exists());
    found.sort();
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
