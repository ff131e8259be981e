//! Shared by the tests and the benchmarks: real clusters, programs run against them, and proxies in
//! between.

mod authority;
mod bastion;
mod captured_output;
mod child_output;
mod client;
mod cluster;
mod compressed;
mod default_signals;
mod environment;
mod etcd_line;
pub(crate) mod grpc_proxy;
mod http_mock;
mod jwt;
mod link;
mod member;
mod members;
mod memory;
mod metrics;
mod namespaces;
mod new_member;
mod parallel;
mod ports;
mod process;
mod program;
pub(crate) mod prometheus;
mod proxy;
mod relay;
mod runner;
mod screen;
mod shorthand;
mod site;
mod slow_disk;
mod slow_proxy;
mod source_files;
mod spawn;
mod storage_version;
mod store;
mod terminal;
mod tls_member;
mod transcript;
mod versions;

pub(crate) use authority::{Authority, NAMES, Pair, certificate, certificate_with_days, folder};
pub(crate) use bastion::Bastion;
pub(crate) use captured_output::CapturedOutput;
pub(crate) use client::{
    LARGE, LARGE_SIZE, block_on, connection, connection_to, connections, connections_with,
    count_keys, grant_leases, put, revision, write_keys, write_large, write_revisions,
};
pub(crate) use cluster::{
    Cluster, FAST_PASSWORDS, SLOW_ELECTIONS, Servers, USUAL_ELECTIONS, start_grpc_proxy,
    wait_until_applied,
};
pub(crate) use compressed::compressed;
pub(crate) use environment::{NO_HOME, in_target, isolated_command, scratch};
pub(crate) use etcd_line::EtcdLine;
pub(crate) use http_mock::{HttpMock, Reply, StoreCall};
pub(crate) use jwt::{jwt, openssl};
pub(crate) use link::Link;
pub(crate) use member::{AUTO_TLS, Member};
pub(crate) use members::Members;
pub(crate) use memory::{measure_memory, peak_memory};
pub(crate) use metrics::{
    calls_with_code, http_get, metric, metric_sum, started_calls, successful_calls,
};
pub(crate) use namespaces::require_namespaces;
pub(crate) use new_member::NewMember;
pub(crate) use parallel::{both, in_parallel};
pub(crate) use ports::{free_ports, free_url, stop_listening};
pub(crate) use process::{KilledOnDrop, Running, signal, wait_for};
pub(crate) use program::{
    ANNOUNCEMENT, Finished, Program, binary, drop_in, etcdctl, offline, offline_etcdctl, tool,
    tool_as,
};
pub(crate) use proxy::{Action, Proxy, Requests};
pub(crate) use relay::Relay;
pub(crate) use runner::skip;
pub(crate) use screen::{Screen, emulator};
pub(crate) use shorthand::{
    file, lines, offline_line, run_within, stderr_of, stdout_of, txn_from_file, txn_from_stdin,
    write_script,
};
pub(crate) use site::{Layout, Site};
pub(crate) use slow_disk::SlowDisk;
pub(crate) use slow_proxy::SlowProxy;
pub(crate) use source_files::{
    SourceFile, cargo, entries, files_below, repository, source_file, source_files, source_roots,
};
pub(crate) use spawn::spawn;
pub(crate) use storage_version::wait_for_storage_version;
pub(crate) use store::{Store, installed_tool};
pub(crate) use terminal::Terminal;
pub(crate) use tls_member::TlsMember;
pub(crate) use transcript::{Transcript, normalize, run, words};
pub(crate) use versions::{
    Version, behind_proxy, deployments, every_version, find_or_install_etcd, installed, newest,
    newest_since, repeats, require_etcd, require_etcd_flag, versions, versions_since,
};
