//! `completion`: prints a shell completion script.

use clap::{Args, Command, ValueEnum};
use clap_complete_nushell::Nushell;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::mode::Mode;

use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  source <(etcdtool completion bash)
  etcdtool completion zsh > \"${fpath[1]}/_etcdtool\"
  etcdtool completion fish > ~/.config/fish/completions/etcdtool.fish
  etcdtool completion powershell | Out-String | Invoke-Expression

In zsh, the script can also be sourced after compinit. In elvish, use `eval (etcdtool completion elvish | slurp)`. Nushell gets a module for `use`, which completes only commands, flags and fixed values.";

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Shell {
    /// Bash
    Bash,
    /// Zsh
    Zsh,
    /// Fish
    Fish,
    /// PowerShell
    Powershell,
    /// Elvish
    Elvish,
    /// Nushell
    Nushell,
}

/// Print a completion script for a shell
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct CompletionArgs {
    /// Shell
    shell: Shell,
}

/// Prints the script. Nushell's is generated from the grammar; all others call the program on each
/// TAB.
pub fn run(
    args: &CompletionArgs,
    grammar: impl Fn(Mode) -> Command,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.refuse_formats("a completion script")?;
    let program = cx.settings().mode.program();
    let script = match args.shell {
        Shell::Bash => include_str!("../../../completions/etcdtool.bash"),
        Shell::Zsh => include_str!("../../../completions/_etcdtool"),
        Shell::Fish => include_str!("../../../completions/etcdtool.fish"),
        Shell::Powershell => include_str!("../../../completions/_etcdtool.ps1"),
        Shell::Elvish => include_str!("../../../completions/etcdtool.elv"),
        Shell::Nushell => {
            let mut script = Vec::new();
            clap_complete::generate(
                Nushell,
                &mut grammar(cx.settings().mode),
                program,
                &mut script,
            );
            printer.raw(&script)?;
            return Ok(Outcome::DONE);
        }
    };
    printer.raw(script.replace("etcdtool", program).as_bytes())?;
    Ok(Outcome::DONE)
}
