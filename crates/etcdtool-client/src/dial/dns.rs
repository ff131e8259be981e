//! Reads SRV records from name servers. The resolver of the system returns only addresses.

use std::cmp::Reverse;
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::time::Duration;

use futures_util::future::select_ok;
use simple_dns::rdata::{OPT, RData};
use simple_dns::{CLASS, Name, Packet, PacketFlag, Question, RCODE, TYPE, header_buffer};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpStream, UdpSocket};
use tokio::time::{sleep, timeout};

use crate::base::error::system_reason;

const PORT: u16 = 53;
/// Time after which the next server is also queried.
const NEXT_SERVER_AFTER: Duration = Duration::from_millis(300);
/// Time after which a UDP packet counts as lost.
const RESEND_AFTER: Duration = Duration::from_millis(700);
/// The largest response over UDP that needs no IP fragments.
const UDP_SIZE: u16 = 1232;

/// Host and port of each record by preference, or the reason why there is none.
pub(super) type Records = Result<Vec<(String, u16)>, String>;

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Resolver {
    /// The name servers; never empty.
    servers: Vec<SocketAddr>,
    is_tcp_only: bool,
    /// The domains that complete a relative name.
    pub(super) search: Vec<String>,
}

impl Resolver {
    pub(crate) fn of_server(server: SocketAddr) -> Self {
        Self { servers: vec![server], is_tcp_only: false, search: Vec::new() }
    }

    pub(crate) fn of_system() -> Self {
        Self::of_config(&std::fs::read("/etc/resolv.conf").unwrap_or_default())
    }

    /// Parses `resolv.conf`. As in libc, unknown lines are ignored, and the default server is this
    /// machine.
    fn of_config(text: &[u8]) -> Self {
        let (config, _) = resolv_conf::Config::parse_with_errors(text);
        Self {
            servers: config
                .get_nameservers_or_local()
                .into_iter()
                .map(|ip| SocketAddr::new(ip.into(), PORT))
                .collect(),
            is_tcp_only: config.use_vc,
            search: config.get_last_search_or_domain().cloned().collect(),
        }
    }

    /// The records of the first server that can answer. The caller limits the time.
    pub(crate) async fn srv_records(&self, name: &Name<'_>) -> Records {
        let queries = (0..).zip(&self.servers).map(|(index, server)| {
            Box::pin(async move {
                sleep(NEXT_SERVER_AFTER * index).await;
                let response = self.query(*server, name).await;
                let response = response.map_err(|error| system_reason(&error))?;
                match header_buffer::rcode(&response) {
                    // Treat "no such name" as final, because other servers would not find the name
                    // either.
                    Ok(RCODE::NoError | RCODE::NameError) => Ok(records(&response)),
                    _ => records(&response).map(Ok),
                }
            })
        });
        select_ok(queries).await?.0
    }

    async fn query(&self, server: SocketAddr, name: &Name<'_>) -> io::Result<Vec<u8>> {
        let id = getrandom::u32()?;
        let mut query = Packet::new_query(id as u16);
        query.set_flags(PacketFlag::RECURSION_DESIRED);
        let question = Question::new(name.clone(), TYPE::SRV.into(), CLASS::IN.into(), false);
        query.questions.push(question);
        if !self.is_tcp_only {
            *query.opt_mut() = Some(OPT {
                opt_codes: Vec::new(),
                udp_packet_size: UDP_SIZE,
                version: 0,
                flags: 0,
            });
            let response = over_udp(server, &query).await?;
            if !needs_tcp(&response) {
                return Ok(response);
            }
            *query.opt_mut() = None;
        }
        over_tcp(server, &query).await
    }
}

/// Parses a DNS name. The error explains why the name cannot be queried.
pub(crate) fn parse_name(text: &str) -> Result<Name<'_>, &'static str> {
    if text.split('.').any(str::is_empty) {
        return Err("a label is empty");
    }
    if !text.is_ascii() {
        return Err("only ASCII is allowed: use the form that begins with xn--");
    }
    Name::new(text).map_err(|_| "a label is invalid, or the name is too long")
}

async fn over_udp(server: SocketAddr, query: &Packet<'_>) -> io::Result<Vec<u8>> {
    let any: IpAddr = match server {
        SocketAddr::V4(_) => Ipv4Addr::UNSPECIFIED.into(),
        SocketAddr::V6(_) => Ipv6Addr::UNSPECIFIED.into(),
    };
    let socket = UdpSocket::bind(SocketAddr::new(any, 0)).await?;
    socket.connect(server).await?;
    let request = query.build_bytes_vec().map_err(io::Error::other)?;
    let receive = async || loop {
        let mut packet = Vec::with_capacity(u16::MAX.into());
        socket.recv_buf(&mut packet).await?;
        if is_response(&packet, query) {
            return Ok(packet);
        }
    };
    loop {
        socket.send(&request).await?;
        if let Ok(response) = timeout(RESEND_AFTER, receive()).await {
            return response;
        }
    }
}

async fn over_tcp(server: SocketAddr, query: &Packet<'_>) -> io::Result<Vec<u8>> {
    let request = query.build_bytes_vec().map_err(io::Error::other)?;
    let length = (request.len() as u16).to_be_bytes();
    let mut stream = TcpStream::connect(server).await?;
    stream.write_all(&[&length[..], &request].concat()).await?;
    let mut response = vec![0; stream.read_u16().await?.into()];
    stream.read_exact(&mut response).await?;
    if !is_response(&response, query) {
        return Err(io::Error::other("the response is for another query"));
    }
    Ok(response)
}

/// Whether the packet answers `query`. A missing or unreadable question is accepted, as in refusals
/// and truncated responses.
fn is_response(packet: &[u8], query: &Packet<'_>) -> bool {
    let has_other_name = Packet::parse(packet).is_ok_and(|response| {
        response
            .questions
            .iter()
            .zip(&query.questions)
            .any(|(answered, asked)| answered.qname != asked.qname)
    });
    header_buffer::id(packet) == Ok(query.id())
        && header_buffer::has_flags(packet, PacketFlag::RESPONSE) == Ok(true)
        && !has_other_name
}

/// Whether to retry over TCP: the response was truncated, or the server rejected the EDNS size
/// option.
fn needs_tcp(response: &[u8]) -> bool {
    header_buffer::has_flags(response, PacketFlag::TRUNCATION) == Ok(true)
        || header_buffer::rcode(response) == Ok(RCODE::FormatError)
}

/// The SRV records in a response.
pub fn records(response: &[u8]) -> Records {
    let response = Packet::parse(response).map_err(|_| "the response is unreadable")?;
    let mut records = Vec::new();
    for answer in &response.answers {
        if let (RData::SRV(srv), CLASS::IN) = (&answer.rdata, answer.class) {
            let preference = (srv.priority, Reverse(srv.weight));
            records.push((preference, (srv.target.to_string(), srv.port)));
        }
    }
    if records.is_empty() {
        return Err(reason(response.rcode()));
    }
    records.sort_by(Ord::cmp);
    Ok(records.into_iter().map(|(_, address)| address).collect())
}

/// Why a response has no record, with the names that `dig` shows.
fn reason(code: RCODE) -> String {
    let name = match code {
        RCODE::NoError => return "there is no SRV record".to_owned(),
        RCODE::FormatError => "FORMERR",
        RCODE::ServerFailure => "SERVFAIL",
        RCODE::NameError => "NXDOMAIN",
        RCODE::NotImplemented => "NOTIMP",
        other => &format!("{other:?}").to_ascii_uppercase(),
    };
    format!("the name server returned {name}")
}

#[cfg(test)]
mod tests;
