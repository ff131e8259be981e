//! Parsers for the values of settings.

use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use clap::ValueEnum;
use clap::builder::PossibleValue;
use etcdtool_client::EndpointMap;
use etcdtool_client::base::golang;

const DNS_PORT: u16 = 53;

/// Why a value is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrongValue {
    pub reason: String,
    /// The message of etcdctl's parser.
    pub etcdctl: String,
}

impl WrongValue {
    pub fn new(reason: impl Into<String>) -> Self {
        Self { reason: reason.into(), etcdctl: String::new() }
    }
}

/// A duration as Go writes it. `is_strict` refuses a negative one.
pub(super) fn duration(text: &str, is_strict: bool) -> Result<Duration, WrongValue> {
    let nanoseconds = golang::duration::parse(text).map_err(|error| WrongValue {
        reason: error.to_string(),
        etcdctl: error.in_gos_words(text),
    })?;
    if nanoseconds < 0 && is_strict {
        return Err(WrongValue::new("expected a duration of zero or more"));
    }
    Ok(golang::duration::to_duration(nanoseconds))
}

pub(super) fn boolean(text: &str) -> Result<bool, WrongValue> {
    golang::boolean::parse(text).ok_or_else(|| WrongValue {
        reason: "expected true or false".to_owned(),
        etcdctl: golang::boolean::mistake(text),
    })
}

pub(super) fn name_server(text: &str) -> Result<SocketAddr, WrongValue> {
    let with_port = |address: IpAddr| SocketAddr::new(address, DNS_PORT);
    let address = text.parse().or_else(|_| text.parse().map(with_port));
    address.map_err(|_| WrongValue::new("expected an IP address, or ADDRESS:PORT"))
}

/// Parses pairs as in `a=b,c=d`: each advertised address, and the address to dial instead.
pub(super) fn endpoint_map(text: &str) -> Result<EndpointMap, WrongValue> {
    let pairs: Option<Vec<_>> = text
        .split(',')
        .map(str::trim)
        .filter(|pair| !pair.is_empty())
        .map(|pair| pair.split_once('='))
        .collect();
    let pairs = pairs
        .ok_or_else(|| WrongValue::new("expected ADVERTISED=REACHABLE, separated by commas"))?;
    EndpointMap::new(pairs.into_iter()).map_err(|error| WrongValue::new(error.reason()))
}

/// A number of bytes. `is_strict` refuses a negative one.
pub(super) fn size(text: &str, is_strict: bool) -> Result<i64, WrongValue> {
    let size = golang::integer::parse(text)
        .map_err(|etcdctl| WrongValue { reason: "expected a number".to_owned(), etcdctl })?;
    if size < 0 && is_strict {
        return Err(WrongValue::new("expected a non-negative number"));
    }
    Ok(size)
}

pub(super) fn count(text: &str) -> Result<u32, WrongValue> {
    let wrong = |_| WrongValue::new("expected a non-negative number");
    text.parse().map_err(wrong)
}

pub(super) fn choices<T: ValueEnum>() -> Vec<PossibleValue> {
    T::value_variants().iter().filter_map(ValueEnum::to_possible_value).collect()
}

pub(super) fn check_choice(text: &str, choices: &[PossibleValue]) -> Result<(), WrongValue> {
    if choices.iter().any(|choice| choice.matches(text, false)) {
        return Ok(());
    }
    let names: Vec<_> = choices
        .iter()
        .filter(|choice| !choice.is_hide_set())
        .map(PossibleValue::get_name)
        .collect();
    let reason = format!("expected one of {}", names.join(", "));
    Err(WrongValue { etcdctl: reason.clone(), reason })
}
