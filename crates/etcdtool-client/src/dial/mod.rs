//! From an endpoint to a stream of bytes: discovery, host name lookup, proxies, tunnels and
//! sockets.

mod addresses;
pub(crate) mod discovery;
pub(crate) mod dns;
pub(crate) mod endpoint;
pub(crate) mod endpoint_map;
pub(crate) mod error;
pub(crate) mod first_byte;
pub(crate) mod host_path;
pub mod http1;
pub(crate) mod http_socket;
mod no_proxy;
pub(crate) mod packets;
pub(crate) mod proxy;
pub(crate) mod read_ahead;
pub(crate) mod reset;
pub(crate) mod socket;
pub(crate) mod stream;
pub(crate) mod trace;
pub(crate) mod transfer;
pub(crate) mod tunnel;
pub(crate) mod via;
