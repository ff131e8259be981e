//! From an endpoint to a stream of bytes: discovery, host name lookup, proxies, tunnels and sockets.

pub(super) mod dialer;
pub(super) mod discovery;
pub(super) mod dns;
pub(super) mod proxy;
pub(super) mod socket;
pub(super) mod stream;
pub(super) mod trace;
pub(super) mod tunnel;
pub(super) mod via;
