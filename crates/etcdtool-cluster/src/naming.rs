//! Finds members by ID in hex, by peer URL, or by name if it is unique.

use etcd_client::proto::PbMember;
use etcdtool_client::base::error::{Kind, Reason};
use etcdtool_client::base::golang::integer::{hex_digits, hex_form};
use etcdtool_client::base::printable;
use etcdtool_client::{Error, Result};

pub(crate) const HIDDEN: &str = "the endpoint is etcd's gRPC proxy, which hides the members";
pub(crate) const HIDDEN_HINT: &str = "set --endpoints to the addresses of the members";

/// An ID has up to 16 hex digits. A much shorter word, such as `db1`, can just as well be a name.
const MIN_ID_DIGITS: usize = 12;

/// The names of the members behind a list of endpoints, in its order. Several members can have the
/// same endpoint.
#[derive(Clone, Debug, Default)]
pub struct Names(pub Vec<Option<String>>);

impl Names {
    pub fn get(&self, position: usize) -> Option<&str> {
        self.0.get(position)?.as_deref()
    }
}

/// Finds a member by ID, name or peer URL. A member that has not started has no name.
///
/// # Errors
/// Code 4 if there is none, code 2 if there are several; the hint lists the candidates.
pub fn find<'a>(members: &'a [PbMember], text: &str) -> Result<&'a PbMember> {
    let id = parse_id(text);
    let is_meant = |member: &&PbMember| {
        Some(member.id) == id
            || (!text.is_empty() && member.name == text)
            || member.peer_ur_ls.iter().any(|url| url == text)
    };
    let found: Vec<_> = members.iter().filter(is_meant).collect();
    let shown = printable(text.as_bytes());
    match found.as_slice() {
        [member] => Ok(member),
        // The proxy lists only itself, with a client URL but without an ID.
        [] if members.iter().any(|it| it.id == 0 && !it.client_ur_ls.is_empty()) => {
            Err(hidden_by_proxy())
        }
        [] => {
            let message = format!("no member has the ID or name '{shown}'");
            let mut hint = format!("the members are {}", list(members));
            if members.iter().any(|member| text.parse() == Ok(member.id)) {
                hint += &hex_form(text);
            }
            // A member that has not started may be about to get this name.
            let is_name = !text.contains("://") && (id.is_none() || text.len() < MIN_ID_DIGITS);
            let has_unstarted =
                members.iter().any(|it| it.name.is_empty() && !it.peer_ur_ls.is_empty());
            let reason = (!is_name || !has_unstarted).then_some(Reason::MemberNotFound);
            Err(Error::new(Kind::NotFound, message).with_reason(reason).hint(hint))
        }
        several => {
            let hint = format!("use the ID: {}", list(several.iter().copied()));
            Err(Error::usage(format!("several members are named '{shown}'")).hint(hint))
        }
    }
}

/// The error for any member behind the proxy. It has no reason, because the member may well exist.
pub(crate) fn hidden_by_proxy() -> Error {
    Error::new(Kind::NotFound, HIDDEN).hint(HIDDEN_HINT)
}

/// A member ID in hex, with or without `0x`.
pub fn parse_id(text: &str) -> Option<u64> {
    u64::from_str_radix(hex_digits(text), 16).ok()
}

/// The name of a member; its ID if it has never started.
pub fn short_name(member: &PbMember) -> String {
    match member.name.as_str() {
        "" => format!("{:x}", member.id),
        name => name.to_owned(),
    }
}

/// The name and ID of a member for messages.
pub fn name(member: &PbMember) -> String {
    if member.name.is_empty() {
        return format!("{:x}", member.id);
    }
    format!("{} ({:x})", printable(member.name.as_bytes()), member.id)
}

/// Sorts members by name, with those that have not started at the end.
pub fn order(member: &PbMember) -> (bool, &str) {
    (member.name.is_empty(), &member.name)
}

fn list<'a>(members: impl IntoIterator<Item = &'a PbMember>) -> String {
    let mut members: Vec<_> = members.into_iter().collect();
    members.sort_by_key(|member| order(member));
    let names = members.into_iter().map(|member| match &*member.name {
        "" => {
            let id = name(member);
            let urls = member.peer_ur_ls.join(",");
            let urls = printable(urls.as_bytes());
            format!("{id} (not started, so it has no name yet: use this ID or its peer URL {urls})")
        }
        _ => name(member),
    });
    names.collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn member(id: u64, name: &str) -> PbMember {
        PbMember { id, name: name.to_owned(), ..PbMember::default() }
    }

    fn found(members: &[PbMember], text: &str) -> std::result::Result<u64, Kind> {
        find(members, text).map(|member| member.id).map_err(|error| error.kind())
    }

    #[test]
    fn members_are_found_by_id_or_name() {
        let members = [member(0xa1, "m1"), member(0xa2, "m2"), member(0xa3, "")];
        assert_eq!(found(&members, "a1"), Ok(0xa1));
        assert_eq!(found(&members, "00A1"), Ok(0xa1));
        assert_eq!(found(&members, "0xa1"), Ok(0xa1));
        assert_eq!(found(&members, "m2"), Ok(0xa2));
        assert_eq!(found(&members, "a3"), Ok(0xa3));
        for unknown in ["", "m3", "a4", "-1", "0x", "0x0xa1"] {
            assert_eq!(found(&members, unknown), Err(Kind::NotFound), "{unknown}");
        }
    }

    #[test]
    fn ambiguous_names_are_refused() {
        let twins = [member(1, "twin"), member(2, "twin"), member(3, "1")];
        assert_eq!(found(&twins, "twin"), Err(Kind::Usage));
        assert_eq!(found(&twins, "1"), Err(Kind::Usage));
        let own = [member(0xb, "b"), member(0xc, "c")];
        assert_eq!(found(&own, "b"), Ok(0xb));
        let error = find(&twins, "twin").err();
        let hint = error.as_ref().and_then(Error::hint_text);
        assert_eq!(hint, Some("use the ID: twin (1), twin (2)"));
    }
}
