//! The range of a watch, from its arguments and the environment.

use std::ffi::OsString;

use etcdtool_client::base::env;
use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};

use super::OneWatchArgs;
use crate::settings::context::Context;
use crate::settings::options::bytes_of;

impl OneWatchArgs {
    /// The range, or several prefixes, from the arguments or else from the environment.
    pub(super) fn ranges(&self, cx: &Context) -> Result<Vec<KeyRange>> {
        if self.key.is_none() {
            return Ok(vec![range_of(&variables(cx), self.prefix)?]);
        }
        let words: Vec<_> = self.words().cloned().collect();
        if self.prefix {
            return Ok(words.iter().map(|word| KeyRange::prefix(bytes_of(word))).collect());
        }
        if words.len() > 2 {
            return Err(Error::usage("a range takes only a start key and an end key")
                .hint("use --prefix to watch several prefixes"));
        }
        Ok(vec![range_of(&words, false)?])
    }

    /// The words before the command.
    pub(crate) fn words(&self) -> impl Iterator<Item = &OsString> {
        self.key.iter().chain(&self.range_end).chain(&self.more)
    }
}

/// Removes duplicate prefixes and those inside another prefix, so that no event is reported twice.
pub(super) fn outermost(prefixes: Vec<KeyRange>) -> Vec<KeyRange> {
    let mut numbered: Vec<_> = prefixes.into_iter().enumerate().collect();
    numbered.sort_by(|(_, one), (_, other)| one.key().cmp(other.key()));
    numbered.dedup_by(|(_, later), (_, earlier)| earlier.includes(later));
    numbered.sort_by_key(|(number, _)| *number);
    numbered.into_iter().map(|(_, prefix)| prefix).collect()
}

pub(crate) fn range_of(words: &[OsString], is_prefix: bool) -> Result<KeyRange> {
    match words {
        [] => Err(Error::usage("bad number of arguments").hint("--prefix '' watches every key")),
        [_, _] if is_prefix => {
            Err(Error::usage("`range_end` and `--prefix` are mutually exclusive"))
        }
        [key, end] => Ok(KeyRange::between(bytes_of(key), bytes_of(end))),
        [key, ..] if is_prefix => Ok(KeyRange::prefix(bytes_of(key))),
        [key, ..] => Ok(KeyRange::single(bytes_of(key))),
    }
}

/// The key and the range end from the environment variables.
pub(crate) fn variables(cx: &Context) -> Vec<OsString> {
    let variable = |variable| Some(OsString::from(cx.environment().get(variable)?.value));
    let Some(key) = variable(env::WATCH_KEY) else {
        return Vec::new();
    };
    match variable(env::WATCH_RANGE_END) {
        Some(end) => vec![key, end],
        None => vec![key],
    }
}

/// Fails if the environment sets a range end but no key.
pub(crate) fn check_variables(cx: &Context) -> Result<()> {
    let variable = |variable| cx.environment().get(variable);
    match (variable(env::WATCH_KEY), variable(env::WATCH_RANGE_END)) {
        (None, Some(end)) => Err(Error::usage(format!(
            "ETCDCTL_WATCH_KEY is empty but got ETCDCTL_WATCH_RANGE_END={}",
            quote(end.value.as_bytes())
        ))),
        _ => Ok(()),
    }
}
