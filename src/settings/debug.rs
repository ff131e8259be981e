//! Imitates etcdctl's `--debug` output, which prints each global flag as its environment variable.

use etcdtool_client::base::golang::{boolean, duration, list};

use super::table::{Kind, Setting, settings};
use super::{Origin, Settings, values};

/// etcdctl's defaults that differ from ours.
const DEFAULTS: &[(&str, &str)] = &[
    ("keepalive-time", "2s"),
    ("max-recv-bytes", "0"),
    ("max-request-bytes", "0"),
    ("write-out", "simple"),
];

impl Settings {
    /// The debug lines, or none if etcdctl would not print them. Unlike in etcdctl, secrets are
    /// hidden.
    pub fn debug_lines(&self) -> Vec<String> {
        let debug = self
            .explained
            .iter()
            .find(|it| it.setting == "debug")
            .and_then(|it| boolean::parse(it.value.as_deref()?));
        if !self.mode.is_drop_in() || debug != Some(true) {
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
            .find(|(name, _)| *name == setting.name)
            .map_or(setting.default, |(_, default)| default);
        let set = self
            .explained
            .iter()
            .filter(|it| it.origin != Origin::Default)
            .find(|it| it.setting == setting.name);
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
