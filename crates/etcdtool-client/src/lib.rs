//! The etcd client of etcdtool, with etcd's six modules: [`cluster`], [`kv`], [`lease`], [`watch`],
//! [`auth`] and [`maintenance`].
//!
//! Start reading at [`Connection`]. A method such as [`Connection::kv`] or [`Connection::auth`]
//! returns etcd-client's own client for that module, whose calls get our retries, deadlines and
//! log-in. A module has a function for a call only if the call needs more than that, or is made in
//! many places. A comment gives the reason wherever a function bypasses etcd-client.
//!
//! [`concurrency`] builds locks and elections on leases and watches. `connection/` has sessions,
//! retries and the log-in. It imports none of the six modules: `protocol.rs` has the requests that
//! it shares with them. `dial/` and `tls/` get the bytes to a member. [`base`] has what all crates
//! use: errors, files, processes and messages on stderr.
//!
//! A *session* is one HTTP/2 connection to one member. A [`Connector`] makes the connections of a
//! command; give it an [`Endpoint`] with a [`MemberId`] for a request that one particular member
//! must answer.
//!
//! This crate is internal to etcdtool: nothing in it is stable.

#![warn(unreachable_pub)]

pub mod auth;
pub mod base;
pub mod cluster;
pub mod concurrency;
mod connection;
mod dial;
pub mod kv;
pub mod lease;
pub mod maintenance;
mod protocol;
mod tls;
pub mod watch;

pub use auth::permission::denied_keys;
pub use base::deadline::Deadline;
pub use base::error::{Error, Result};
pub use base::member_id::MemberId;
pub use base::protection::Protection;
pub use cluster::startup::{is_transient, wait_for_server};
pub use connection::backoff::Backoff;
pub use connection::call::call_error::{CallError, Failure};
pub use connection::call::classify::refusal;
pub use connection::call::denied::identify_reported;
pub use connection::call::headline;
pub(crate) use connection::cluster_id::ExpectedCluster;
pub use connection::cluster_id::{check_one_cluster, headers};
pub use connection::connector::Connector;
pub use connection::grpc::Messages;
pub use connection::login::password_command::PasswordCommand;
pub use connection::login::secret::Secret;
pub use connection::login::{Login, token_cache};
pub use connection::protected::ProtectedContexts;
pub use connection::refusals::{LEARNER_HINT, identify, majority_hint};
pub use connection::response_end::Cuts;
pub use connection::round_trip::RoundTrip;
pub use connection::settings::{ConnectionSettings, Identity, Password};
pub use connection::{Connection, rpc};
pub use dial::discovery::Discovery;
pub use dial::dns::records;
pub use dial::endpoint::{Address, Endpoint};
pub use dial::endpoint_map::EndpointMap;
pub use dial::first_byte::FirstByte;
pub use dial::host_path::{file_on_host, path_on_host};
pub use dial::http_socket::{SocketError, open_http_socket};
pub use dial::http1;
pub use dial::proxy::Proxy;
pub use dial::stream::Stream;
pub use dial::trace::ConnectionStep;
pub use dial::tunnel::{ApiServer, KubeRecord, Tunnel, api_server, current_context};
pub use dial::via::Via;
pub use tls::{
    Certificate, CertificateFields, PASSPHRASE_SOURCES, Passphrase, Tls, TlsSettings,
    certificates_in, expires_soon, judge_certificate, private_key_in, ring_provider,
};
