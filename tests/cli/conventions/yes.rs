//! `--yes` skips every confirmation prompt. `src/cli/yes.rs` tests that every command accepts it.

use crate::support::{Servers, Terminal, source_files, tool, words};

static SERVERS: Servers = Servers::new();

#[test]
fn prompt_for_an_abbreviation_can_be_skipped() {
    let start = |line| Terminal::start(tool(SERVERS.newest(), words(line)));
    let mut asked = start("lease gr 60");
    asked.wait_for("Run 'lease grant'? [y/N] ");
    asked.type_line("n");
    assert_eq!(asked.end().1, 5);
    assert_eq!(start("lease gr 60 --yes").end().1, 0);
}

/// A prompt outside of `Context` would ignore the flag.
#[test]
fn only_the_context_and_protected_contexts_read_answers() {
    let mut files = source_files();
    files.retain(|file| file.code_lines().any(|it| it.contains("::line_from_terminal(")));
    let mut names = Vec::from_iter(files.iter().map(|file| file.name.as_str()));
    names.sort_unstable();
    assert_eq!(
        names,
        [
            "crates/etcdtool-client/src/connection/protection.rs",
            "src/settings/context/confirmation.rs"
        ]
    );
}
