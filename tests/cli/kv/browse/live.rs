//! The screen follows the cluster: other clients' changes, outages, slow values and reloads.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use rustix::process::Signal;
use tokio::net::TcpStream;

use super::{LIVE, SERVERS, start};
use crate::support::{
    Cluster, Member, Members, Proxy, Screen, grpc_proxy, newest, offline_line, put, run, signal,
    started_calls, wait_for, words,
};

#[test]
fn changes_of_other_clients_are_shown() {
    SERVERS.each(|server| {
        put(server, "live/a", "one");
        put(server, "live/b/c", "1");
        let mut screen = start(server, "live/");
        screen.wait_for(LIVE);
        screen.wait_for("one");
        put(server, "live/a", "two");
        screen.wait_for("two");
        put(server, "live/new", "third");
        screen.wait_for("new");
        run(server, "del live/b/c").expect(0);
        screen.wait_for_loss("b/");
        // The selected key is deleted, then the last one.
        run(server, "del live/a").expect(0);
        screen.wait_for("third");
        run(server, "del live/new").expect(0);
        screen.wait_for("no keys");
        screen.press("q");
        assert_eq!(screen.end(), 0);
    });
}

#[test]
fn lost_connection_is_shown() {
    let mut server = Member::start(&newest(), &[]);
    for (key, value) in [("lost/a", "one"), ("lost/b", "two")] {
        server.tool(["put", key, value]).run().expect(0);
    }
    let mut screen = Screen::start(server.tool(["browse", "lost/"]));
    screen.wait_for(LIVE);
    server.end(Signal::KILL);
    screen.wait_for("no connection");
    screen.press("j");
    screen.wait_for("error");
    server.restart();
    screen.wait_for(LIVE);
    screen.wait_for("two");
    screen.wait_for("q quit");
    screen.press("q");
    assert_eq!(screen.end(), 0);
}

#[test]
#[ignore = "full: faults and timeouts"]
fn frozen_server_is_not_live_and_its_error_leaves_with_it() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    put(&cluster, "frozen/a", "one");
    let mut screen = start(&cluster, "frozen/");
    screen.wait_for("one");
    screen.wait_for(LIVE);
    signal(cluster.pids[0], Signal::STOP);
    screen.wait_for("no connection");
    // The reason takes the place of the keys.
    screen.wait_for_loss("q quit");
    signal(cluster.pids[0], Signal::CONT);
    screen.wait_for(LIVE);
    screen.wait_for("q quit");
    put(&cluster, "frozen/a", "two");
    screen.wait_for("two");
    screen.press("q");
    assert_eq!(screen.end(), 0);
}

#[test]
#[ignore = "full: faults and timeouts"]
fn error_of_a_change_is_replaced_when_the_quorum_is_back() {
    let mut members = Members::start(&newest(), 2, &[]);
    members.tool(words("put k one")).run().expect(0);
    let line = format!("browse --command-timeout 2s --endpoints {}", members.client_urls[0]);
    let mut screen = Screen::with_size(offline_line(&line), 24, 200);
    screen.wait_for("one");
    screen.press("d");
    screen.wait_for("Delete");
    members.kill(1);
    screen.wait_for("no connection");
    screen.press("y\r");
    screen.wait_for("lost-majority");
    members.start_one(1, &newest(), &[]);
    let shown = screen.wait_for("the cluster was unavailable, so the last change");
    assert!(!shown.contains("lost-majority"), "{shown}");
}

#[test]
fn keys_do_not_act_on_the_previous_value_while_the_next_one_loads() {
    let server = SERVERS.newest();
    put(server, "loading/a", "first");
    put(server, "loading/b", "the second");
    let gate = Arc::new(Mutex::new(()));
    let waiting = Arc::clone(&gate);
    let proxy = Proxy::gated(&server.endpoints[0], move |_| drop(waiting.lock()));
    let mut screen = start(server, &format!("loading/ --endpoints {}", proxy.url()));
    screen.wait_for("first");

    let closed = gate.lock().unwrap();
    screen.press("j\t");
    for key in ["Y", "d", "G"] {
        screen.press(key);
        screen.wait_for("still loading");
        // A key without a binding clears the notice.
        screen.press("z");
        screen.wait_for_loss("still loading");
    }
    drop(closed);

    screen.wait_for("the second");
    screen.press("Y");
    screen.wait_for("sent 10 B");
}

#[test]
fn change_during_a_reload_is_shown() {
    let member = Member::start(&newest(), &[]);
    member.tool(words("put reload/key before")).run().expect(0);

    // While the gate is locked, the proxy passes on only the reads of the value.
    let gate = Arc::new(tokio::sync::Mutex::new(()));
    let (address, proxy_gate) = (member.url.replace("http://", ""), Arc::clone(&gate));
    let proxy = grpc_proxy::start(move |call| {
        let (address, gate) = (address.clone(), Arc::clone(&proxy_gate));
        async move {
            if !call.text().ends_with("reload/key") {
                drop(gate.lock().await);
            }
            call.forward(TcpStream::connect(address).await?, Duration::ZERO).await
        }
    });
    let program = offline_line(&format!("browse reload/ --endpoints {proxy}"));
    let mut screen = Screen::with_size(program, 40, 120);
    // The value is in the row and in the pane.
    let wait_for_value = |screen: &mut Screen, value: &str| {
        screen.wait_until(value, |shown| shown.contains(LIVE) && shown.matches(value).count() == 2)
    };
    wait_for_value(&mut screen, "before");

    let locked = gate.blocking_lock();
    let reads = || started_calls(&member.url, "Range");
    let before = reads();
    screen.press("r");
    screen.wait_for_loss(LIVE);
    wait_for("the read of the value", || reads() > before);
    member.tool(words("put reload/key after")).run().expect(0);
    drop(locked);
    wait_for_value(&mut screen, "after");
}
