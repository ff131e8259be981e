//! The connection to the cluster, and everything that is sent through it.
//!
//! A command holds a [`Connection`] and makes its calls through etcd-client or `raw/`. On the way of a call:
//!
//! 1. `attempts.rs` decides where and when the call is sent, after which failures again (`retry.rs`); `call.rs` does it.
//! 2. `connect.rs` provides the session: `dialer.rs` dials the endpoints, `login.rs` logs in.
//! 3. `session.rs` sends the call over HTTP/2 and checks that the response is from the expected cluster and member.
//! 4. `classify.rs` turns a [`CallError`] into the error for the user. `slow_call.rs` and `permission.rs` add why a
//!    call is not answered or not allowed.
//!
//! `rpc.rs` lists the properties of each RPC that these steps need. `watcher/`, `lease/` and `concurrency/` are built on
//! top: watches that survive a lost member, leases that are kept alive, locks and elections.

mod attempts;
mod call;
mod call_error;
mod classify;
mod cluster_id;
pub mod concurrency;
mod connect;
mod connection;
mod connector;
mod deadline;
mod denied;
mod dial_error;
mod dialer;
mod discovery;
mod dns;
mod endpoint;
mod endpoint_map;
mod find_member;
mod first_byte;
pub mod http1;
mod http_socket;
mod http_status;
mod kine;
pub mod lease;
mod login;
mod login_calls;
mod member_id;
mod member_state;
mod metrics;

mod nesting;
mod one_cluster;
mod open_session;
mod packets;
mod password_command;
mod peer_port;
mod permission;
mod ping;
mod protected;
mod protection;
mod proxy;
mod raw;
mod read_ahead;
mod refusals;
pub mod request;
mod retry;
pub mod rpc;
mod secret;
mod session;
mod settings;
mod silence;
mod slow_call;
mod socket;
mod startup;
mod stream;
mod tls;
pub mod token_cache;
mod trace;
mod version;
mod waiting;
pub mod watcher;

pub use call_error::{CallError, Failure};
pub use classify::{denied_keys, refusal};
pub use cluster_id::{ExpectedCluster, check_one_cluster, headers};
pub use connection::Connection;
pub use connector::Connector;
pub use deadline::Deadline;
pub use denied::user_name;
pub use dial_error::root_cause;
pub use discovery::Discovery;
pub use dns::records;
pub use endpoint::{Address, Endpoint};
pub use endpoint_map::EndpointMap;
pub use first_byte::FirstByte;
pub use http_socket::{SocketError, open_http_socket};
pub use kine::{is_of_kine, missing_in_kine};
pub use login::Login;
pub use member_id::MemberId;
pub use password_command::PasswordCommand;
pub use ping::{PingReport, StepOutcome, StepReport, TlsReport, Trust, ping};
pub use protected::ProtectedContexts;
pub use protection::Protection;
pub use proxy::Proxy;
pub use raw::*;
pub use refusals::{identify, majority_hint};
pub use request::HEALTH_KEY;
pub use secret::Secret;
pub use settings::{ConnectionSettings, Identity, Password};
pub use startup::{can_pass, wait_for_server};
pub use stream::Stream;
pub use tls::{Certificate, CertificateFields, Passphrase, Tls, TlsSettings};
pub use tls::{PASSPHRASE_SOURCES, certificates_in, judge_certificate, private_key_in};
pub use trace::Step;
pub use version::{has_fix, version_numbers};
