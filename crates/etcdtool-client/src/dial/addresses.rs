//! Connects to one of a name's addresses with staggered starts, as in RFC 8305.

use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use tokio::net::TcpStream;
use tokio::time::sleep;

/// How long an address that does not answer delays the next one.
const DELAY: Duration = Duration::from_millis(250);

/// Returns the first connection that opens, or else the last error. Earlier attempts keep running,
/// so that a slow address still works. With a short `timeout`, the delay shrinks, so that every
/// address gets its turn.
pub(super) async fn connect_to_any(
    addresses: &[SocketAddr],
    timeout: Duration,
) -> io::Result<TcpStream> {
    let count = u32::try_from(addresses.len()).unwrap_or(u32::MAX);
    let delay = DELAY.min(timeout / count.max(1));
    let mut waiting = alternate_families(addresses).into_iter();
    let mut attempts = FuturesUnordered::new();
    let mut last_error = None;

    loop {
        attempts.extend(waiting.next().map(TcpStream::connect));
        tokio::select! {
            finished = attempts.next() => match finished {
                Some(Ok(stream)) => return Ok(stream),
                Some(Err(error)) => last_error = Some(error),
                None => break,
            },
            () = sleep(delay), if waiting.len() > 0 => {}
        }
    }
    Err(last_error.unwrap_or_else(|| io::Error::other("the name has no address")))
}

/// Lets IPv4 and IPv6 take turns, so that a family without a working route causes only one delay.
fn alternate_families(addresses: &[SocketAddr]) -> Vec<SocketAddr> {
    let prefers_ipv6 = addresses.first().is_some_and(SocketAddr::is_ipv6);
    let mut others = addresses.iter().filter(|it| it.is_ipv6() != prefers_ipv6);

    let mut ordered = Vec::new();
    for preferred in addresses.iter().filter(|it| it.is_ipv6() == prefers_ipv6) {
        ordered.push(*preferred);
        ordered.extend(others.next());
    }
    ordered.extend(others);
    ordered
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn families_take_turns_and_keep_their_order() {
        let [a, b, x, y, z] = ["[::1]:1", "[::1]:2", "127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3"]
            .map(|it| it.parse::<SocketAddr>().unwrap());
        assert_eq!(alternate_families(&[a, b, x, y, z]), [a, x, b, y, z]);
        assert_eq!(alternate_families(&[x, y, z, a]), [x, a, y, z]);
    }
}
