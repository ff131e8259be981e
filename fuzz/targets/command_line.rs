//! A command line whose words end with NUL.

use std::ffi::OsString;

use etcdtool::internal::cli::{self, Parsed};
use etcdtool::internal::output::{Style, requested_color};
use etcdtool::internal::settings::os_string;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::mode::Mode;

use super::support::{is_harmless, is_reported};

pub(super) fn run(bytes: &[u8]) {
    let words = bytes.split(|&byte| byte == 0);
    let words: Vec<_> = words.filter_map(|word| os_string(word).ok()).collect();
    for mode in [Mode::Native, Mode::Etcdctl] {
        let mut line = vec![OsString::from(mode.program())];
        line.extend(words.iter().cloned());
        let raw = line.iter().map(|word| word.to_string_lossy().into_owned());
        let (raw, nothing) = (raw.collect::<Vec<_>>(), Environment::new(mode, []));
        let _ = (Style::guess(&raw, &nothing), requested_color(&raw, &nothing));
        match cli::parse(line, mode, false) {
            Parsed::Run(cli) => drop(cli.command.describe().needs_cluster()),
            Parsed::Text(text) => assert!(is_harmless(text.as_bytes())),
            Parsed::Wrong(error) => is_reported(&error),
        }
    }
}
