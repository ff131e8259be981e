//! The client library without the program: for data that a test needs, for calls that no command
//! makes, and for very many calls.

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use etcd_client::{GetOptions, KvClient};
use etcdtool::internal::settings::Settings;
use etcdtool_client::base::Reporter;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::kv::Write;
use etcdtool_client::lease::grant_lease;
use etcdtool_client::{Connection, ConnectionSettings, Deadline, Endpoint, Login};
use etcdtool_keys::write::bulk::{BulkOptions, BulkWriter, Entry};
use futures_util::{StreamExt, stream};

use super::cluster::Cluster;
use super::process::TIMEOUT;

/// A connection to the cluster's first member with this much time for all its calls.
pub(crate) fn connection(server: &Cluster, timeout: Duration) -> Connection {
    let command_timeout = format!("{}ms", timeout.as_millis());
    let variables = [("ETCDTOOL_COMMAND_TIMEOUT".to_owned(), command_timeout)];
    let settings = settings(&Environment::new(Mode::Native, variables));
    let deadline = Deadline::after(timeout);
    connect(&[&server.endpoints[0]], settings, deadline, reporter())
}

/// A connection to one of these endpoints.
pub(crate) fn connection_to(
    endpoints: &[&str],
    deadline: Deadline,
    reporter: Reporter,
) -> Connection {
    let settings = settings(&Environment::new(Mode::Native, []));
    connect(endpoints, settings, deadline, reporter)
}

fn connect(
    endpoints: &[&str],
    settings: ConnectionSettings,
    deadline: Deadline,
    reporter: Reporter,
) -> Connection {
    let parse = |text: &&str| Endpoint::parse(text, false).unwrap();
    Connection::new(endpoints.iter().map(parse).collect(), Arc::new(settings), deadline, reporter)
}

/// Connections to the cluster as the user in its environment variables. They share one log-in.
pub(crate) fn connections(server: &Cluster, count: usize) -> Vec<Connection> {
    connections_with(server.environment.clone(), count)
}

/// Like [`connections`], with the endpoints and the user in these environment variables.
pub(crate) fn connections_with(
    variables: impl IntoIterator<Item = (String, String)>,
    count: usize,
) -> Vec<Connection> {
    let environment = Environment::new(Mode::Native, variables);
    let settings = Arc::new(settings(&environment));
    let log_in = Arc::new(Login::new(&settings));
    let connection = |_| {
        Connection::sharing(
            Arc::clone(&log_in),
            Arc::default(),
            settings.endpoints.clone(),
            Arc::clone(&settings),
            Deadline::never(),
            reporter(),
        )
    };
    (0..count).map(connection).collect()
}

/// The connection settings in these variables.
fn settings(environment: &Environment) -> ConnectionSettings {
    let settings = Settings::resolve(&Default::default(), environment, Mode::Native);
    settings.unwrap().connection
}

fn reporter() -> Reporter {
    Reporter::new(Box::new(std::io::sink()), "test", true, 0)
}

/// Makes one request as the user in the cluster's environment variables. That needs no process, and
/// does not depend on the commands under test.
fn request<T>(
    server: &Cluster,
    send: impl AsyncFnOnce(KvClient) -> Result<T, etcd_client::Error>,
) -> T {
    block_on(async {
        let connection = connections(server, 1).remove(0);
        let response = async { send(connection.kv().await.unwrap()).await.unwrap() };
        tokio::time::timeout(TIMEOUT, response).await.unwrap()
    })
}

/// Writes a key; returns the revision.
pub(crate) fn put(server: &Cluster, key: &str, value: &str) -> i64 {
    let response = request(server, async |mut kv| kv.put(key, value, None).await);
    response.header().unwrap().revision()
}

/// The key's modification revision.
pub(crate) fn revision(server: &Cluster, key: &str) -> i64 {
    request(server, async |mut kv| kv.get(key, None).await).kvs()[0].mod_revision()
}

/// The number of keys with this prefix.
pub(crate) fn count_keys(server: &Cluster, prefix: &str) -> u64 {
    let options = Some(GetOptions::new().with_prefix().with_count_only());
    let response = request(server, async |mut kv| kv.get(prefix, options).await);
    response.count().unsigned_abs()
}

/// Writes keys with the same value, much faster than through the program.
pub(crate) fn write_keys(server: &Cluster, keys: impl Iterator<Item = Vec<u8>>, value: &[u8]) {
    block_on(async {
        let connection = connection(server, Duration::from_mins(2));
        let mut bulk = BulkWriter::new(connection, BulkOptions::default());
        for key in keys {
            let (key, lease) = (&key, 0);
            let writes = [Write::Put { key, value, lease }];
            bulk.write(Entry::of(&writes), ()).await.unwrap();
        }
        bulk.finish().await.unwrap();
    });
}

/// Writes the key in this number of revisions.
pub(crate) fn write_revisions(server: &Cluster, key: &str, revisions: usize) {
    block_on(async {
        let kv = connection(server, Duration::from_mins(5)).kv().await;
        let kv = kv.unwrap();
        for done in (0..revisions).step_by(100) {
            let puts = (done..revisions.min(done + 100)).map(async |_| {
                kv.clone().put(key, "v", None).await.unwrap();
            });
            futures_util::future::join_all(puts).await;
        }
    });
}

/// The keys of a range of several pages. `Proxy::pausing` stops within the first page, so that the
/// program requests no further page.
pub(crate) const LARGE: Range<usize> = 10..120;
/// The size of each value.
pub(crate) const LARGE_SIZE: usize = 100_000;

/// Writes the [`LARGE`] keys.
pub(crate) fn write_large(server: &Cluster, prefix: &str) {
    block_on(async {
        let mut kv = connection(server, Duration::from_mins(2)).kv().await.unwrap();
        for number in LARGE {
            let value = "v".repeat(LARGE_SIZE);
            kv.put(format!("{prefix}{number}"), value, None).await.unwrap();
        }
    });
}

pub(crate) fn block_on<F: Future>(work: F) -> F::Output {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.unwrap().block_on(work)
}

/// Grants leases with this TTL in seconds.
pub(crate) fn grant_leases(server: &Cluster, leases: usize, ttl: i64) {
    block_on(async {
        let connection = connection(server, Duration::from_mins(10));
        let grants = (0..leases).map(|_| grant_lease(&connection, ttl, 0));
        let grants = stream::iter(grants).buffer_unordered(256);
        grants.for_each(async |granted| drop(granted.unwrap())).await;
    });
}
