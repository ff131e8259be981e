//! The commands of the table, and their verdicts.

use std::time::{Duration, Instant};

use super::State;
use super::cluster::{Security, TestCluster};
use crate::support::{Finished, Member, Proxy, offline_line};

/// How long `put` and `mirror` wait in a state that does not end. It exceeds the default timeouts,
/// so that a command which gives up after one attempt ends sooner.
const SHORT_WAIT: Duration = Duration::from_secs(7);
/// The limit for a command that is expected to succeed.
const LONG_WAIT: Duration = Duration::from_mins(3);

/// Beside `versions`, as in the README, the checks that would measure the load of this machine, or
/// the failed requests of the other commands.
const EXCLUDED: &str = "versions,disk,network,cpu,requests";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Command {
    /// `put --wait-for-server`.
    Put,
    /// `mirror --once`, from the cluster to a healthy one.
    Mirror,
    Diagnose,
    /// `health` as in the README.
    Health,
    /// `health --exit-codes nagios`.
    Nagios,
    /// `health --ready`.
    Ready,
    /// `health --live`.
    Live,
}

pub(super) struct Outcome {
    pub(super) state: State,
    pub(super) command: Command,
    pub(super) verdict: String,
    pub(super) finished: Finished,
}

/// Runs commands with the credentials of a cluster.
pub(super) struct User<'a> {
    security: Security,
    variables: Vec<(String, String)>,
    client_urls: Vec<String>,
    balancer_url: String,
    /// Where m1 listens for its peers.
    peer_url: String,
    /// The destination of `mirror`.
    destination: &'a Member,
}

impl<'a> User<'a> {
    pub(super) fn new(cluster: &TestCluster, destination: &'a Member) -> Self {
        let client_urls = cluster.members.client_urls.clone();
        let addresses = client_urls.iter().map(|url| url.split_once("://").unwrap().1);
        let balancer = Proxy::balancing(&Vec::from_iter(addresses));
        Self {
            security: cluster.security,
            variables: cluster.variables.clone(),
            client_urls,
            balancer_url: format!("{}://{}", cluster.security.scheme(), balancer.endpoint()),
            peer_url: cluster.listen_peer_urls[0].clone(),
            destination,
        }
    }

    pub(super) fn run(&self, state: State, command: Command) -> Outcome {
        let endpoints = match state {
            State::FrozenAmongOthers => self.client_urls.join(","),
            State::EmptyBalancer => self.balancer_url.clone(),
            _ => self.client_urls[0].clone(),
        };
        let line = format!("{} {}", self.line(state, command), timeout_flags(state, command));
        let mut program = offline_line(&line);
        for (name, value) in &self.variables {
            program = program.env(name, value);
        }

        let start = Instant::now();
        let finished = program.env("ETCDTOOL_ENDPOINTS", endpoints).run();
        let verdict = self.verdict(state, command, &finished, start.elapsed());
        Outcome { state, command, verdict, finished }
    }

    fn line(&self, state: State, command: Command) -> String {
        let can_write = matches!(state, State::FrozenAmongOthers | State::StoppedThenStarted);
        let wait = if can_write { LONG_WAIT } else { SHORT_WAIT }.as_secs();
        let health_wait = if state == State::StoppedThenStarted { wait } else { 0 };
        let health = format!("health --members 3 --wait {health_wait}s --exclude {EXCLUDED}");
        match command {
            Command::Put => format!("put other/k v --wait-for-server {wait}s"),
            Command::Mirror => format!(
                "mirror {} --once --prefix app/ --dest-prefix {} --give-up-after {wait}s",
                self.destination.url,
                self.dest_prefix(state)
            ),
            // Without the flag, a member that returns no status has a fixed 2 seconds for its
            // metrics, which a busy machine can exceed.
            Command::Diagnose if state == State::Defragmenting => {
                format!("diagnose --sample 1s -o json --metrics-url {}", self.client_urls.join(","))
            }
            Command::Diagnose => "diagnose --sample 1s -o json".to_owned(),
            Command::Health => health,
            Command::Nagios => format!("{health} --sample 0 --exit-codes nagios"),
            Command::Ready => "health --ready".to_owned(),
            Command::Live => format!("health --live --peer-url {}", self.peer_url),
        }
    }

    fn dest_prefix(&self, state: State) -> String {
        format!("{:?}/{state:?}/", self.security)
    }

    /// Reduces a run to a few words:
    /// - `put` and `mirror`: `written`, `timed out` after the whole wait, `failed` before that, or
    ///   `login failed` if `put` has stopped waiting for a member that cannot log it in;
    /// - `diagnose`: the first cause with its member, or else the result;
    /// - `health`: its own verdict.
    ///
    /// `quorum lost` follows if the output claims that, because it leads people to a recovery.
    fn verdict(&self, state: State, command: Command, run: &Finished, took: Duration) -> String {
        let stdout = run.stdout_text();
        let verdict = match command {
            Command::Put if stdout == "OK\n" => "written".to_owned(),
            Command::Mirror if run.code == 0 && self.has_copy(state) => "written".to_owned(),
            Command::Put if run.stderr_text().contains("logging in failed") => {
                "login failed".to_owned()
            }
            // The last attempt can be left out if too little time remains for it.
            Command::Put | Command::Mirror
                if run.code == 3 && took >= SHORT_WAIT - Duration::from_secs(1) =>
            {
                "timed out".to_owned()
            }
            Command::Put | Command::Mirror => "failed".to_owned(),
            _ if stdout.is_empty() => "no output".to_owned(),
            Command::Diagnose => first_cause(run),
            Command::Health | Command::Nagios | Command::Ready | Command::Live => {
                stdout.split([':', '\n']).next().unwrap().to_owned()
            }
        };
        if stdout.contains("has no quorum") { format!("{verdict}, quorum lost") } else { verdict }
    }

    fn has_copy(&self, state: State) -> bool {
        let key = format!("{}k", self.dest_prefix(state));
        let get = self.destination.tool(["get", &key, "--print-value-only"]);
        get.run().expect(0).stdout_text() == "v\n"
    }
}

/// Raises the timeouts where the expected result depends on a response, because a busy machine can
/// delay one for seconds.
fn timeout_flags(state: State, command: Command) -> &'static str {
    const LONG: &str = "--dial-timeout 30s --command-timeout 60s";
    // For a command that needs a response from one member, and also waits for a silent one.
    const MEDIUM: &str = "--dial-timeout 6s --command-timeout 12s";
    match (state, command) {
        (State::Healthy | State::Corrupt, _) => LONG,
        (State::Frozen | State::Stopped | State::EmptyBalancer, _) => "",
        (State::FrozenAmongOthers, _) => MEDIUM,
        // The probe waits for half of the dial timeout before it looks for the reason.
        (_, Command::Live) => "--dial-timeout 12s --command-timeout 30s",
        (State::Starting | State::StoppedThenStarted, _) | (_, Command::Put | Command::Mirror) => {
            ""
        }
        (State::Defragmenting | State::CutOff | State::NoQuorum, _) => MEDIUM,
    }
}

fn first_cause(diagnosed: &Finished) -> String {
    let document = diagnosed.json();
    let first = &document["causes"][0];
    match (first["cause"].as_str(), first["member"].as_str()) {
        (Some(cause), Some(member)) => format!("{cause} {member}"),
        (Some(cause), None) => cause.to_owned(),
        (None, _) => document["result"].as_str().unwrap().to_owned(),
    }
}
