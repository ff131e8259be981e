//! A watch with a command keeps the values out of its output, which is often a service's log.

use crate::support::{Servers, drop_in, put, tool, words};

static SERVERS: Servers = Servers::new();

#[test]
fn events_are_printed_beside_a_command_only_if_a_flag_names_a_format() {
    let server = SERVERS.newest();
    put(server, "quiet/password", "hunter");
    let line = |flags: &str| format!("watch quiet/ --prefix --rev 1 {flags} -- sh -c");
    let script = ["echo ran; exit 9"];

    for flags in ["", "--debounce 10ms"] {
        let program = tool(server, words(&line(flags)).chain(script));
        assert_eq!(program.env("ETCDTOOL_OUTPUT", "json").run().expect(9).stdout_text(), "ran\n");
    }
    for flags in ["-o plain", "-o jsonl", "-w simple"] {
        let ran = tool(server, words(&line(flags)).chain(script)).run().expect(9);
        assert!(ran.stdout_text().contains("hunter"), "{flags}: {ran}");
    }
    let as_etcdctl = drop_in(server, words(&line("")).chain(script)).run();
    assert!(as_etcdctl.stdout_text().contains("hunter"), "{as_etcdctl}");
}
