//! TCP connections of processes, from /proc.

use std::collections::BTreeMap;
use std::fs::{read_dir, read_link, read_to_string};

/// The state column of an established connection. No other column can have this text.
const ESTABLISHED: &str = " 01 ";

/// An established connection, from one of its ends.
struct Connection {
    local: u16,
    remote: u16,
    socket: String,
}

fn connections() -> Vec<Connection> {
    let table = read_to_string("/proc/net/tcp").unwrap();
    let port = |address: &str| u16::from_str_radix(address.split(':').nth(1)?, 16).ok();
    let connection = |line: &str| {
        let words: Vec<_> = line.split_whitespace().collect();
        Some(Connection {
            local: port(words[1])?,
            remote: port(words[2])?,
            socket: format!("socket:[{}]", words.get(9)?),
        })
    };
    table.lines().filter(|line| line.contains(ESTABLISHED)).filter_map(connection).collect()
}

/// The sockets of a process; none if it has ended.
fn sockets(pid: i32) -> Vec<String> {
    let open = read_dir(format!("/proc/{pid}/fd"));
    let links = open.into_iter().flatten().flatten();
    let links = links.filter_map(|entry| read_link(entry.path()).ok());
    links.filter_map(|link| link.into_os_string().into_string().ok()).collect()
}

/// The ports that a process is connected to.
pub(super) fn ports_of(pid: i32) -> Vec<u16> {
    let own = sockets(pid);
    let all = connections().into_iter();
    let all = all.filter(|connection| own.contains(&connection.socket));
    all.map(|connection| connection.remote).collect()
}

/// For the local and the remote port of each connection, whether it belongs to the process.
pub(super) fn ownership(pid: i32) -> BTreeMap<(u16, u16), bool> {
    let all = connections();
    let own = sockets(pid);
    all.iter().map(|it| ((it.local, it.remote), own.contains(&it.socket))).collect()
}
