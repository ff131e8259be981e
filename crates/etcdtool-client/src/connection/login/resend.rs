//! Sends a copy of a login that was probably lost.
//!
//! Time alone does not show a loss: a slow member is usually busy, and each copy would cost it
//! another bcrypt. So probes run beside the login, and there are two reasons for a copy:
//!
//! - The raft term has risen. A member passes a checked login on to the leader, so the login is
//!   lost if the leader fails (etcd's server/etcdserver/v3_server.go, `Authenticate`).
//! - A later probe has overtaken an earlier one. The connection has then gone silent, or a balancer
//!   that picks a member for each request has a frozen member.
//!
//! A login that is lost in any other way times out, as with etcdctl.

use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use tokio::time::{Instant, sleep, sleep_until, timeout_at};

use super::login_calls::PATIENCE;

/// How long to wait for a probe before sending another one.
const PROBE_TIMEOUT: Duration = Duration::from_secs(1);

/// Logs in on `session`, and returns the first answer to any copy. `read_term` is the probe, and
/// `newest_waiting` returns another session that waits for this login.
pub(super) async fn first_answer<S: Clone, Login: Future, Probe: Future<Output = Option<u64>>>(
    mut session: S,
    log_in: impl Fn(S) -> Login,
    read_term: impl Fn(S) -> Probe,
    newest_waiting: impl Fn() -> Option<S>,
) -> Login::Output {
    let mut probes = Probes { read_term, newest_waiting, term: None };
    // Keep waiting for the earlier copies, because a login can also survive an election.
    let mut copies = FuturesUnordered::new();
    loop {
        copies.push(log_in(session.clone()));
        session = tokio::select! {
            biased;
            Some(answer) = copies.next() => return answer,
            next = Box::pin(probes.next_loss(session)) => next,
        };
    }
}

struct Probes<R, W> {
    read_term: R,
    newest_waiting: W,
    /// The highest raft term so far.
    term: Option<u64>,
}

impl<S, R, W, Probe> Probes<R, W>
where
    S: Clone,
    R: Fn(S) -> Probe,
    W: Fn() -> Option<S>,
    Probe: Future<Output = Option<u64>>,
{
    /// Waits until the login on `session` is probably lost, and returns the session for its copy.
    ///
    /// The first probe goes with the login, because a leader that hands over drops the login and
    /// raises the term within milliseconds. A later probe would see only the new term.
    async fn next_loss(&mut self, session: S) -> S {
        loop {
            let (term, overtaking) = tokio::select! {
                biased;
                term = (self.read_term)(session.clone()) => (term, None),
                (term, other) = self.overtake(&session) => (Some(term), Some(other)),
            };

            let is_new_term = self.term.is_some() && term > self.term;
            self.term = self.term.max(term);
            if let Some(other) = overtaking {
                return other;
            }
            if is_new_term {
                return session;
            }
            sleep(PATIENCE).await;
        }
    }

    /// Sends further probes until one is answered, and returns its term and its session. Waits a
    /// little before returning, because a member that was only held up answers all probes at once.
    async fn overtake(&self, silent: &S) -> (u64, S) {
        let mut next = Instant::now() + PROBE_TIMEOUT;
        loop {
            sleep_until(next).await;
            next = Instant::now() + PROBE_TIMEOUT;
            let session = (self.newest_waiting)().unwrap_or_else(|| silent.clone());
            if let Ok(Some(term)) = timeout_at(next, (self.read_term)(session.clone())).await {
                sleep(PATIENCE).await;
                return (term, session);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use tokio::time::timeout;

    use super::*;

    /// The delay in milliseconds of a response that never comes.
    const NEVER: u64 = 1_000_000;

    /// When each request was sent, in milliseconds, and on which session.
    type Sent = Vec<(u64, char)>;

    struct Run {
        /// When the copy that was answered had been sent.
        answered: Option<u64>,
        logins: Sent,
        probes: Sent,
    }

    /// Logs in on the session `a` for at most 9.9 seconds. The functions get the time and the
    /// session of a request. They return the delay of its response, and for a probe also the term.
    async fn run(
        login: impl Fn(u64, char) -> u64,
        probe: impl Fn(u64, char) -> (u64, Option<u64>),
        waiting: impl Fn(u64) -> Option<char>,
    ) -> Run {
        let start = Instant::now();
        let now = || start.elapsed().as_millis() as u64;
        let (logins, probes) = (RefCell::new(Sent::new()), RefCell::new(Sent::new()));
        let log_in = async |session| {
            let sent = now();
            logins.borrow_mut().push((sent, session));
            sleep(Duration::from_millis(login(sent, session))).await;
            sent
        };
        let read_term = async |session| {
            probes.borrow_mut().push((now(), session));
            let (delay, term) = probe(now(), session);
            sleep(Duration::from_millis(delay)).await;
            term
        };

        let answer = first_answer('a', log_in, read_term, || waiting(now()));
        let answered = timeout(Duration::from_millis(9900), answer).await.ok();
        Run { answered, logins: logins.take(), probes: probes.take() }
    }

    #[tokio::test(start_paused = true)]
    async fn usual_login_sends_one_probe() {
        let run = run(|_, _| 499, |_, _| (0, Some(2)), |_| Some('b')).await;
        assert_eq!((run.logins, run.probes), (vec![(0, 'a')], vec![(0, 'a')]));
    }

    #[tokio::test(start_paused = true)]
    async fn login_that_is_dropped_in_a_handover_is_sent_again() {
        let login = |sent, _| if sent == 0 { NEVER } else { 0 };
        let run = run(login, |sent, _| (0, Some(if sent < 60 { 2 } else { 3 })), |_| None).await;
        assert_eq!(run.answered, Some(500));
    }

    #[tokio::test(start_paused = true)]
    async fn busy_member_gets_one_login_however_slow_its_probes_are() {
        for delay in [0, 300, 900, 1200, 1600, 4000, NEVER] {
            let run = run(|_, _| 9000, |_, _| (delay, Some(2)), |_| Some('b')).await;
            assert_eq!((run.answered, run.logins), (Some(0), vec![(0, 'a')]), "{delay}");
            assert!(run.probes.len() <= 18, "{delay}: {:?}", run.probes);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn member_that_answers_all_probes_after_a_pause_gets_one_login() {
        // The first probe is answered last.
        let probe =
            |sent: u64, _| (if sent == 0 { 4400 } else { 4000u64.saturating_sub(sent) }, Some(2));
        assert_eq!(run(|_, _| 6000, probe, |_| None).await.logins, [(0, 'a')]);
    }

    #[tokio::test(start_paused = true)]
    async fn each_election_causes_one_copy() {
        let probe = |sent, _| match sent {
            // A failed probe is no first term.
            ..=500 => (0, None),
            // Behind a balancer, a member can still have the old term.
            501..2000 | 3000 => (0, Some(2)),
            2000..5000 => (0, Some(3)),
            _ => (0, Some(5)),
        };
        let run = run(|_, _| NEVER, probe, |_| Some('b')).await;
        assert_eq!(run.logins, [(0, 'a'), (2000, 'a'), (5000, 'a')]);
    }

    #[tokio::test(start_paused = true)]
    async fn earlier_copy_keeps_running() {
        let login = |sent, _| if sent == 0 { 3000 } else { NEVER };
        let run = run(login, |sent, _| (0, Some(u64::from(sent >= 1000))), |_| None).await;
        assert_eq!((run.answered, run.logins), (Some(0), vec![(0, 'a'), (1000, 'a')]));
    }

    #[tokio::test(start_paused = true)]
    async fn probes_at_a_frozen_member_are_repeated_until_one_is_answered() {
        let delay = |sent| if sent < 3000 { NEVER } else { 0 };
        let run = run(|sent, _| delay(sent), |sent, _| (delay(sent), Some(2)), |_| None).await;
        assert_eq!(run.probes[..4], [(0, 'a'), (1000, 'a'), (2000, 'a'), (3000, 'a')]);
        assert_eq!(run.answered, Some(3500));
    }

    #[tokio::test(start_paused = true)]
    async fn copy_goes_to_the_waiting_session_that_has_answered() {
        // `a` is silent, `b` goes silent at its login, and `c` is broken.
        let probe = |sent, session| match (session, sent) {
            ('b', ..1500) | ('d', _) => (0, Some(2)),
            ('c', _) => (0, None),
            _ => (NEVER, None),
        };
        let waiting = |now| match now {
            ..2000 => Some('b'),
            2000..3000 => Some('c'),
            _ => Some('d'),
        };
        let run = run(|_, session| if session == 'd' { 0 } else { NEVER }, probe, waiting).await;
        assert_eq!(run.probes[..5], [(0, 'a'), (1000, 'b'), (1500, 'b'), (2500, 'c'), (3500, 'd')]);
        assert_eq!(run.logins, [(0, 'a'), (1500, 'b'), (4000, 'd')]);
    }
}
