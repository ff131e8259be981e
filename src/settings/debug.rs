//! Imitates etcdctl's `--debug` output, which prints each global flag as its environment variable.

use etcdtool_client::base::golang::{boolean, duration, list};

use super::table::{self, Kind, Setting, settings};
use super::{Origin, Settings, values};

/// etcdctl's defaults that differ from ours.
const DEFAULTS: &[(&Setting, &str)] = &[
    (table::KEEPALIVE_TIME, "2s"),
    (table::MAX_RECV_BYTES, "0"),
    (table::MAX_REQUEST_BYTES, "0"),
    (table::WRITE_OUT, "simple"),
];

impl Settings {
    /// The debug lines, or none if etcdctl would not print them. Unlike in etcdctl, secrets are
    /// hidden.
    pub fn debug_lines(&self) -> Vec<String> {
        let debug = self.explanation(table::DEBUG).and_then(|it| it.value.as_deref());
        if !self.mode.is_drop_in() || debug.and_then(boolean::parse) != Some(true) {
            return Vec::new();
        }
        let mut flags: Vec<_> = settings().filter(|it| it.sources.etcdctl).collect();
        flags.sort_by_key(|setting| setting.name);
        let line = |it: &Setting| format!("{}={}", it.variable().of_etcdctl(), self.as_go(it));
        flags.into_iter().map(line).collect()
    }

    /// The value as Go prints it.
    fn as_go(&self, setting: &Setting) -> String {
        let default = DEFAULTS
            .iter()
            .find(|(it, _)| *it == setting)
            .map_or(setting.default, |(_, default)| default);
        let set = self.explanation(setting).filter(|it| it.origin != Origin::Default);
        let value = set.and_then(|it| it.value.as_deref()).unwrap_or(default);
        let shown = match setting.kind {
            Kind::Switch => boolean::parse(value).map(|it| it.to_string()),
            Kind::Duration => duration::parse(value).ok().map(duration::format),
            Kind::Bytes => values::size(value, false).ok().map(|it| it.to_string()),
            Kind::Endpoints => Some(format!("[{}]", list::items(value).join(","))),
            _ => None,
        };
        shown.unwrap_or_else(|| value.to_owned())
    }
}
