use std::time::Duration;

use etcdtool_cluster::health::Finding;
use ratatui::Terminal;
use ratatui::backend::TestBackend;
use ratatui::buffer::Buffer;

use super::*;
use crate::commands::maintenance::top::collect::Options;
use crate::commands::maintenance::top::output::PrefixWrites;
use crate::output::Id;

fn load() -> TopOutput {
    let member = |name: &str, role, fsync| MemberLoad {
        id: Id(0x8e9e05c52164694d),
        name: name.to_owned(),
        role,
        version: Some("3.6.12".to_owned()),
        db_size: Some(1_800_000_000),
        quota_used_percent: Some(83.8),
        raft_lag: Some(0),
        wal_fsync_p99_seconds: Some(fsync),
        backend_commit_p99_seconds: Some(0.0124),
        requests_per_second: Some(12_345.0),
        failed_requests_per_second: Some(0.0),
        watchers: Some(1024),
        ..MemberLoad::default()
    };
    let down = MemberLoad { name: "m3".to_owned(), role: "down", ..MemberLoad::default() };
    TopOutput {
        time: "2027-01-31T12:00:00Z".to_owned(),
        cluster_id: Some(Id(0xcdf818194e3a8c32)),
        voters: 3,
        healthy_voters: 2,
        unchecked_voters: 0,
        leader: Some("m1".to_owned()),
        has_quorum: true,
        fault_tolerance: 0,
        elections: 0,
        restarted_voters: 0,
        alarms: Vec::new(),
        findings: vec![
            Finding::new(Level::Warn, Check::Quorum, "3 of 3 voters respond, 1 more may fail"),
            Finding::new(Level::Warn, Check::Members, "m3 does not respond: connection refused"),
        ],
        members: vec![member("m2", "follower", 1.2), member("m1", "leader", 0.004), down],
        writes: Some(Writes {
            writes_per_second: 300.0,
            bytes_per_second: 1e6,
            prefixes: vec![PrefixWrites {
                prefix: b"/registry/\x1b[2J/".to_vec(),
                writes_per_second: 200.0,
                bytes_per_second: 5e5,
            }],
            ..Writes::default()
        }),
    }
}

fn state() -> State {
    State::new(Options { interval: Duration::from_secs(2), counts_writes: true, levels: 2 })
}

fn drawn(width: u16, height: u16, state: &State, has_colors: bool) -> (Vec<String>, Buffer) {
    let mut terminal = Terminal::new(TestBackend::new(width, height)).unwrap();
    let styles = Styles { has_colors };
    terminal
        .draw(|frame| {
            draw(
                frame,
                "context prod",
                &ConnectionFlags::default(),
                &load(),
                &ChartPoints::default(),
                state,
                styles,
            )
        })
        .unwrap();
    let buffer = terminal.backend().buffer().clone();
    let rows = buffer.content().chunks(width.into());
    let text = rows.map(|row| {
        let symbols: String = row.iter().map(ratatui::buffer::Cell::symbol).collect();
        symbols.trim_end().to_owned()
    });
    (text.collect(), buffer)
}

#[test]
fn everything_fits_into_80_columns() {
    let (lines, _) = drawn(80, 24, &state(), true);
    let expected = [
        "cluster cdf818194e3a8c32  context prod",
        "2 of 3 voters healthy, 0 more may fail  leader m1  every 2s  12:00:00Z",
        "",
        "NAME ROLE     VERSION    DB QUOTA LAG FSYNC COMMIT PEERS READ REQ/S ERR/S WATCH",
        "m1   leader   3.6.12  1.8GB   84%   0 4.0ms   12ms     -    -   12k     0  1024",
        "m2   follower 3.6.12  1.8GB   84%   0  1.2s   12ms     -    -   12k     0  1024",
        "m3   down     -           -     -   -     -      -     -    -     -     -     -",
        "",
        "m3 does not respond: connection refused",
        "",
        "KEYS/S BYTES/S PREFIX",
        "   300   1.0MB all keys",
        r"   200   500kB /registry/\x1b[2J/",
    ];
    assert_eq!(lines[..expected.len()], expected, "{}", lines.join("\n"));
    assert_eq!(lines[23], KEYS);
}

#[test]
fn narrow_terminal_hides_columns_but_not_the_causes() {
    let (lines, _) = drawn(50, 14, &state(), true);
    assert_eq!(lines[3], "NAME ROLE     QUOTA LAG FSYNC COMMIT REQ/S ERR/S");
    // No size may panic.
    for (width, height) in [(1, 1), (10, 3), (80, 5), (200, 60)] {
        drawn(width, height, &state(), true);
    }
}

#[test]
fn findings_are_wrapped() {
    let (lines, _) = drawn(30, 24, &state(), true);
    assert_eq!(lines[8..10], ["m3 does not respond:", "  connection refused"]);
}

#[test]
fn values_beyond_thresholds_are_marked_also_without_colors() {
    let (lines, colored) = drawn(80, 24, &state(), true);
    let column = lines[5].find("1.2s").unwrap() as u16;
    let slow = (column, 5);
    assert_eq!(colored[slow].bg, Color::Red);
    assert_eq!(colored[(column, 4)].bg, Color::Reset);
    let (_, plain) = drawn(80, 24, &state(), false);
    assert_eq!(plain[slow].bg, Color::Reset);
    assert!(plain[slow].modifier.contains(Modifier::REVERSED));
    assert!(plain.content().iter().all(|cell| cell.fg == Color::Reset));
}

#[test]
fn help_explains_every_column_on_one_screen() {
    let mut state = state();
    state.shows_help = true;
    let (lines, _) = drawn(80, 24, &state, true);
    for column in &COLUMNS {
        assert!(lines.iter().any(|line| line.contains(column.heading)));
    }
    assert!(lines.iter().any(|line| line.contains("quit")));
}

#[test]
fn refused_reads_are_no_lost_quorum() {
    for (level, start) in [
        (Level::Unknown, "quorum unknown  leader unknown"),
        (Level::Critical, "no quorum  leader none"),
    ] {
        let load = TopOutput {
            has_quorum: false,
            findings: vec![Finding::new(level, Check::Quorum, "")],
            leader: None,
            ..load()
        };
        let line = summary(&load, &state(), Styles { has_colors: false }).to_string();
        assert!(line.starts_with(start), "{line}");
    }
}
