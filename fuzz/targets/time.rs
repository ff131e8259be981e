//! A time as a person types it.

use etcdtool_client::base::time;
use etcdtool_client::base::typed_time::TypedTime;

pub(super) fn run(bytes: &[u8]) {
    let text = &*String::from_utf8_lossy(bytes);
    let _ = TypedTime::parse(text);
    if let Ok(seconds) = time::parse(text) {
        let _ = (time::date(seconds), time::date_and_time(seconds));
    }
}
