//! Finds flags that only etcdtool has. Under the name etcdctl, a line with such a flag runs the
//! native command, so that every accepted flag takes effect.

use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Command};

const ETCDCTL_FLAGS: &str = include_str!("etcdctl_flags.txt");

/// Flags that only skip a safety check. etcdctl makes no such checks, so these flags do not switch
/// to the native command.
const SKIP_CHECKS: [&str; 3] = ["all", "force", "yes"];

/// Whether the line has a flag that etcdctl's command lacks. Global flags do not count, because
/// they work in every mode.
pub(in crate::cli) fn has_own_flag(root: &Command, line: &ArgMatches) -> bool {
    let mut command = root;
    let mut matches = line;
    let mut path = Vec::new();
    while let Some((name, below)) = matches.subcommand()
        && let Some(found) = command.find_subcommand(name)
    {
        path.push(name);
        command = found;
        matches = below;
    }
    let path = path.join(" ");
    command.get_arguments().any(|flag| is_own(&path, flag) && is_given(flag, matches))
}

fn is_own(path: &str, flag: &Arg) -> bool {
    if flag.is_global_set() {
        return false;
    }
    let Some(name) = flag.get_long() else {
        return false;
    };
    let mut lines = ETCDCTL_FLAGS.lines().filter_map(|line| line.split_once(" | "));
    let theirs = lines.find(|(command, _)| *command == path);
    let is_theirs = theirs.is_some_and(|(_, flags)| flags.split(' ').any(|flag| flag == name));
    !is_theirs && !SKIP_CHECKS.contains(&name)
}

/// Whether the line has the flag, and does not turn it off.
fn is_given(flag: &Arg, matches: &ArgMatches) -> bool {
    let id = flag.get_id().as_str();
    let is_off = matches!(matches.try_get_one::<bool>(id), Ok(Some(false)));
    matches.value_source(id) == Some(ValueSource::CommandLine) && !is_off
}

#[cfg(test)]
mod tests {
    use etcdtool_client::base::mode::Mode;

    use crate::cli::{Parsed, parse};

    fn mode(line: &str) -> Mode {
        match parse(line.split(' ').map(Into::into).collect(), Mode::Etcdctl, false) {
            Parsed::Run(cli) => cli.behaviour,
            _ => panic!("{line} is wrong"),
        }
    }

    #[test]
    fn flags_of_etcdtool_select_the_native_command() {
        for line in [
            "member add m --peer-urls http://a:1 --dry-run",
            "--dry-run=true member remove 1",
            "member promote 1 --wait",
            "elect name --ttl 5",
            "put a b --if-absent",
            "get a -0",
            "del a --prefix --batched",
            "defrag --move-leader",
        ] {
            assert_eq!(mode(&format!("etcdctl {line}")), Mode::Native, "{line}");
        }
        for line in [
            "member add m --peer-urls http://a:1 --learner",
            "member remove 1 --yes --force -o json -q --retries 1",
            "member remove 1 --dry-run=false",
            "endpoint --cluster status",
            "lock name --ttl 5",
            "del --all --prefix a",
            "defrag --move-leader=false",
        ] {
            assert_eq!(mode(&format!("etcdctl {line}")), Mode::Etcdctl, "{line}");
        }
    }
}
