//! `--yes` skips every confirmation prompt. `src/cli/parse/yes.rs` tests that every command accepts
//! it.

use crate::support::{Servers, Terminal, tool, words};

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
