//! The progress bar of searches, and of quick work.

use std::time::{Duration, Instant};

use crate::support::{Servers, SlowProxy, Terminal, put, tool, wait_for, words, write_keys};

static SERVERS: Servers = Servers::new();

#[test]
#[ignore = "full: many cases"]
fn slow_search_shows_its_progress_on_a_terminal() {
    let server = SERVERS.newest();
    let keys = (0..120).map(|number| format!("search/{number:03}").into_bytes());
    write_keys(server, keys, b"hay");
    put(server, "search/119", "needle");
    let proxy = SlowProxy::delaying(&server.endpoints[0], &["search/"], Duration::from_millis(600));
    for (line, found) in [
        ("get search/ --prefix", "needle"),
        ("count search/ --prefix", "1"),
        ("ls search/", "search/119"),
        ("ls search/ -r", "search/119"),
    ] {
        let line = format!("{line} --grep needle --endpoints {}", proxy.endpoint());
        let search = tool(server, words(&line));
        let (shown, code) = Terminal::start(search).end();
        assert!(shown.contains("searching") && shown.contains("/120"), "{line}: {shown}");
        assert!(code == 0 && shown.trim_end().ends_with(found), "{line}: {shown}");
    }
}

#[test]
fn quick_work_shows_no_progress() {
    let server = SERVERS.newest();
    put(server, "quick/a", "1");
    // On a busy machine, the same work can be slow.
    wait_for("a quick run", || {
        let start = Instant::now();
        let du = tool(server, words("du quick/"));
        let (shown, code) = Terminal::start(du).end();
        let is_quick = start.elapsed() < etcdtool_client::base::BAR_DELAY;
        assert!(code == 0 && !(is_quick && shown.contains("reading")), "{shown}");
        !shown.contains("reading")
    });
}
