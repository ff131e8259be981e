//! Which hosts are reached without the proxy, by the rules of Go's `httpproxy` package.

use std::net::IpAddr;

use ipnet::IpNet;

/// Whether the host is this machine, or matches an entry of `list`, the value of `NO_PROXY`.
/// Malformed entries match nothing.
pub(super) fn is_exempt(list: &str, host: &str, port: u16) -> bool {
    let host = host.to_lowercase();
    if host == "localhost" || ip_address(&host).is_some_and(|it| it.is_loopback()) {
        return true;
    }

    list.to_lowercase().split(',').any(|entry| matches(entry.trim(), &host, port))
}

fn matches(entry: &str, host: &str, port: u16) -> bool {
    if entry == "*" {
        return true;
    }

    let address = ip_address(host);
    if let Ok(network) = entry.parse::<IpNet>() {
        return address.is_some_and(|it| network.contains(&it));
    }

    let (name, entry_port) = split_port(entry);
    if name.is_empty() || (!entry_port.is_empty() && entry_port != port.to_string()) {
        return false;
    }

    if address.is_some() {
        return ip_address(name) == address;
    }
    match name.strip_prefix("*.").or(name.strip_prefix('.')) {
        Some(domain) => is_subdomain(host, domain),
        None => host == name || is_subdomain(host, name),
    }
}

fn is_subdomain(host: &str, domain: &str) -> bool {
    host.strip_suffix(domain).is_some_and(|start| start.ends_with('.'))
}

/// The host and the port of an entry. The port is empty if there is none.
fn split_port(entry: &str) -> (&str, &str) {
    match entry.rsplit_once(':') {
        Some((host, port)) if host.ends_with(']') || !host.contains(':') => {
            (host.trim_matches(['[', ']']), port)
        }
        _ => (entry, ""),
    }
}

/// Parses an address without its zone. An IPv4 address in IPv6 notation counts as IPv4.
fn ip_address(host: &str) -> Option<IpAddr> {
    let address: IpAddr = host.split('%').next()?.parse().ok()?;
    Some(address.to_canonical())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_follow_the_rules_of_go() {
        // The list, the hosts that are exempt on port 2379, and the hosts that are not.
        for (list, exempt, proxied) in [
            ("", "localhost 127.9.9.9 ::1 ::ffff:127.0.0.1", "etcd etcd. 192.0.2.1"),
            ("a, *", "etcd 192.0.2.1 2001:db8::1", ""),
            ("192.0.2.1,2001:db8:0::1", "192.0.2.1 2001:db8::1", "192.0.2.10 2001:db8::2"),
            ("192.0.2.9/24,fe80::/10", "192.0.2.1 fe80::1%eth0", "192.0.3.1 etcd"),
            ("192.0.2.1:2379,192.0.2.2:80", "192.0.2.1", "192.0.2.2"),
            ("[2001:db8::1]:2379,[2001:db8::2]:80", "2001:db8::1", "2001:db8::2"),
            (" Example.org ", "example.org a.b.EXAMPLE.org", "notexample.org org"),
            (".example.org", "a.example.org", "example.org"),
            ("*.example.org", "a.example.org", "example.org"),
            ("a.test:2379,b.test:80,.c.test:2379", "a.test x.a.test x.c.test", "b.test"),
            (",:2379,192.0.2.0/99,.2.1,192.*,etcd*,b", "b", "192.0.2.1 etcd1"),
        ] {
            for host in exempt.split_whitespace() {
                assert!(is_exempt(list, host, 2379), "{list}: {host}");
            }
            for host in proxied.split_whitespace() {
                assert!(!is_exempt(list, host, 2379), "{list}: {host}");
            }
        }
    }
}
