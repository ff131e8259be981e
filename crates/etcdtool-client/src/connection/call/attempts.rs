//! Decides where and when a request is sent, until the first response.
//!
//! A call starts at the first member that connects. After a failure, or an interval without a
//! response, another member is tried as well. A failed member is retried after growing pauses. So
//! the call finishes soon after any member can answer, and a hanging member does not block it. A
//! write goes to one member at a time, and is resent only if it was certainly not applied.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use tokio::time::{Instant, sleep, sleep_until};

use super::call_error::{CallError, Failure};
use super::retry::{self, Retry};
use crate::Error;
use crate::base::deadline::Deadline;
use crate::base::error::{Kind, ServerError};
use crate::connection::backoff::Backoff;
use crate::connection::response_end::Cuts;
use crate::rpc::Rpc;

/// The first pause between two attempts at the same member.
const PAUSE: Duration = Duration::from_millis(25);

/// No attempt starts with less time left than this, or a fifth of a short timeout. An earlier
/// refusal is a better error than a timeout, because it has a reason and shows that a write was not
/// applied.
const TIME_TO_ANSWER: Duration = Duration::from_millis(250);

pub(crate) type Endpoints = BTreeSet<String>;

/// The operations that a call needs from the members. A trait, so that tests can simulate them.
pub(crate) trait Members: Sync {
    type Session: Send;
    type Answer: Send;

    /// Connects to the first of these endpoints that responds, and returns it.
    fn connect(
        &self,
        endpoints: &Endpoints,
    ) -> impl Future<Output = Result<(String, Self::Session), CallError>> + Send;

    fn ask(
        &self,
        session: Self::Session,
    ) -> impl Future<Output = Result<Self::Answer, CallError>> + Send;

    /// Reports a failure that is followed by another attempt.
    fn failed(&self, error: &CallError, next: &str);

    fn silent(&self, endpoint: &str);

    /// Whether a member is known to be working on the request, so that no other one should get it.
    fn is_working(&self) -> bool {
        false
    }
}

pub(crate) struct Rules {
    pub(crate) rpc: Rpc,
    /// How long to wait without any event before also trying another member.
    pub(crate) interval: Duration,
    /// Maximum number of further attempts.
    pub(crate) retries: Option<u32>,
    /// No attempt starts after this deadline. A soft deadline is restarted once if the request had
    /// to wait for an election.
    pub(crate) deadline: Deadline,
    /// The longest pause between two attempts at the same member.
    pub(crate) longest_pause: Duration,
    /// Whether several members may have the request at the same time.
    pub(crate) is_parallel: bool,
    /// Whether the call also waits while no member can be reached.
    pub(crate) waits_for_members: bool,
}

enum Event<M: Members> {
    Connected(Result<(String, M::Session), CallError>),
    Answered(Result<M::Answer, CallError>),
}

/// An event, the endpoints of its attempt, and the start of the attempt.
type Step<M> = (Event<M>, Endpoints, Instant);

pub(crate) struct Attempts<'a, M: Members> {
    members: &'a M,
    rules: Rules,
    steps: FuturesUnordered<BoxFuture<'a, Step<M>>>,
    /// Endpoints that no attempt is using, and that can be tried next.
    free: Endpoints,
    /// Endpoints where the request is in flight.
    asked: Endpoints,
    ready: VecDeque<(String, M::Session)>,
    /// The pauses of the endpoints that have failed.
    backoffs: BTreeMap<Endpoints, Backoff>,
}

impl<'a, M: Members> Attempts<'a, M> {
    pub(crate) fn new(members: &'a M, endpoints: Endpoints, rules: Rules) -> Self {
        let this = Self {
            members,
            rules,
            steps: FuturesUnordered::new(),
            free: Endpoints::new(),
            asked: Endpoints::new(),
            ready: VecDeque::new(),
            backoffs: BTreeMap::new(),
        };
        this.connect(endpoints, Instant::now());
        this
    }

    /// The first answer, or the most helpful error.
    pub(crate) async fn run(mut self) -> Result<M::Answer, CallError> {
        let mut earlier: Option<CallError> = None;
        let mut cuts = Cuts::default();
        loop {
            while self.may_ask()
                && let Some((endpoint, session)) = self.ready.pop_front()
            {
                self.ask(endpoint, session);
            }

            let (event, endpoints, start) = tokio::select! {
                biased;
                Some(step) = self.steps.next() => step,
                () = sleep(self.rules.interval), if self.may_ask() && !self.free.is_empty() => {
                    if self.members.is_working() {
                        continue;
                    }
                    let others = std::mem::take(&mut self.free);
                    if self.retry(others, Instant::now()) {
                        self.asked.iter().for_each(|endpoint| self.members.silent(endpoint));
                    }
                    continue;
                }
            };

            let (error, was_asked) = match event {
                Event::Answered(Ok(answer)) => return Ok(answer),
                Event::Connected(Ok((endpoint, session))) => {
                    let others = endpoints.into_iter().filter(|other| *other != endpoint);
                    self.free.extend(others);
                    self.ready.push_back((endpoint, session));
                    continue;
                }
                Event::Answered(Err(error)) => (cuts.count(error), true),
                Event::Connected(Err(error)) => (error, false),
            };

            if was_asked {
                self.asked.retain(|endpoint| !endpoints.contains(endpoint));
                let deadline = self.rules.deadline;
                if deadline.is_soft() && error.is(ServerError::LeaderChanged) {
                    self.rules.deadline = Deadline::after(deadline.allowed());
                }
            }

            let retry = retry::after(self.rules.rpc, &error);
            if retry == Retry::Never {
                // A failure to connect is not final while the request is in flight at another
                // member, so wait for that result.
                if was_asked || self.asked.is_empty() {
                    return Err(most_helpful(error, earlier));
                }
                continue;
            }

            let next = self.continue_after(&error, retry, endpoints, start);
            if self.steps.is_empty() && self.ready.is_empty() {
                return Err(most_helpful(error, earlier));
            }
            self.members.failed(&error, next);
            if !error.is_unreachable() && !earlier.as_ref().is_some_and(may_be_applied) {
                earlier = Some(error);
            }
        }
    }

    /// Whether the request may be sent now.
    fn may_ask(&self) -> bool {
        self.rules.is_parallel || self.asked.is_empty()
    }

    /// Starts the attempts that follow a failure. Returns a description of them for the log.
    fn continue_after(
        &mut self,
        error: &CallError,
        retry: Retry,
        endpoints: Endpoints,
        start: Instant,
    ) -> &'static str {
        if error.is_unreachable() {
            self.free.extend(endpoints);
            if self.steps.is_empty() && self.rules.waits_for_members {
                let all = std::mem::take(&mut self.free);
                self.retry_after_pause(all, start);
            }
            return "trying again";
        }
        let others = std::mem::take(&mut self.free);
        let joins = self.retry(others, Instant::now());
        if retry == Retry::Anywhere {
            // The member can answer now, so its earlier failures must not delay the retry.
            if error.is_leader_change() {
                self.backoffs.remove(&endpoints);
            }
            self.retry_after_pause(endpoints, start);
        }
        if joins { "trying another endpoint" } else { "trying again" }
    }

    /// Retries endpoints that have failed. The pause counts from the `start` of the failed attempt.
    fn retry_after_pause(&mut self, endpoints: Endpoints, start: Instant) {
        let left = self.latest_start().map(|latest| latest.saturating_duration_since(start));
        let first = Backoff::new(PAUSE).up_to(self.rules.longest_pause);
        let pause = self.backoffs.entry(endpoints.clone()).or_insert(first).pause(left);
        // If the pause ends too late, drop the endpoints. As free ones, they would be tried at once
        // after each failure of another member.
        if left.is_none_or(|left| pause < left) {
            self.retry(endpoints, start + pause);
        }
    }

    /// The time from which no attempt starts.
    fn latest_start(&self) -> Option<Instant> {
        let deadline = self.rules.deadline;
        deadline.end()?.checked_sub(TIME_TO_ANSWER.min(deadline.allowed() / 5))
    }

    /// Begins another attempt, if there is an endpoint, and if the number of retries and the time
    /// allow it.
    fn retry(&mut self, endpoints: Endpoints, start: Instant) -> bool {
        let is_late = self.latest_start().is_some_and(|latest| start >= latest);
        if endpoints.is_empty() || is_late || self.rules.retries == Some(0) {
            self.free.extend(endpoints);
            return false;
        }
        self.rules.retries = self.rules.retries.map(|left| left - 1);
        self.connect(endpoints, start);
        true
    }

    fn connect(&self, endpoints: Endpoints, start: Instant) {
        let members = self.members;
        self.steps.push(Box::pin(async move {
            // Skip the timer if the time has come, because even an expired timer can wait up to a
            // millisecond.
            if start > Instant::now() {
                sleep_until(start).await;
            }
            let start = Instant::now();
            let connected = members.connect(&endpoints).await;
            (Event::Connected(connected), endpoints, start)
        }));
    }

    fn ask(&mut self, endpoint: String, session: M::Session) {
        self.asked.insert(endpoint.clone());
        let members = self.members;
        self.steps.push(Box::pin(async move {
            let start = Instant::now();
            let answered = members.ask(session).await;
            (Event::Answered(answered), [endpoint].into(), start)
        }));
    }
}

/// Whether the failed call may have been applied. A later error must not hide such an error.
fn may_be_applied(error: &CallError) -> bool {
    Error::from(error.clone()).kind() == Kind::OutcomeUnknown
}

/// Chooses the error to report after several attempts. The earlier error wins if its call may have
/// been applied, or if the last attempt was not sent or ran out of time, unless it only reports
/// that the member is a learner.
fn most_helpful(error: CallError, earlier: Option<CallError>) -> CallError {
    let is_unsent = match error.failure {
        Failure::Deadline { sent: false, .. } => true,
        Failure::Deadline { state: None, .. } => !may_be_applied(&error),
        _ => error.is_unreachable(),
    };
    let explains = |earlier: &CallError| {
        may_be_applied(earlier) && retry::after(error.rpc, &error) != Retry::Never
            || is_unsent && !earlier.is(ServerError::Learner)
    };
    match earlier {
        Some(earlier) if explains(&earlier) => earlier,
        _ => error,
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Mutex;

    use tonic::Status;

    use super::*;
    use crate::base::error::{DialFailure, Stage};
    use crate::connection::backoff::LONGEST_PAUSE;
    use crate::dial::error::DialError;
    use crate::rpc;

    const DIAL_TIMEOUT: Duration = Duration::from_secs(2);
    const INTERVAL: Duration = Duration::from_millis(1250);
    const TIMEOUT: Duration = Duration::from_secs(5);

    /// A member after its cluster has lost the leader.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    enum Member {
        /// Refuses connections.
        Down,
        /// Accepts connections, but sends nothing.
        Frozen,
        /// Freezes after the client has connected.
        Freezing,
        /// Is cut off from the others.
        Isolated,
        Learner,
        /// Keeps reads until the election and then refuses them; works from then on.
        Voter,
        /// Has no leader until the election; works from then on.
        Candidate,
        /// Has no leader until shortly before the election, and behaves like a voter from then on.
        LateVoter,
    }

    use Member::{Candidate, Down, Freezing, Frozen, Isolated, LateVoter, Learner, Voter};

    struct Simulation {
        members: [Member; 3],
        election: Instant,
        /// The members that have the request.
        at: Mutex<Vec<usize>>,
        load: Mutex<Load>,
    }

    #[derive(Clone, Copy, Debug, Default)]
    struct Load {
        requests: usize,
        /// How many members had the request at once.
        most_at_once: usize,
    }

    impl Members for Simulation {
        type Session = usize;
        type Answer = usize;

        async fn connect(&self, endpoints: &Endpoints) -> Result<(String, usize), CallError> {
            let numbers: Vec<usize> = endpoints.iter().map(|one| one.parse().unwrap()).collect();
            let accepts = |number: &&usize| !matches!(self.members[**number], Down | Frozen);
            if let Some(number) = numbers.iter().find(accepts) {
                sleep(Duration::from_millis(1)).await;
                return Ok((number.to_string(), *number));
            }
            if numbers.iter().any(|number| self.members[*number] == Frozen) {
                sleep(DIAL_TIMEOUT).await;
            }
            let error = DialError::new(Stage::Connect, DialFailure::Silent, "unreachable");
            Err(CallError::local(rpc::RANGE, Failure::Dial(vec![error])))
        }

        async fn ask(&self, number: usize) -> Result<usize, CallError> {
            let at = || self.at.lock().unwrap();
            at().push(number);
            {
                let mut load = self.load.lock().unwrap();
                load.requests += 1;
                load.most_at_once = load.most_at_once.max(at().len());
            }
            let refused = |message| {
                at().retain(|one| *one != number);
                let failure = Failure::Status(Status::unavailable(message));
                Err(CallError::local(rpc::RANGE, failure))
            };
            sleep(Duration::from_millis(1)).await;
            match self.members[number] {
                Isolated => refused("etcdserver: no leader"),
                Learner => refused("rpc not supported for learner"),
                Candidate if Instant::now() < self.election => refused("etcdserver: no leader"),
                LateVoter if Instant::now() + LONGEST_PAUSE + PAUSE < self.election => {
                    refused("etcdserver: no leader")
                }
                Voter | LateVoter if Instant::now() < self.election => {
                    sleep_until(self.election).await;
                    refused("etcdserver: leader changed")
                }
                Voter | LateVoter | Candidate => Ok(number),
                _ => std::future::pending().await,
            }
        }

        fn failed(&self, _: &CallError, _: &str) {}

        fn silent(&self, _: &str) {}
    }

    /// Calls the members `0`, `1` and `2`. Returns the result, its time, and the load.
    async fn call(
        members: [Member; 3],
        election: Duration,
        rpc: Rpc,
    ) -> (Result<usize, CallError>, Duration, Load) {
        let start = Instant::now();
        let simulation = Simulation {
            members,
            election: start + election,
            at: Mutex::default(),
            load: Mutex::default(),
        };
        let rules = Rules {
            rpc,
            interval: INTERVAL,
            retries: None,
            deadline: Deadline::after(TIMEOUT),
            longest_pause: LONGEST_PAUSE,
            is_parallel: rpc == rpc::RANGE,
            waits_for_members: false,
        };
        let endpoints = (0..3).map(|number: usize| number.to_string()).collect();
        let attempts = Attempts::new(&simulation, endpoints, rules);
        let result = tokio::time::timeout(TIMEOUT * 2, attempts.run()).await;
        let result = result.expect("the call never ends");
        let load = *simulation.load.lock().unwrap();
        (result, start.elapsed(), load)
    }

    fn all_members() -> impl Iterator<Item = [Member; 3]> {
        const ALL: [Member; 6] = [Down, Frozen, Freezing, Isolated, Learner, Voter];
        let triples = ALL.into_iter().flat_map(|a| ALL.map(|b| ALL.map(|c| [a, b, c])));
        triples.flatten().filter(|members| members.contains(&Voter))
    }

    #[tokio::test(start_paused = true)]
    async fn read_succeeds_as_soon_as_one_member_can_answer() {
        for members in all_members() {
            // Each member that freezes after connecting costs an interval.
            let freezing = members.iter().filter(|member| **member == Freezing).count();
            for election in [0, 400, 1100, 1900, 3000].map(Duration::from_millis) {
                let (result, took, _) = call(members, election, rpc::RANGE).await;
                let number = result.unwrap_or_else(|error| panic!("{members:?}: {error}"));
                assert_eq!(members[number], Voter);
                let limit = election.max(INTERVAL * freezing as u32) + PAUSE;
                assert!(took <= limit, "{members:?}, {election:?}: {took:?}");
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn write_is_only_at_one_member_at_a_time() {
        for members in all_members().filter(|members| !members.contains(&Freezing)) {
            let (result, took, load) = call(members, Duration::from_secs(1), rpc::TXN).await;
            result.unwrap_or_else(|error| panic!("{members:?}: {error}"));
            assert!(took <= Duration::from_secs(1) + PAUSE, "{members:?}: {took:?}");
            assert_eq!(load.most_at_once, 1, "{members:?}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn member_without_a_leader_gets_few_requests() {
        for rpc in [rpc::RANGE, rpc::TXN] {
            for (members, most) in [([Isolated, Down, Down], 22), ([Isolated; 3], 3 * 22)] {
                let (result, _, load) = call(members, Duration::ZERO, rpc).await;
                result.unwrap_err();
                assert!(load.requests <= most, "{members:?}: {load:?}");
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn election_is_noticed_within_the_longest_pause_and_until_the_deadline() {
        let last = TIMEOUT - TIME_TO_ANSWER - PAUSE * 2;
        for election in [Duration::from_secs(1), Duration::from_secs(3), last] {
            let (result, took, _) = call([Candidate, Down, Down], election, rpc::TXN).await;
            result.unwrap_or_else(|error| panic!("{election:?}: {error}"));
            assert!(took <= election + LONGEST_PAUSE + PAUSE, "{election:?}: {took:?}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn retry_after_a_leader_change_is_not_delayed_by_earlier_failures() {
        for election in (2000..3000).step_by(100).map(Duration::from_millis) {
            let (result, took, _) = call([LateVoter, Down, Down], election, rpc::RANGE).await;
            result.unwrap();
            assert!(took <= election + PAUSE * 2, "{election:?}: {took:?}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn first_attempt_waits_for_no_timer() {
        // Timers end at whole milliseconds.
        tokio::time::advance(Duration::from_micros(100)).await;
        let (_, took, _) = call([Down; 3], Duration::ZERO, rpc::RANGE).await;
        assert_eq!(took, Duration::ZERO);
    }

    #[tokio::test(start_paused = true)]
    async fn call_without_a_usable_member_ends() {
        for (members, limit) in [
            ([Down; 3], Duration::ZERO),
            ([Down, Frozen, Down], DIAL_TIMEOUT),
            ([Learner; 3], PAUSE),
            ([Isolated; 3], TIMEOUT),
            ([Isolated, Frozen, Frozen], TIMEOUT + DIAL_TIMEOUT),
        ] {
            let (result, took, _) = call(members, TIMEOUT * 3, rpc::RANGE).await;
            result.unwrap_err();
            assert!(took <= limit, "{members:?}: {took:?}");
        }
    }
}
