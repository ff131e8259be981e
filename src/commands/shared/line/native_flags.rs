//! Flags that exist only under the name etcdtool. Most of our flags also work as etcdctl.

use clap::Command as Grammar;
use etcdtool_client::base::mode::Mode;

/// The last word of a command, and its flag.
const NATIVE_FLAGS: &[(&str, &str)] = &[
    ("del", "each"),
    ("del", "null"),
    ("delete", "if-exists"),
    ("revoke", "if-exists"),
    ("revoke-role", "if-exists"),
];

/// Makes these flags unknown in the drop-in, in the command and in its subcommands.
pub fn with_flags_of(mode: Mode, mut command: Grammar) -> Grammar {
    if mode.is_native() {
        return command;
    }
    for (name, long) in NATIVE_FLAGS {
        if command.get_name() == *name {
            command = without_flag(command, long);
        }
    }
    command.mut_subcommands(|below| with_flags_of(mode, below))
}

/// Removes the flag, and the examples that use it.
fn without_flag(mut command: Grammar, long: &str) -> Grammar {
    if let Some(help) = command.get_after_help().map(ToString::to_string) {
        let typed = format!(" --{long} ");
        let lines: Vec<_> = help.lines().filter(|line| !line.contains(&typed)).collect();
        command = command.after_help(lines.join("\n"));
    }
    command.mut_args(|flag| {
        if flag.get_long() != Some(long) {
            return flag;
        }
        // clap cannot remove a flag, so give it a name that cannot be typed.
        flag.long(format!("\0{long}")).short(None).hide(true)
    })
}
