//! A reader of the output that pauses, such as a pager.

use std::cell::Cell;
use std::io;
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread::sleep;
use std::time::Duration;

use etcdtool_client::Deadline;
use etcdtool_client::base::output::while_writing;
use rustix::process::Signal;

use crate::support::{
    Action, Cluster, KilledOnDrop, LARGE, LARGE_SIZE, Proxy, Running, Servers, drop_in, newest,
    put, run, scratch, signal, tool, wait_for, words, write_keys, write_large,
};

static SERVERS: Servers = Servers::new();

/// A proxy, and the number of response bytes that it has forwarded.
fn counting(server: &Cluster) -> (Proxy, Arc<AtomicUsize>) {
    let bytes = Arc::new(AtomicUsize::new(0));
    let counted = Arc::clone(&bytes);
    let proxy = Proxy::filtering(&server.endpoints[0], move |chunk, _| {
        counted.fetch_add(chunk.len(), Ordering::SeqCst);
        Action::Forward
    });
    (proxy, bytes)
}

fn compact(server: &Cluster) {
    put(server, "other", "v");
    run(server, "compaction --latest").expect(0);
}

#[test]
fn blocked_output_moves_only_the_deadlines_of_requests() {
    let minute = Duration::from_mins(1);
    let pause = Duration::from_millis(50);
    let deadlines =
        [Deadline::after(minute), Deadline::soft(minute), Deadline::in_real_time(minute)];
    let before = deadlines.map(|it| it.end().unwrap());

    while_writing(0, || sleep(pause));

    let after = deadlines.map(|it| it.end().unwrap());
    assert!(after[0] >= before[0] + pause && after[1] >= before[1] + pause);
    assert_eq!(after[2], before[2]);
}

/// The proxy keeps a request waiting for as long as the output is blocked.
#[test]
#[ignore = "slow: waits for longer than a timeout"]
fn blocked_output_does_not_time_out_a_request() {
    let server = SERVERS.newest();
    write_large(server, "paused/");
    let (proxy, resume) = Proxy::pausing(&server.endpoints[0]);
    let flags = format!("--command-timeout 3s --endpoints {}", proxy.endpoint());
    let programs = [
        tool(server, words(&format!("get paused/ --prefix --retries 0 {flags}"))),
        // Without the proxy, which could hold back the status that precedes the export's output.
        tool(server, words("export --prefix paused/ --retries 0 --command-timeout 3s")),
        drop_in(server, words("get paused/ --prefix --command-timeout 3s"))
            .env("ETCDCTL_ENDPOINTS", proxy.endpoint()),
    ];
    let readers = programs.map(|program| {
        let mut reader = Running::start(program);
        reader.byte();
        reader
    });

    sleep(Duration::from_secs(4));
    resume();

    for reader in readers {
        let (code, stdout, stderr) = reader.end();
        assert_eq!(code, 0, "{stderr}");
        assert!(stdout.len() > LARGE.len() * LARGE_SIZE);
    }
}

#[test]
#[ignore = "slow: waits for longer than a timeout"]
fn timeout_of_a_watch_runs_while_its_output_is_blocked() {
    let server = SERVERS.newest();
    let revision = put(server, "timed", &"v".repeat(500_000));
    let line = format!("watch timed --rev {revision} --timeout 5s");
    let mut watch = Running::start(tool(server, words(&line)));
    watch.byte();

    sleep(Duration::from_secs(5));
    let resumed = std::time::Instant::now();
    let (_, stdout, stderr) = watch.end();

    assert!(stdout.len() > 500_000, "{stderr}");
    assert!(resumed.elapsed() < Duration::from_secs(4), "{stderr}");
}

#[test]
fn cursor_does_not_pass_an_event_whose_write_is_blocked() {
    let server = SERVERS.newest();
    let folder = tempfile::tempdir_in(scratch()).unwrap();
    let cursor = folder.path().join("cursor");
    let watch = || tool(server, ["watch", "blocked", "--cursor", cursor.to_str().unwrap()]);
    let mut first = Running::start(watch());
    wait_for("the cursor", || cursor.exists());
    put(server, "blocked", &"v".repeat(500_000));
    first.byte();

    // Let the output stall, because only then does anything run beside the write.
    sleep(Duration::from_millis(1_500));
    first.signal(Signal::KILL);

    let mut second = Running::start(watch());
    assert_eq!([second.line(), second.line()], ["PUT", "blocked"]);
}

#[test]
fn stalled_read_finishes_before_a_compaction() {
    let server = Cluster::start(&newest(), 1, &[]);
    write_large(&server, "ahead/");
    let size = LARGE.len() * LARGE_SIZE;
    let readers = ["get ahead/ --prefix", "export --prefix ahead/"].map(|line| {
        let (proxy, received) = counting(&server);
        let line = format!("{line} --endpoints {}", proxy.endpoint());
        (Running::start(tool(&server, words(&line))), received)
    });

    for (_, received) in &readers {
        wait_for("the whole range", || received.load(Ordering::SeqCst) > size);
    }
    compact(&server);

    for (reader, _) in readers {
        let (code, stdout, stderr) = reader.end();
        assert_eq!(code, 0, "{stderr}");
        assert!(stdout.len() > size);
    }
}

#[test]
#[ignore = "slow: size"]
fn compaction_beyond_the_read_ahead_blames_the_output() {
    let server = Cluster::start(&newest(), 1, &[]);
    let keys = (0..101).map(|number| format!("far/{number:03}").into_bytes());
    write_keys(&server, keys, &vec![b'v'; 1_000_000]);
    let (proxy, received) = counting(&server);
    let line = format!("get far/ --prefix --endpoints {}", proxy.endpoint());
    let reader = Running::start(tool(&server, words(&line)));

    let last = Cell::new(0);
    wait_for("the read to stop beyond 64 MiB", || {
        let bytes = received.load(Ordering::SeqCst);
        last.replace(bytes) == bytes && bytes > 64 << 20
    });
    compact(&server);
    // The connection's window holds another 12 MiB.
    assert!(received.load(Ordering::SeqCst) < 80 << 20);

    let (code, _, stderr) = reader.end();
    assert_eq!(code, 1, "{stderr}");
    assert!(stderr.contains("the output was read too slowly"), "{stderr}");
    assert!(stderr.contains("write the output to a file"), "{stderr}");
}

/// Whether the process has no pending signal, and none of its threads can run.
fn is_idle(pid: u32) -> bool {
    let mut threads = std::fs::read_dir(format!("/proc/{pid}/task")).unwrap().flatten();
    threads.all(|thread| {
        let status = std::fs::read_to_string(thread.path().join("status")).unwrap_or_default();
        let is_pending = |line: &str| line.starts_with("ShdPnd:") && line.contains(['1', '2', '4']);
        let is_running = status.contains("State:\tR") || status.contains("State:\tD");
        !is_running && !status.lines().any(is_pending)
    })
}

#[test]
#[ignore = "slow: waits until the output has stalled"]
fn signal_during_a_stall_ends_the_command_before_its_buffered_output() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    write_large(&cluster, "stopped/");
    for line in ["snapshot save -", "export"] {
        let (proxy, forwarded) = counting(&cluster);
        let line = format!("{line} --endpoints {}", proxy.endpoint());
        let mut command = tool(&cluster, words(&line)).command();
        let mut child = KilledOnDrop(command.stdout(Stdio::piped()).spawn().unwrap());
        wait_for("the buffers to fill", || forwarded.load(Ordering::SeqCst) > 10_000_000);

        signal(child.0.id() as i32, Signal::TERM);
        // On a busy machine, the output could otherwise flow before any thread has seen the signal.
        wait_for("the signal to be handled", || is_idle(child.0.id()));
        let printed = io::copy(child.0.stdout.as_mut().unwrap(), &mut io::sink()).unwrap();
        assert!(printed < 2_000_000, "{line}: {printed}");
        assert!(!child.0.wait().unwrap().success(), "{line}");
    }
}
