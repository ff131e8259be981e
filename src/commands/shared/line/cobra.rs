//! Makes clap accept what cobra accepts.

use std::any::TypeId;
use std::ffi::OsString;

use clap::{Arg, ArgAction, Command};
use etcdtool_client::base::golang::{boolean, integer};
use etcdtool_client::base::mode::Mode;

use super::values;
use crate::settings::options::{LeaseArgument, etcdctls_lease_id};

/// Makes a command and its subcommands parse like cobra: flags may be repeated (the last one wins),
/// take any next word as their value, and `=false` turns a switch off.
pub fn like_cobra(command: Command, mode: Mode) -> Command {
    command
        .args_override_self(true)
        .mut_args(|it| argument(it, mode))
        // Only the root has a help command, so that `end he` is `endpoint health`.
        .mut_subcommands(|command| like_cobra(command.disable_help_subcommand(true), mode))
}

fn argument(argument: Arg, mode: Mode) -> Arg {
    let argument = values::unmarking(argument);
    let argument = match argument.get_id().as_str() {
        "lease" | "lease_id" if mode.is_drop_in() => argument.value_parser(etcdctls_lease_id),
        "leases" if mode.is_drop_in() => argument
            .action(ArgAction::Set)
            .num_args(1)
            .value_parser(|text: &str| etcdctls_lease_id(text).map(LeaseArgument::Id)),
        "lease_or_key" if mode.is_drop_in() => argument
            .value_name("LEASE_ID")
            .value_parser(|text: &str| etcdctls_lease_id(text).map(|_| OsString::from(text))),
        // etcdctl's TTLs are plain numbers of seconds. Our own TTL arguments have another type, so
        // they keep their parser.
        "ttl" if mode.is_drop_in() && is_integer(&argument) => {
            argument.value_parser(integer::parse)
        }
        _ => argument,
    };

    if argument.is_positional() {
        return argument;
    }
    match argument.get_action() {
        ArgAction::SetTrue => argument
            .action(ArgAction::Set)
            .num_args(0..=1)
            .require_equals(true)
            .default_value("false")
            .default_missing_value("true")
            .hide_default_value(true)
            .value_name("BOOL")
            .value_parser(boolean::switch),
        ArgAction::Set if needs_value(&argument) => argument.allow_hyphen_values(true),
        _ => argument,
    }
}

fn is_integer(argument: &Arg) -> bool {
    argument.get_value_parser().type_id() == TypeId::of::<i64>()
}

/// Whether the flag takes any next word as its value, even one that looks like a flag.
pub fn needs_value(flag: &Arg) -> bool {
    let is_optional = flag.get_num_args().is_some_and(|it| it.min_values() == 0);
    !is_optional && !flag.is_require_equals_set()
}
