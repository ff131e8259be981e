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

pub mod base;
mod call;
mod cluster_id;
pub mod concurrency;
mod connect;
mod connection;
mod connector;
mod deadline;
mod denied;
mod dial;
mod dial_error;
mod endpoint;
mod endpoint_map;
mod find_member;
mod first_byte;
mod gateway;
mod host_path;
pub mod http1;
mod http_socket;
mod http_status;
mod kine;
pub mod lease;
mod login;
mod match_pods;
mod member_id;
mod member_state;
mod metrics;
mod minor;
mod nesting;
mod one_cluster;
mod open_session;
mod packets;
mod peer_port;
mod permission;
mod ping;
mod position;
mod protected;
mod protection;
mod raw;
mod read_ahead;
mod refusals;
pub mod request;
pub mod rpc;
mod session;
mod settings;
mod silence;
mod startup;
mod tls;
mod version;
mod waiting;
pub mod watcher;

pub use call::call_error::{CallError, Failure};
pub use call::classify::{denied_keys, refusal};
pub(crate) use cluster_id::ExpectedCluster;
pub use cluster_id::{check_one_cluster, headers};
pub use connection::Connection;
pub use connector::Connector;
pub use deadline::Deadline;
pub use denied::user_name;
pub use dial::discovery::Discovery;
pub use dial::dns::records;
pub use dial::proxy::Proxy;
pub use dial::stream::Stream;
pub use dial::trace::Step;
pub use dial::tunnel::{ApiServer, KubeRecord, Tunnel, api_server, current_context};
pub use dial::via::Via;
pub use dial_error::root_cause;
pub use endpoint::{Address, Endpoint};
pub use endpoint_map::EndpointMap;
pub use first_byte::FirstByte;
pub use host_path::{file_on_host, path_on_host};
pub use http_socket::{SocketError, open_http_socket};
pub use kine::{is_of_kine, missing_in_kine};
pub use login::password_command::PasswordCommand;
pub use login::secret::Secret;
pub use login::{Login, token_cache};
pub use member_id::MemberId;
pub use minor::{Minor, Release};
pub use peer_port::PeerPort;
pub use ping::{PingReport, StepOutcome, StepReport, TlsReport, Trust, ping};
pub use position::{Break, Continuity, Position, Witness};
pub use protected::ProtectedContexts;
pub use protection::Protection;
pub use raw::*;
pub use refusals::{identify, majority_hint};
pub use request::HEALTH_KEY;
pub use settings::{ConnectionSettings, Identity, Password};
pub use startup::{can_pass, wait_for_server};
pub use tls::{Certificate, CertificateFields, Passphrase, Tls, TlsSettings};
pub use tls::{PASSPHRASE_SOURCES, certificates_in, judge_certificate, private_key_in};
pub use version::{has_fix, version_numbers};
