//! A pattern and a label selector in the first line, and a key after it.

use etcdtool_client::base::pattern::Pattern;
use kube_objects::LabelSelector;

pub(super) fn run(bytes: &[u8]) {
    let mut parts = bytes.splitn(2, |&byte| byte == b'\n');
    let text = &*String::from_utf8_lossy(parts.next().unwrap_or_default());
    if let Ok(pattern) = Pattern::parse(text) {
        let _ = pattern.matches(parts.next().unwrap_or_default());
    }
    let _ = text.parse::<LabelSelector>();
}
