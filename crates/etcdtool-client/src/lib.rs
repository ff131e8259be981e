//! The connection to the cluster, and everything that is sent through it.
//!
//! A command holds a [`Connection`] and makes its calls through etcd-client or `raw/`. On the way of a call:
//!
//! 1. `call/` sends the call. Its `attempts.rs` decides where and when, and its `retry.rs` after which failures again.
//! 2. `connect.rs` provides the session: `dial/` dials the endpoints, `login/` logs in.
//! 3. `session.rs` sends the call over HTTP/2 and checks that the response is from the expected cluster and member.
//! 4. `call/classify.rs` turns a [`CallError`] into the error for the user. `call/slow_call.rs` and `permission.rs` add
//!    why a call is not answered or not allowed.
//!
//! `rpc.rs` lists the properties of each RPC that these steps need. `watcher/`, `lease/` and `concurrency/` are built on
//! top: watches that survive a lost member, leases that are kept alive, locks and elections.
//!
//! There are three ways to call the server, all through a [`Connection`]:
//!
//! | way | right for | example |
//! |---|---|---|
//! | etcd-client, from `connection.kv()` or `.client()` | one request with a small response | `put`, `txn`, users, roles, changes of members |
//! | `raw/` | what etcd-client cannot do: fields that its types lack, responses of any size, calls that are repeated until they are answered, streams | `status`, `list_members`, leases, snapshots, watches |
//! | `Scan` and `BulkWriter` of `keys/`, which are built on `raw/` | any number of keys, in constant memory, continuing at another member | `get`, `export`, `import` |
//!
//! For a request to one member, pass an endpoint of `Survey` or `cluster::endpoints_of_members` to the [`Connector`]. Such an
//! endpoint names the member that must answer; `member_id.rs` has the reason.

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
mod tls;
pub mod watch;

pub use connection::call::call_error::{CallError, Failure};
pub use connection::call::classify::{denied_keys, refusal};
pub(crate) use connection::cluster_id::ExpectedCluster;
pub use connection::cluster_id::{check_one_cluster, headers};
pub use connection::connector::Connector;
pub use connection::deadline::Deadline;
pub use connection::login::password_command::PasswordCommand;
pub use connection::login::secret::Secret;
pub use connection::login::{Login, token_cache};
pub use connection::member_id::MemberId;
pub use connection::protected::ProtectedContexts;
pub use connection::protection::Protection;
pub use connection::refusals::{identify, majority_hint};
pub use connection::settings::{ConnectionSettings, Identity, Password};
pub use connection::startup::{can_pass, wait_for_server};
pub use connection::{Connection, rpc};
pub use dial::discovery::Discovery;
pub use dial::dns::records;
pub use dial::endpoint::{Address, Endpoint};
pub use dial::endpoint_map::EndpointMap;
pub use dial::error::root_cause;
pub use dial::first_byte::FirstByte;
pub use dial::host_path::{file_on_host, path_on_host};
pub use dial::http_socket::{SocketError, open_http_socket};
pub use dial::http1;
pub use dial::proxy::Proxy;
pub use dial::stream::Stream;
pub use dial::trace::Step;
pub use dial::tunnel::{ApiServer, KubeRecord, Tunnel, api_server, current_context};
pub use dial::via::Via;
pub use tls::{
    Certificate, CertificateFields, PASSPHRASE_SOURCES, Passphrase, Tls, TlsSettings,
    certificates_in, judge_certificate, private_key_in,
};
