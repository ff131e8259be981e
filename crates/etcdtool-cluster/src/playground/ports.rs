//! The ports of the members, all on 127.0.0.1.

use std::io;
use std::net::{Ipv4Addr, TcpListener};

use etcdtool_client::{Error, Result};
use serde::{Deserialize, Serialize};

use super::spec::Spec;

/// The ports of one member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Ports {
    pub(super) client: u16,
    pub(super) peer: u16,
}

/// The range for the first port, halved so that the port is even. Lower ports belong to services.
/// Higher ports are reserved by the tests or used for outgoing connections, and could be taken
/// between the check and a member's start.
const SEARCH: std::ops::Range<u16> = 5_120..9_990;
const MAX_ATTEMPTS: usize = 200;

/// The ports for a new cluster: from --base-port on, or free ones.
pub(super) fn choose(spec: &Spec) -> Result<Vec<Ports>> {
    if let Some(base) = spec.base_port {
        let ports = from(base, spec.size)?;
        check_free(&ports).map_err(|error| {
            error.hint("choose other ports with --base-port, or omit that flag to use free ports")
        })?;
        return Ok(ports);
    }
    for _ in 0..MAX_ATTEMPTS {
        let ports = from(2 * fastrand::u16(SEARCH), spec.size)?;
        if check_free(&ports).is_ok() {
            return Ok(ports);
        }
    }
    Err(Error::failed("cannot find free ports on 127.0.0.1")
        .hint("choose the first port with --base-port"))
}

/// Two consecutive ports per member.
fn from(base: u16, size: usize) -> Result<Vec<Ports>> {
    let ports: Vec<_> = (base..u16::MAX)
        .step_by(2)
        .take(size)
        .map(|client| Ports { client, peer: client + 1 })
        .collect();
    if base == 0 || ports.len() < size {
        let last = usize::from(u16::MAX) + 1 - 2 * size;
        let message =
            format!("--base-port for {size} members must be between 1 and {last}, not {base}");
        return Err(Error::usage(message));
    }
    Ok(ports)
}

/// Checks that all ports can be listened on; names the first that can't.
pub(super) fn check_free(ports: &[Ports]) -> Result<()> {
    for (number, Ports { client, peer }) in (1..).zip(ports) {
        for (port, purpose) in [(client, "client"), (peer, "peer")] {
            if let Err(error) = TcpListener::bind((Ipv4Addr::LOCALHOST, *port)) {
                let reason = match error.kind() {
                    io::ErrorKind::AddrInUse => "it is already in use".to_owned(),
                    _ => error.to_string(),
                };
                return Err(Error::failed(format!(
                    "cannot listen on 127.0.0.1:{port}, the {purpose} port of m{number}: {reason}"
                )));
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_member_has_two_ports() {
        let expected = [(2379, 2380), (2381, 2382)].map(|(client, peer)| Ports { client, peer });
        assert_eq!(from(2379, 2).unwrap(), expected);
        assert!(from(65_534, 1).is_ok() && from(65_532, 2).is_ok());
        assert!(from(65_535, 1).is_err() && from(65_533, 2).is_err() && from(0, 1).is_err());
    }
}
