//! Tests without a server.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use etcd_client::proto::PbResponseHeader;

use super::*;
use crate::kv::{KeyRange, KeyValue};
use crate::watch::Event;
use crate::{ConnectionSettings, Deadline, Tls, TlsSettings};

/// A watcher with an unconfirmed watch from each of these revisions.
fn watcher(policy: RetryPolicy, revisions: &[i64]) -> Watcher {
    let settings = Arc::new(ConnectionSettings {
        endpoints: Vec::new(),
        has_default_endpoints: false,
        discovery: None,
        proxy: None,
        tunnel: None,
        dial_timeout: Duration::from_secs(2),
        has_default_dial_timeout: true,
        command_timeout: Duration::from_millis(50),
        has_explicit_timeout: false,
        wait_for_server: Duration::ZERO,
        retries: None,
        keepalive_time: Duration::from_secs(2),
        keepalive_timeout: Duration::from_secs(6),
        max_request_bytes: None,
        max_recv_bytes: usize::MAX,
        tls: Tls::new(TlsSettings::default()),
        identity: None,
        token_cache: None,
        endpoint_map: Default::default(),
        protected: None,
        unmatched_confirmation: None,
        is_native: true,
        is_destination: false,
        own_flags: None,
        redials: false,
        round_trip: Arc::default(),
        metrics_history: Arc::default(),
    });
    let reporter = Reporter::new(Box::new(io::sink()), "etcdtool", false, 0);
    let connection = Connection::new(Vec::new(), settings, Deadline::never(), reporter.clone());
    let mut watcher = Watcher::new(connection, reporter, policy);
    for &revision in revisions {
        watcher.add(WatchRequest {
            range: KeyRange::single("k"),
            revision,
            prev_kv: false,
            progress_notify: false,
            only: None,
        });
    }
    watcher
}

fn response(watch_id: i64, revision: i64) -> WatchResponse {
    WatchResponse {
        header: Some(PbResponseHeader { revision, ..PbResponseHeader::default() }),
        watch_id,
        ..WatchResponse::default()
    }
}

fn created(watch_id: i64, revision: i64) -> WatchResponse {
    WatchResponse { created: true, ..response(watch_id, revision) }
}

fn events(watch_id: i64, revisions: &[i64], fragment: bool) -> WatchResponse {
    let event = |&mod_revision| Event {
        kv: Some(KeyValue { mod_revision, ..KeyValue::default() }),
        ..Event::default()
    };
    WatchResponse {
        events: revisions.iter().map(event).collect(),
        fragment,
        ..response(watch_id, 100)
    }
}

fn confirm(watcher: &mut Watcher, number: WatchNumber, response: WatchResponse) {
    watcher.requested = Some(number);
    watcher.handle(response).unwrap();
}

fn next(watcher: &Watcher, number: WatchNumber) -> i64 {
    watcher.watches[number].as_ref().unwrap().resume_revision()
}

#[test]
fn events_and_progress_move_a_watch_on() {
    let mut watcher = watcher(RetryPolicy::BRIEFLY, &[0, 5]);
    confirm(&mut watcher, 0, created(7, 40));
    confirm(&mut watcher, 1, created(8, 40));
    assert_eq!((next(&watcher, 0), next(&watcher, 1)), (40, 5));
    watcher.handle(events(8, &[5, 5, 6], false)).unwrap();
    assert_eq!((next(&watcher, 0), next(&watcher, 1)), (40, 7));
    // A progress notification.
    watcher.handle(response(8, 40)).unwrap();
    assert_eq!(next(&watcher, 1), 41);
    // A notification for all watches may overtake events.
    watcher.handle(response(NO_ID, 50)).unwrap();
    assert_eq!((next(&watcher, 0), next(&watcher, 1)), (40, 41));
    let told: Vec<_> = watcher.ready.iter().map(|message| message.watch).collect();
    assert_eq!(told, [1, 1, 0, 1]);
}

#[test]
fn fragments_are_joined_to_whole_revisions() {
    let mut watcher = watcher(RetryPolicy::BRIEFLY, &[5, 5]);
    confirm(&mut watcher, 0, created(0, 40));
    confirm(&mut watcher, 1, created(1, 40));
    watcher.handle(events(0, &[5, 6], true)).unwrap();
    watcher.handle(events(1, &[9], false)).unwrap();
    watcher.handle(events(0, &[6], true)).unwrap();
    watcher.handle(events(0, &[6, 7], true)).unwrap();
    assert_eq!(next(&watcher, 0), 7);
    watcher.handle(events(0, &[7], false)).unwrap();
    let told = watcher.ready.iter().map(|message| {
        let events = &message.response.events;
        let revisions: Vec<_> = events.iter().map(message::revision).collect();
        assert!(!message.response.fragment);
        (message.watch, revisions, message.next_after)
    });
    assert_eq!(
        told.collect::<Vec<_>>(),
        [(0, vec![5], 6), (1, vec![9], 10), (0, vec![6, 6, 6], 7), (0, vec![7, 7], 8),]
    );
}

#[tokio::test]
async fn an_incomplete_message_is_dropped_with_its_stream() {
    let mut watcher = watcher(RetryPolicy::BRIEFLY, &[5]);
    confirm(&mut watcher, 0, created(3, 40));
    watcher.handle(events(3, &[5, 5], true)).unwrap();
    watcher.reconnect(reconnect::ended()).await.unwrap();
    assert_eq!(watcher.unconfirmed().unwrap().1.revision, 5);
    confirm(&mut watcher, 0, created(4, 40));
    watcher.handle(events(4, &[5], false)).unwrap();
    assert_eq!(watcher.ready[0].response.events.len(), 1);
}

#[tokio::test]
async fn a_divided_revision_continues_after_its_returned_events() {
    let mut watcher = watcher(RetryPolicy::BRIEFLY, &[5]);
    watcher.divide_revisions();
    confirm(&mut watcher, 0, created(0, 40));
    watcher.handle(events(0, &[5, 6], true)).unwrap();
    watcher.handle(events(0, &[6, 6], true)).unwrap();
    watcher.reconnect(reconnect::ended()).await.unwrap();
    confirm(&mut watcher, 0, created(0, 40));
    watcher.handle(events(0, &[5, 6, 6], true)).unwrap();
    watcher.handle(events(0, &[6, 6, 7], false)).unwrap();
    let events = watcher.ready.iter().flat_map(|it| &it.response.events);
    let revisions: Vec<_> = events.map(message::revision).collect();
    assert_eq!(revisions, [5, 6, 6, 6, 6, 7]);
    assert_eq!(next(&watcher, 0), 8);
}

#[tokio::test]
async fn a_resumed_watch_starts_at_the_last_seen_revision() {
    let asked = |watcher: &mut Watcher| watcher.unconfirmed().unwrap().1.revision;
    for (policy, earlier) in [(RetryPolicy::BRIEFLY, 1), (RetryPolicy::Etcdctl, 0)] {
        let mut watcher = watcher(policy, &[5]);
        assert_eq!(asked(&mut watcher), 5);
        confirm(&mut watcher, 0, created(0, 40));
        watcher.reconnect(reconnect::ended()).await.unwrap();
        // It has not seen the revision before.
        assert_eq!(asked(&mut watcher), 5);
        confirm(&mut watcher, 0, created(0, 40));
        watcher.handle(events(0, &[5], false)).unwrap();
        watcher.reconnect(reconnect::ended()).await.unwrap();
        assert_eq!(asked(&mut watcher), 6 - earlier);
    }
    let mut now = watcher(RetryPolicy::BRIEFLY, &[0]);
    confirm(&mut now, 0, created(0, 40));
    now.reconnect(reconnect::ended()).await.unwrap();
    assert_eq!(asked(&mut now), 39);
    // Events before its start are removed.
    confirm(&mut now, 0, created(0, 40));
    now.handle(events(0, &[39, 40], false)).unwrap();
    assert_eq!(now.ready[0].response.events.len(), 1);
}

#[tokio::test]
async fn a_watch_at_the_compacted_revision_does_not_end_at_once() {
    let refused =
        |compact_revision| WatchResponse { canceled: true, compact_revision, ..response(0, 0) };
    for (oldest, ends) in [(5, false), (6, true)] {
        let mut watcher = watcher(RetryPolicy::BRIEFLY, &[5]);
        watcher.require_all_events();
        assert_eq!(watcher.unconfirmed().unwrap().1.revision, 4);
        confirm(&mut watcher, 0, created(0, 40));
        watcher.handle(refused(oldest)).unwrap();
        assert_eq!(!watcher.ready.is_empty(), ends);
        assert!(!watcher.is_idle());
        if ends {
            assert_eq!(watcher.next().await.unwrap().response, refused(oldest));
            continue;
        }
        // The member is gone; another one may have more history.
        watcher.resolve_compaction().await.unwrap();
        assert!(watcher.at_compaction.is_none() && watcher.ready.is_empty());
        assert_eq!(watcher.unconfirmed().unwrap().1.revision, 4);
    }
}

#[test]
fn older_events_are_removed() {
    let mut watcher = watcher(RetryPolicy::BRIEFLY, &[5, 0]);
    confirm(&mut watcher, 0, created(0, 3));
    // A lagging member sends older events.
    watcher.handle(events(0, &[3, 4], false)).unwrap();
    assert!(watcher.ready.is_empty());
    watcher.handle(events(0, &[4, 5, 6], false)).unwrap();
    let seen = &watcher.ready[0];
    assert_eq!((seen.response.events.len(), seen.next_revision), (2, 5));
    assert_eq!((seen.next_after, next(&watcher, 0)), (7, 7));
    // Its progress notifications do not move the watch back.
    watcher.handle(response(0, 4)).unwrap();
    assert_eq!(next(&watcher, 0), 7);
    // A watch of new events began before the revision in the confirmation.
    confirm(&mut watcher, 1, created(1, 40));
    watcher.handle(events(1, &[39], false)).unwrap();
    assert_eq!((watcher.ready[2].next_revision, next(&watcher, 1)), (40, 40));
    watcher.handle(events(1, &[40], false)).unwrap();
    assert_eq!(next(&watcher, 1), 41);
}

#[test]
fn another_cluster_is_an_error_except_in_the_drop_in() {
    let of = |cluster_id, response: WatchResponse| WatchResponse {
        header: Some(PbResponseHeader { cluster_id, ..response.header.unwrap() }),
        ..response
    };
    for (policy, goes_on) in [(RetryPolicy::BRIEFLY, false), (RetryPolicy::Etcdctl, true)] {
        let mut watcher = watcher(policy, &[5]);
        watcher.requested = Some(0);
        watcher.handle(of(1, created(0, 40))).unwrap();
        watcher.requested = Some(0);
        let taken = watcher.handle(of(2, created(0, 40)));
        assert_eq!(taken.is_ok(), goes_on);
    }
}

#[test]
fn requested_progress_moves_only_the_watches_that_it_covers() {
    let mut watcher = watcher(RetryPolicy::BRIEFLY, &[0, 5, 7]);
    watcher.follow_progress();
    let positions = |watcher: &Watcher| [0, 1, 2].map(|number| next(watcher, number));
    confirm(&mut watcher, 0, created(0, 40));
    // The version of the member is not known, or it is another member.
    for member in [None, Some(9)] {
        watcher.polling.as_mut().unwrap().ordered_member = member;
        watcher.handle(response(NO_ID, 50)).unwrap();
        assert_eq!(positions(&watcher), [40, 5, 7]);
    }
    watcher.polling.as_mut().unwrap().ordered_member = Some(0);
    // This confirmation has overtaken the response.
    confirm(&mut watcher, 1, created(1, 50));
    watcher.handle(response(NO_ID, 50)).unwrap();
    assert_eq!(positions(&watcher), [51, 5, 7]);
    watcher.handle(response(NO_ID, 60)).unwrap();
    assert_eq!(positions(&watcher), [61, 61, 7]);
    // The member's own notification.
    watcher.handle(response(0, 70)).unwrap();
    assert_eq!(positions(&watcher), [71, 61, 7]);
    assert!(watcher.ready.is_empty());
}
