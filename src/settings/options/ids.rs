use etcdtool_client::base::golang::integer;
use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::lease::lease_id;

/// A lease ID as etcdctl takes it: without 0x.
pub fn etcdctls_lease_id(text: &str) -> Result<i64, String> {
    integer::parse_in(text, 16).map_err(|_| "bad lease ID, expecting ID in Hex".to_owned())
}

/// A member ID as etcdctl takes it: without 0x, and with Go's error.
pub fn member_id(text: &str) -> Result<u64, String> {
    let error = |why| format!("strconv.ParseUint: parsing {}: {why}", quote(text.as_bytes()));
    if text.is_empty() || !text.chars().all(|digit| digit.is_ascii_hexdigit()) {
        return Err(error("invalid syntax"));
    }
    u64::from_str_radix(text, 16).map_err(|_| error("value out of range"))
}

/// An argument of `lease revoke`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaseArgument {
    Id(i64),
    /// `-`: the IDs are on standard input.
    Stdin,
}

impl LeaseArgument {
    pub fn parse(text: &str) -> Result<Self, String> {
        match text {
            "-" => Ok(Self::Stdin),
            id => lease_id(id).map(Self::Id),
        }
    }
}
