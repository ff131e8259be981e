//! A string in Go's quotes.

use etcdtool_client::base::golang::quote;

pub(super) fn run(bytes: &[u8]) {
    assert_eq!(quote::unquote(&quote::quote(bytes)), Ok((bytes.to_vec(), "")));
    let text = &*String::from_utf8_lossy(bytes);
    match quote::unquote(text) {
        Ok((_, rest)) => assert!(text.ends_with(rest)),
        Err(error) => assert!(text.is_char_boundary(error.offset)),
    }
}
