//! Prints the notices of a plan, and the warnings about a file.

use etcdtool_client::base::{counted, printable};
use etcdtool_keys::Notice;
use etcdtool_keys::import::{RepeatedKey, RepeatedKeys};

use crate::settings::context::Context;

pub fn report_notices<'a>(notices: impl IntoIterator<Item = &'a Notice>, cx: &Context) {
    for notice in notices {
        match notice {
            Notice::Status(message) => cx.reporter().status(message),
            Notice::Warning(message) => cx.reporter().warn(message),
            Notice::Risk(message) => cx.reporter().warn_always(message),
        }
    }
}

/// Reports duplicate keys in a file, even with `--quiet`.
pub fn report_repeated(file: &str, repeated: &RepeatedKeys, cx: &Context) {
    let Some(RepeatedKey { key, lines }) = &repeated.first else {
        return;
    };
    let key = printable(key);
    let location = match lines {
        [first, second] if first == second => "twice".to_owned(),
        [first, second] => format!("on lines {first} and {second}"),
    };
    let others = match repeated.count - 1 {
        0 => String::new(),
        others => format!(", and {}", counted(others, "more repeated key", "more repeated keys")),
    };
    cx.reporter().warn_always(&format!(
        "{file} contains '{key}' {location}{others}: only one value is kept for each key"
    ));
}
