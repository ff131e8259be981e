//! etcd's Lease module: granting and revoking leases, and keeping them alive.

mod calls;
mod keeper;
mod renewals;

pub use calls::{grant_lease, list_leases, revoke_lease, time_to_live};
pub(crate) use calls::{
    grant_lease_repeatedly, keep_leases, release_lease, release_lease_repeatedly,
};
pub use keeper::Keeper;
pub use renewals::{PROXY_LIMIT, Renewals, StreamEnd, renew, renew_unchecked};

use crate::base::error::{Kind, Reason};
use crate::base::golang::integer;
use crate::{Error, Result};

/// A random ID for a new lease. Choosing it on the client lets us find the lease even if the
/// grant's response is lost.
pub fn new_id() -> Result<i64> {
    let random = getrandom::u64().map_err(|error| {
        let error = error.to_string();
        Error::failed("generating a lease ID failed").local_cause(error)
    })?;
    // Keep the ID positive, like those that etcd generates.
    Ok(i64::try_from(random >> 1).unwrap_or(i64::MAX).max(1))
}

pub fn no_such_lease(id: i64) -> Error {
    Error::new(Kind::NotFound, format!("no such lease: {}", hex_id(id)))
        .with_headline(crate::headline::no_lease(id))
        .with_reason(Reason::LeaseNotFound)
        .hint("it has expired, or never existed")
}

/// A lease ID in hex, with or without 0x.
pub fn lease_id(text: &str) -> std::result::Result<i64, String> {
    let id = integer::parse_in(integer::hex_digits(text), 16);
    id.map_err(|_| format!("expected a lease ID in hex{}", integer::hex_form(text)))
}

/// The ID in hex. A negative one has a sign, as in Go.
pub fn hex_id(id: i64) -> String {
    let sign = if id < 0 { "-" } else { "" };
    let width = 16 - sign.len();
    format!("{sign}{:0width$x}", id.unsigned_abs())
}

#[cfg(test)]
mod tests {
    use super::hex_id;

    #[test]
    fn ids_have_sixteen_places() {
        assert_eq!(hex_id(0x1234), "0000000000001234");
        assert_eq!(hex_id(-1), "-000000000000001");
        assert_eq!(hex_id(i64::MAX), "7fffffffffffffff");
    }
}
