//! The members' own counts of the calls that they handled.

use std::io::{Read, Write};
use std::net::TcpStream;

use super::cluster::Cluster;
use super::process::TIMEOUT;

/// The number of successful calls of this method at all members.
pub(crate) fn successful_calls(cluster: &Cluster, method: &str) -> u64 {
    calls_with_code(cluster, method, "OK")
}

/// The number of calls of this method at all members that ended with this gRPC code.
pub(crate) fn calls_with_code(cluster: &Cluster, method: &str, code: &str) -> u64 {
    let method = format!("grpc_method=\"{method}\"");
    let code = format!("grpc_code=\"{code}\"");
    let count = |url: &String| metric_sum(url, "grpc_server_handled_total", &[&method, &code]);
    cluster.endpoints.iter().map(count).sum()
}

/// The number of calls of this method that a member has received.
pub(crate) fn started_calls(endpoint: &str, method: &str) -> u64 {
    metric_sum(endpoint, "grpc_server_started_total", &[&format!("grpc_method=\"{method}\"")])
}

/// The sum of a counter over all series whose labels contain each of these texts.
pub(crate) fn metric_sum(endpoint: &str, name: &str, labels: &[&str]) -> u64 {
    let metrics = metrics(endpoint);
    let series = metrics
        .lines()
        .filter(|line| line.starts_with(name) && labels.iter().all(|label| line.contains(label)));
    series.map(|line| line.rsplit(' ').next().unwrap().parse::<u64>().unwrap()).sum()
}

/// The value of a metric, at an address without TLS. The name includes the labels.
pub(crate) fn metric(endpoint: &str, name: &str) -> f64 {
    let metrics = metrics(endpoint);
    let mut values = metrics.lines().filter_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
    values.next().unwrap().parse().unwrap()
}

pub(super) fn metrics(endpoint: &str) -> String {
    http_get(endpoint, "/metrics")
}

/// The whole response, with its headers.
pub(crate) fn http_get(endpoint: &str, path: &str) -> String {
    let mut response = String::new();
    send_get(endpoint, path).read_to_string(&mut response).unwrap();
    response
}

/// Sends a request, and returns the connection for reading the response.
pub(super) fn send_get(endpoint: &str, path: &str) -> TcpStream {
    let address = endpoint.trim_start_matches("http://");
    let mut stream = TcpStream::connect(address).unwrap();
    stream.set_read_timeout(Some(TIMEOUT)).unwrap();
    let request = format!("GET {path} HTTP/1.0\r\nHost: {address}\r\n\r\n");
    stream.write_all(request.as_bytes()).unwrap();
    stream
}
