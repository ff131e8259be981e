//! A number, a boolean, the ID of a lease or a member.

use etcdtool::internal::settings::member_id;
use etcdtool_client::base::golang::{boolean, humanize, integer};
use etcdtool_client::lease::{self, lease_id};

pub(super) fn run(bytes: &[u8]) {
    let text = &*String::from_utf8_lossy(bytes);
    let signed = integer::parse(text);
    if let Ok(number) = &signed {
        assert_eq!(integer::parse(&number.to_string()), Ok(*number));
        let _ = humanize::bytes(*number);
    }
    if let Ok(number) = integer::parse_unsigned(text) {
        assert_eq!(signed.ok(), i64::try_from(number).ok());
    }
    if let Ok(id) = lease_id(text) {
        assert_eq!(lease_id(&lease::hex_id(id)), Ok(id));
    }
    if let Ok(id) = member_id(text) {
        assert_eq!(member_id(&format!("{id:x}")), Ok(id));
    }
    assert_eq!(boolean::switch(text).ok(), boolean::parse(text));
}
