//! Both sides of the limits for syncs, writes, revisions and changes of the leader.

use super::cluster::Cluster;
use crate::health::{Check, Finding, Level, Verdict, verdict};

const FAST: &[u32] = &[2, 2, 2];

/// Three members, of which the first leads, with their syncs in milliseconds.
fn with_syncs(syncs: [&[u32]; 3]) -> Cluster {
    let mut cluster = Cluster::sound(3);
    for (machine, syncs) in cluster.0.iter_mut().zip(syncs) {
        machine.syncs = syncs.iter().map(|time| f64::from(*time) / 1e3).collect();
    }
    cluster
}

fn worst(cluster: &Cluster, check: Check) -> Finding {
    cluster.findings_of(check).remove(0)
}

#[test]
fn few_syncs_of_the_leader_are_slow_if_at_least_two_and_more_than_half_are() {
    for (syncs, expected) in [
        (&[50, 50][..], Level::Warn),
        (&[21, 21], Level::Warn),
        (&[2, 50, 50], Level::Warn),
        (&[2, 50, 50, 50], Level::Warn),
        (&[19, 19], Level::Ok),
        (&[400], Level::Ok),
        (&[2, 400], Level::Ok),
        (&[15, 15, 400], Level::Ok),
        (&[2, 2, 400, 400], Level::Ok),
    ] {
        let finding = worst(&with_syncs([syncs, FAST, FAST]), Check::Disk);
        assert_eq!(finding.level, expected, "{syncs:?}");
    }
}

#[test]
fn leader_is_a_warning_only_if_it_takes_four_times_as_long_as_the_others() {
    for (others, expected) in [(14, Level::Warn), (16, Level::Note)] {
        let cluster = with_syncs([&[60, 60], FAST, &[others, others]]);
        assert_eq!(worst(&cluster, Check::Disk).level, expected, "{others}");
    }
    let very_slow = worst(&with_syncs([&[450, 450], FAST, FAST]), Check::Disk);
    assert!(very_slow.message.starts_with("m1 is the leader, but takes 450ms"), "{very_slow:?}");
}

#[test]
fn follower_is_a_warning_if_most_syncs_take_a_quarter_of_a_second() {
    let mostly_slow = [[300; 6].as_slice(), &[2; 5]].concat();
    let half_slow = [[300; 5], [2; 5]].concat();
    for (syncs, is_warning) in [
        (&[300, 300][..], true),
        (&mostly_slow, true),
        (&half_slow, false),
        (&[240, 240], false),
        (&[300], false),
    ] {
        let follower = with_syncs([FAST, FAST, syncs]);
        let mut learner = follower.clone();
        learner.0[2].is_learner = true;
        for cluster in [follower, learner] {
            assert_eq!(
                worst(&cluster, Check::Disk).level == Level::Warn,
                is_warning,
                "{cluster:?}"
            );
        }
    }
}

#[test]
fn leader_is_a_warning_if_most_syncs_take_over_64_ms_whatever_the_others_need() {
    for (syncs, is_warning) in
        [(&[65, 65][..], true), (&[2, 100, 100], true), (&[63, 63], false), (&[100], false)]
    {
        let mut single = with_syncs([syncs; 3]);
        single.0.truncate(1);
        for cluster in [with_syncs([syncs; 3]), single] {
            assert_eq!(worst(&cluster, Check::Disk).level == Level::Warn, is_warning, "{syncs:?}");
        }
    }
}

#[test]
fn note_from_few_syncs_stays_out_of_stdout() {
    for (count, is_aside) in [(4, true), (5, false)] {
        let syncs = vec![30; count];
        let note = worst(&with_syncs([&syncs; 3].map(Vec::as_slice)), Check::Disk);
        assert_eq!((note.level, note.is_aside), (Level::Note, is_aside));
    }
}

#[test]
fn slow_reads_are_blamed_on_the_network_unless_the_disks_explain_half_or_the_cpu_is_slow() {
    for (syncs, delay, is_blamed) in [
        (&[2; 5][..], 0.001, true),
        (&[30; 5], 0.001, true),
        (&[33; 5], 0.001, true),
        (&[34; 4], 0.001, true),
        (&[34; 5], 0.001, false),
        (&[2; 5], 0.02, false),
    ] {
        let mut cluster = with_syncs([syncs; 3]);
        cluster.0[0].round_trip = 0.2;
        cluster.0[0].delay = delay;
        assert_eq!(!cluster.findings_of(Check::Network).is_empty(), is_blamed, "{syncs:?}");
    }
}

#[test]
fn leader_may_change_three_times_or_once_for_each_voter() {
    for (voters, learners, tolerated) in [(1, 0, 3), (3, 0, 3), (3, 1, 3), (5, 0, 5), (7, 0, 7)] {
        let mut cluster = Cluster::sound(voters + learners);
        for machine in &mut cluster.0[voters..] {
            machine.is_learner = true;
        }
        for machine in &mut cluster.0[1..] {
            machine.uptime = 10.0;
        }

        for (changes, expected) in [(tolerated, Level::Ok), (tolerated + 1, Level::Warn)] {
            cluster.0[0].leader_changes = changes;
            assert_eq!(worst(&cluster, Check::Leader).level, expected, "{voters} voters");
        }
    }
}

#[test]
fn changes_of_the_leader_count_for_15_minutes_after_a_start() {
    for (uptime, expected) in [(899.0, Level::Warn), (900.0, Level::Ok)] {
        let mut cluster = Cluster::sound(3);
        cluster.0[0].leader_changes = 4;
        cluster.0[0].uptime = uptime;
        assert_eq!(worst(&cluster, Check::Leader).level, expected);
    }
}

#[test]
fn hung_disks_are_critical_unless_the_second_voter_confirms_a_write() {
    for (voters, hung, expected) in [
        (1, &[][..], Verdict::Healthy),
        (1, &[0], Verdict::Unhealthy),
        (3, &[2], Verdict::Healthy),
        (3, &[0], Verdict::Degraded),
        (3, &[1, 2], Verdict::Unhealthy),
    ] {
        let mut cluster = Cluster::sound(voters);
        for index in hung {
            cluster.0[*index].has_hung_disk = true;
        }
        assert_eq!(verdict(&cluster.findings()), expected, "{hung:?} of {voters}");
    }
}

#[test]
fn revisions_may_differ_by_a_million_more_than_the_applied_indexes() {
    for (entries, revisions, is_critical) in [
        (0, 1_000_000, false),
        (0, 1_000_001, true),
        (5_000_000, 5_000_000, false),
        (5_000_000, 0, false),
        (5_000_000, 6_000_001, true),
    ] {
        for index in 0..3 {
            let mut cluster = Cluster::sound(3);
            cluster.0[index].applied_index += entries;
            cluster.0[index].revision += revisions;
            let found = cluster.findings_of(Check::Data);
            assert_eq!(
                found.iter().any(|it| it.level == Level::Critical),
                is_critical,
                "{cluster:?}"
            );
        }
    }
}
