//! Reads the metrics that a command serves.

use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::net::TcpStream;

/// Sends an HTTP request; returns the header and the body of the response.
pub(crate) fn http_request(address: &str, request: &str) -> (String, String) {
    let mut stream = TcpStream::connect(address).unwrap();
    let request = format!("{request} HTTP/1.1\r\nHost: {address}\r\n\r\n");
    stream.write_all(request.as_bytes()).unwrap();
    let mut answer = String::new();
    stream.read_to_string(&mut answer).unwrap();
    let (head, body) = answer.split_once("\r\n\r\n").unwrap();
    (head.to_owned(), body.to_owned())
}

/// Checks that the text is in Prometheus' format; returns its samples.
pub(crate) fn parse_samples(text: &str) -> BTreeMap<String, f64> {
    let (mut samples, mut family) = (BTreeMap::new(), (String::new(), String::new()));
    let mut families = Vec::new();
    for line in text.lines() {
        let words: Vec<_> = line.split(' ').collect();
        if let ["#", "HELP", name, _, ..] = words[..] {
            assert!(!families.contains(&name), "{line}");
            families.push(name);
            family = (name.to_owned(), String::new());
        } else if let ["#", "TYPE", name, kind] = words[..] {
            assert_eq!(name, family.0);
            assert_eq!(kind == "counter", name.ends_with("_total"), "{line}");
            kind.clone_into(&mut family.1);
        } else {
            let [sample, value] = words[..] else { panic!("no sample: {line}") };
            let (name, label) = sample.split_once('{').unwrap_or((sample, "a=\"b\"}"));
            let label = label.strip_suffix("\"}").unwrap();
            let (label, of) = label.split_once("=\"").unwrap();
            let is_plain = |text: &str| text.chars().all(|c| c.is_ascii_lowercase() || c == '_');
            assert!(is_plain(name) && is_plain(label) && is_plain(of), "{line}");
            assert_eq!(name, family.0);
            assert!(["counter", "gauge"].contains(&family.1.as_str()), "{line}");
            let value = value.parse().unwrap();
            assert!(samples.insert(sample.to_owned(), value).is_none(), "{line}");
        }
    }
    assert!(text.ends_with('\n'));
    samples
}
