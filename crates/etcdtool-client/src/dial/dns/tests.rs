use simple_dns::ResourceRecord;
use simple_dns::rdata::SRV;
use tokio::net::TcpListener;

use super::*;
use crate::Discovery;
use crate::base::Reporter;

const NAME: &str = "_etcd-client._tcp.example.test";

/// A response with one record, after `change`.
fn response(query: &[u8], port: u16, change: impl Fn(&mut Packet<'_>)) -> Vec<u8> {
    let mut packet = Packet::parse(query).unwrap().into_reply();
    let data = RData::SRV(SRV { priority: 0, weight: 0, port, target: Name::new("m1").unwrap() });
    let record = ResourceRecord::new(Name::new(NAME).unwrap(), CLASS::IN, 60, data);
    packet.answers.push(record);
    change(&mut packet);
    packet.build_bytes_vec_compressed().unwrap()
}

fn refusal(query: &[u8], code: RCODE) -> Vec<u8> {
    response(query, 0, |packet| {
        packet.answers.clear();
        *packet.rcode_mut() = code;
    })
}

/// Starts a server. `respond` returns the packets for a UDP query and its number. Over TCP, the
/// record has port 6.
async fn server(respond: fn(&[u8], usize) -> Vec<Vec<u8>>) -> SocketAddr {
    let (tcp, udp) = loop {
        let tcp = TcpListener::bind("127.0.0.1:0").await.unwrap();
        if let Ok(udp) = UdpSocket::bind(tcp.local_addr().unwrap()).await {
            break (tcp, udp);
        }
    };
    let address = udp.local_addr().unwrap();
    tokio::spawn(async move {
        for number in 0..usize::MAX {
            let mut query = Vec::with_capacity(512);
            let (_, client) = udp.recv_buf_from(&mut query).await.unwrap();
            for packet in respond(&query, number) {
                udp.send_to(&packet, client).await.unwrap();
            }
        }
    });
    tokio::spawn(async move {
        let (mut stream, _) = tcp.accept().await.unwrap();
        let mut query = vec![0; stream.read_u16().await.unwrap().into()];
        stream.read_exact(&mut query).await.unwrap();
        let packet = response(&query, 6, |_| ());
        stream.write_u16(packet.len() as u16).await.unwrap();
        stream.write_all(&packet).await.unwrap();
    });
    address
}

async fn port_from(servers: &[SocketAddr]) -> Result<u16, String> {
    let resolver = Resolver { servers: servers.to_vec(), is_tcp_only: false, search: Vec::new() };
    let name = parse_name(NAME).unwrap();
    let records = timeout(Duration::from_mins(1), resolver.srv_records(&name));
    Ok(records.await.unwrap()?[0].1)
}

#[tokio::test]
async fn lost_query_is_sent_again() {
    let lossy = server(|query, number| vec![response(query, 1, |_| ()); number.min(1)]).await;
    assert_eq!(port_from(&[lossy]).await, Ok(1));
}

#[tokio::test]
async fn packets_for_other_queries_are_ignored() {
    let noisy = server(|query, _| {
        vec![
            vec![7],
            query.to_vec(),
            response(query, 2, |packet| packet.set_id(packet.id() ^ 1)),
            response(query, 3, |packet| {
                packet.questions[0].qname = Name::new("other.test").unwrap();
            }),
            response(query, 1, |_| ()),
        ]
    });
    assert_eq!(port_from(&[noisy.await]).await, Ok(1));
}

#[tokio::test]
async fn tcp_follows_a_truncated_response_and_a_format_error() {
    let truncating = server(|query, _| {
        let packet = response(query, 1, |packet| packet.set_flags(PacketFlag::TRUNCATION));
        vec![packet[..packet.len() - 3].to_vec()]
    });
    assert_eq!(port_from(&[truncating.await]).await, Ok(6));
    let old = server(|query, _| vec![refusal(query, RCODE::FormatError)]).await;
    assert_eq!(port_from(&[old]).await, Ok(6));
}

#[tokio::test]
async fn next_server_replaces_one_that_fails() {
    let silent = server(|_, _| Vec::new()).await;
    let refusing = server(|query, _| vec![refusal(query, RCODE::Refused)]).await;
    let working = server(|query, _| vec![response(query, 1, |_| ())]).await;
    assert_eq!(port_from(&[silent, refusing, working]).await, Ok(1));
    let error = port_from(&[refusing]).await.unwrap_err();
    assert_eq!(error, "the name server returned REFUSED");
}

#[tokio::test]
async fn missing_name_waits_for_no_other_server() {
    let empty = server(|query, _| vec![refusal(query, RCODE::NameError)]).await;
    let silent = server(|_, _| Vec::new()).await;
    let error = port_from(&[empty, silent]).await.unwrap_err();
    assert_eq!(error, "the name server returned NXDOMAIN");
}

#[test]
fn config_has_servers_also_with_unknown_lines() {
    let text = b"# comment\nunknown line\nnameserver 127.0.0.53\nnameserver ::1\noptions use-vc\nsearch a.test b.test\n";
    let servers = ["127.0.0.53:53", "[::1]:53"].map(|it| it.parse().unwrap());
    let expected = Resolver {
        servers: servers.into(),
        is_tcp_only: true,
        search: vec!["a.test".into(), "b.test".into()],
    };
    assert_eq!(Resolver::of_config(text), expected);
    assert!(Resolver::of_config(b"").servers[0].ip().is_loopback());
}

#[tokio::test]
async fn search_domains_complete_a_name_without_records() {
    let answer = |query: &[u8], _| {
        let name = Packet::parse(query).unwrap().questions[0].qname.to_string();
        let port = match name.strip_prefix("_etcd-client._tcp.") {
            Some("own") => 1,
            Some("own.b.test" | "etcd.b.test") => 2,
            Some("etcd.c.test" | "silent.a.test") => 3,
            Some("silent") => return Vec::new(),
            _ => return vec![response(query, 0, |packet| packet.answers.clear())],
        };
        vec![response(query, port, |_| ())]
    };
    let search = ["a.test", ".", "b.test.", "c.test"].map(str::to_owned).into();
    let resolver = Resolver { search, ..Resolver::of_server(server(answer).await) };

    for (domain, port) in [
        ("own", Some('1')),
        ("etcd", Some('2')),
        ("etcd.", None),
        ("other", None),
        ("silent", None),
    ] {
        let allowed = Duration::from_millis(if domain == "silent" { 300 } else { 60_000 });
        let discovery = Discovery {
            domain: domain.to_owned(),
            service_name: None,
            insecure: true,
            dns_server: None,
            is_lenient: false,
        };
        let found = discovery.endpoints_from(&resolver, allowed, &Reporter::silent()).await;
        assert_eq!(found.ok().and_then(|it| it[0].as_str().chars().last()), port, "{domain}");
    }
}
