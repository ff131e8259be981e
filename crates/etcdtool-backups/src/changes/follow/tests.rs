//! Each rule of a follower, with the files that it gives.

use etcdtool_client::kv::KeyValue;
use jiff::Timestamp;

use super::*;
use crate::catalog::BackupName;
use crate::changes::Content;

/// A follower with an interval of 10 seconds. Times are seconds.
struct Follower {
    state: FollowState,
    uptime: Duration,
    files: Vec<(ChangeFile, Content)>,
}

fn position(second: i64, revision: i64) -> TimedPosition {
    let position = Position {
        cluster: 1,
        revision,
        term: Some(2),
        min_surplus: Some(3),
        max_surplus: Some(3),
    };
    let time = second * 1000;
    TimedPosition { time, position }
}

fn revision(number: i64, value: &[u8], lease: i64) -> WatchedRevision {
    let pair =
        KeyValue { mod_revision: number, value: value.to_vec().into(), ..KeyValue::default() };
    let mut revision = WatchedRevision { number, ..WatchedRevision::default() };
    revision.events.add(&etcdtool_client::watch::Event {
        kv: Some(pair),
        ..etcdtool_client::watch::Event::default()
    });
    revision.leases.extend((lease != 0).then_some(lease));
    revision
}

impl Follower {
    /// It has begun at second 100 and revision 2, and has saved a snapshot.
    fn started() -> Self {
        let state = FollowState::new(FollowOptions {
            snapshot_interval: Duration::from_hours(1),
            check_interval: Duration::from_mins(5),
            encoding: Encoding::default(),
        });
        let mut follower = Self { state, uptime: Duration::ZERO, files: Vec::new() };
        follower.handle(100, Event::Listed(None, Vec::new()));
        follower.handle(100, Event::Started(position(100, 2), Start::Unrelated));
        follower.receive(100, 2);
        assert_eq!(follower.ask(100, 2), "snapshot 2; 100000 2..2");
        assert_eq!(follower.save(101, 2, 2), "101000 2..2 named");
        follower
    }

    /// The actions as text: a file is its `until` and its revisions.
    fn handle(&mut self, second: i64, event: Event) -> String {
        let now = Now { time: second * 1000, uptime: self.uptime };
        let actions = self.state.handle(event, now).unwrap().into_iter();
        let actions = actions.map(|action| match action {
            Action::Store(file, bytes) => {
                self.files.push((file, Content::parse(&file, bytes.into()).unwrap().unwrap()));
                let named = file.snapshot.map_or("", |_| " named");
                format!("{} {}..{}{named}", file.until, file.after, file.last)
            }
            Action::SaveSnapshot { period } => format!("snapshot {period}"),
            Action::CheckChain { period, .. } => format!("check {period}"),
            Action::LookUpLeases => "leases".to_owned(),
            Action::Warn(message) => message,
        });
        Vec::from_iter(actions).join("; ")
    }

    fn receive(&mut self, second: i64, number: i64) -> String {
        self.handle(second, Event::Received(revision(number, b"v", 0)))
    }

    fn ask(&mut self, second: i64, revision: i64) -> String {
        self.handle(second, Event::Asked(position(second, revision), None))
    }

    fn save(&mut self, second: i64, period: u64, revision: i64) -> String {
        let name = BackupName { time: Timestamp::from_second(second).unwrap(), cluster: 1 };
        self.handle(second, Event::Saved(SavedSnapshot { period, name, revision }));
        self.ask(second, self.state.revision())
    }
}

#[test]
fn time_is_confirmed_only_when_the_watch_has_reached_the_position() {
    let mut follower = Follower::started();
    assert_eq!(follower.ask(102, 4), "");
    assert_eq!(follower.receive(112, 3), "");
    assert_eq!(follower.handle(113, Event::Stalled), "101001 2..3");
    assert_eq!(follower.receive(114, 4), "102000 3..4");
}

#[test]
fn quiet_cluster_gets_a_file_in_each_interval() {
    assert_eq!(Follower::started().ask(111, 2), "111000 2..2");
}

#[test]
fn broken_chain_leads_to_one_snapshot() {
    let mut follower = Follower::started();
    follower.uptime = Duration::from_mins(5);
    assert_eq!(follower.ask(400, 2), "check 2; 400000 2..2");
    let warning = follower.handle(401, Event::Broken { period: 2 });
    assert!(warning.contains("a new snapshot"), "{warning}");
    assert_eq!(follower.ask(410, 2), "snapshot 3; 410000 2..2");
    follower.save(411, 3, 2);
    assert_eq!(follower.handle(412, Event::Broken { period: 2 }), "");
    assert_eq!(follower.ask(420, 2), "420000 2..2");
}

#[test]
fn new_and_ended_leases_are_saved_with_the_next_revision() {
    let mut follower = Follower::started();
    let mut saved = |lists: &[&[i64]], number| {
        for list in lists {
            follower.handle(102, Event::ListedLeases(list.iter().copied().collect()));
            let ttls = follower.state.unknown_leases().map(|lease| (lease, 30));
            follower.handle(102, Event::LookedUp(ttls.collect()));
            follower.ask(102, number - 1);
        }
        follower.receive(102, number);
        follower.ask(102, number);
        Vec::from_iter(follower.files.pop().unwrap().1.listed)
    };
    assert_eq!(saved(&[&[1, 2], &[2, 3]], 3), [(2, 30), (3, 30)]);
    assert_eq!(saved(&[&[3], &[3, 4]], 4), [(2, 0), (4, 30)]);
}

#[test]
fn skipped_revision_is_an_error() {
    let now = Now { time: 102_000, uptime: Duration::ZERO };
    let event = Event::Received(revision(4, b"v", 0));
    let error = Follower::started().state.handle(event, now).unwrap_err();
    assert!(error.message().contains("revision 4 after 2"), "{error}");
}

#[test]
fn large_batch_is_stored_before_its_time_with_its_leases() {
    let mut follower = Follower::started();
    let large = revision(3, &vec![0; MAX_BATCH], 7);
    assert_eq!(follower.handle(102, Event::Received(large)), "leases");
    assert_eq!(follower.handle(102, Event::LookedUp(vec![(7, 30)])), "101001 2..3");
    assert_eq!(follower.files[2].1.ttls, [(7, 30)].into());
}

#[test]
fn snapshot_is_due_by_the_uptime_and_after_a_change_of_users() {
    let mut follower = Follower::started();
    assert_eq!(follower.ask(9000, 2), "9000000 2..2");
    follower.uptime = Duration::from_hours(1);
    assert_eq!(follower.ask(9001, 2), "snapshot 2; 9001000 2..2");
    let with_users = |second| Event::Asked(position(second, 2), Some(5));
    assert_eq!(follower.handle(9002, with_users(9002)), "9002000 2..2", "one is still running");
    follower.save(9003, 2, 2);
    assert_eq!(follower.handle(9004, with_users(9004)), "snapshot 2; 9004000 2..2");
    follower.save(9005, 2, 2);
    let auth_marker = follower.files.iter().rev().map(|(file, _)| file.auth_marker);
    assert_eq!(Vec::from_iter(auth_marker.take(6)), [5, 5, 0, 5, 5, 0]);
}

#[test]
fn only_the_same_events_continue_the_last_file() {
    let state = Follower::started().state;
    assert_eq!(state.resume_revision(&position(200, 9).position), Ok(2));
    assert!(state.is_continued_by(&revision(2, b"v", 0)));
    assert!(!state.is_continued_by(&revision(2, b"w", 0)));
    let restored = Position { max_surplus: Some(-5), ..position(200, 9).position };
    assert_eq!(state.resume_revision(&restored), Err(Start::Unrelated));
    assert!(!state.is_followed_by(&restored));
}

#[test]
fn gap_is_reported_and_needs_a_snapshot_from_after_it() {
    for (start, reason, has_parent) in [
        (Start::Compacted, "the changes since then were compacted", true),
        (Start::Unmarked, "cannot be verified", true),
        (Start::Unrelated, "after a restore", false),
    ] {
        let mut follower = Follower::started();
        let warning = follower.handle(200, Event::Started(position(200, 9), start));
        assert!(warning.starts_with("there is a gap after 1970-01-01T00:01:41Z (revision 2): "));
        assert!(warning.contains(reason), "{warning}");
        assert_eq!(follower.ask(200, 9), "snapshot 3; 200000 9..9");
        assert_eq!(follower.files[2].0.parent != 0, has_parent);
        assert_eq!(follower.save(201, 2, 9), "201000 9..9", "it was requested before the gap");
        assert_eq!(follower.ask(202, 9), "snapshot 3; 202000 9..9");
        assert_eq!(follower.save(203, 3, 8), "203000 9..9", "a member that is behind has sent it");
        follower.ask(204, 9);
        assert_eq!(follower.save(205, 3, 9), "205000 9..9 named");
    }
}

#[test]
fn snapshot_from_before_a_new_watch_is_named_only_up_to_the_verified_revision() {
    for (revision, named) in [(2, true), (3, false)] {
        let mut follower = Follower::started();
        follower.uptime = Duration::from_hours(1);
        assert_eq!(follower.ask(102, 2), "snapshot 2; 102000 2..2");
        follower.handle(103, Event::Started(position(103, 2), Start::Continued));
        follower.receive(104, 3);
        assert_eq!(follower.save(105, 2, revision).ends_with("named"), named);
    }
}

#[test]
fn late_revisions_have_a_file_of_their_own() {
    let mut follower = Follower::started();
    follower.handle(105, Event::Started(position(105, 3), Start::Continued));
    follower.ask(105, 3);
    assert_eq!(follower.receive(109, 3), "101002 2..3; 105000 3..3");
    let late = follower.files[2].1.revisions().next().unwrap();
    assert_eq!((late.late_since, late.time), (101_000, 105_000));
}

#[test]
fn revision_is_late_unless_a_probe_shows_that_it_is_new() {
    for (probed, late_since) in
        [(None, 101_000), (Some((3, 108)), 101_000), (Some((2, 105)), 105_000), (Some((2, 108)), 0)]
    {
        let mut follower = Follower::started();
        if let Some((revision, second)) = probed {
            let sent = Now { time: second * 1000, uptime: Duration::from_secs(second as u64) };
            follower.handle(108, Event::Probed(revision, sent));
        }
        follower.uptime = Duration::from_secs(109);
        follower.receive(109, 3);
        follower.ask(110, 3);
        let received = follower.files[2].1.revisions().next().unwrap();
        assert_eq!(received.late_since, late_since, "{probed:?}");
    }
}

#[test]
fn revision_is_late_if_the_machine_was_suspended_after_the_probe() {
    let mut follower = Follower::started();
    // The uptime does not advance during a suspension.
    follower.handle(108, Event::Probed(2, Now { time: 108_000, uptime: follower.uptime }));
    follower.receive(500, 3);
    follower.ask(501, 3);
    let received = follower.files[2].1.revisions().next().unwrap();
    assert_eq!((received.late_since, received.time), (108_000, 500_000));
}

#[test]
fn clock_that_is_set_back_shows_in_the_names() {
    let mut follower = Follower::started();
    follower.ask(400, 2);
    assert_eq!(follower.ask(399, 2), "400001 2..2", "a small step is no jump");
    assert_eq!(
        follower.ask(110, 2),
        "400002 2..2; 110000 2..2; the clock shows 1970-01-01T00:01:50Z, but changes have already been saved up to 1970-01-01T00:06:40Z: \
         --at is unreliable between these times; check the clock; snapshot 3; 110001 2..2"
    );
}

#[test]
fn follower_has_no_snapshot_after_a_gap_until_the_next_one_is_saved() {
    let mut follower = Follower::started();
    follower.handle(200, Event::Started(position(200, 9), Start::Compacted));
    follower.ask(200, 9);
    assert!(!follower.state.has_snapshot());

    follower.save(201, 3, 9);
    assert!(follower.state.has_snapshot());
}

#[test]
fn probe_that_is_ahead_of_the_watch_counts_once_the_watch_has_caught_up() {
    let mut follower = Follower::started();
    for (revision, second) in [(2, 102), (3, 108)] {
        follower.uptime = Duration::from_secs(second as u64);
        let sent = Now { time: second * 1000, uptime: follower.uptime };
        follower.handle(second, Event::Probed(revision, sent));
    }

    follower.receive(108, 3);
    follower.receive(108, 4);
    follower.ask(110, 4);
    let late_since = follower.files[2].1.revisions().map(|received| received.late_since);
    assert_eq!(Vec::from_iter(late_since), [102_000, 0]);
}
