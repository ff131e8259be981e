//! `member replace` of a member whose client port accepts connections, but does not respond.

use std::net::TcpListener;

use rustix::process::Signal;

use crate::support::{Members, in_parallel, newest, signal, wait_for, words};

#[test]
#[ignore = "slow: waits for the silent member"]
fn member_behind_a_broken_proxy_is_replaced_only_without_heartbeats() {
    in_parallel(&["m1", "m3"], |leader| {
        let members = Members::start(&newest(), 3, &[]);
        members.tool(["move-leader", leader]).run().expect(0);
        let proxy = TcpListener::bind("127.0.0.1:0").unwrap();
        let endpoints = members.client_urls[..2].join(",");
        let map = format!("{}={}", members.client_urls[2], proxy.local_addr().unwrap());
        let run = |line: &str| {
            let line = format!("{line} --endpoints {endpoints} --endpoint-map {map}");
            members.tool(words(&line)).in_folder(members.folder()).run()
        };

        let refused = run("member replace m3 --yes --wait=1s").expect(5);
        assert!(refused.stderr_text().contains("still responding"), "{refused}");
        assert!(run("member list").expect(0).stdout_text().contains("m3"));
        run("member replace m3 --dry-run --force").expect(0);

        signal(members.pid(2), Signal::STOP);
        wait_for("a leader", || run("put k v").code == 0);
        run("member replace m3 --dry-run").expect(0);
    });
}
