//! A line of an interactive watch; with a key in the environment, a line without one is valid.

use std::sync::LazyLock;

use etcdtool::internal::commands::watch;
use etcdtool::internal::etcdctl::check_watch_line;
use etcdtool::internal::settings::Context;
use etcdtool_client::base::mode::Mode;

use super::support::{context, is_reported};

pub(super) fn run(bytes: &[u8]) {
    static CONTEXTS: LazyLock<[Context; 3]> = LazyLock::new(|| {
        let key = [("ETCDCTL_WATCH_KEY", "k"), ("ETCDCTL_WATCH_RANGE_END", "l")];
        let modes = [(Mode::Native, &[][..]), (Mode::Etcdctl, &[]), (Mode::Etcdctl, &key)];
        modes.map(|(mode, variables)| context(mode, variables).unwrap())
    });
    let errors = CONTEXTS.iter().map(|context| watch::check_line(bytes, context));
    errors.filter_map(Result::err).for_each(|error| is_reported(&error));
    for context in &CONTEXTS[1..] {
        assert!(check_watch_line(bytes, context).err() != Some(String::new()));
    }
}
