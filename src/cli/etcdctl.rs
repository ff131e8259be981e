//! Chooses how a command works under the name `etcdctl`.

use std::pin::Pin;

use etcdtool_client::base::Outcome;
use etcdtool_client::base::mode::Mode;

use super::{Command, help_of};
use crate::commands::auth::AuthCommand;
use crate::commands::auth::role::RoleCommand;
use crate::commands::auth::user::UserCommand;
use crate::commands::cluster::member::MemberCommand;
use crate::commands::lease::LeaseCommand;
use crate::commands::local::version::VersionOutput;
use crate::commands::maintenance::check::CheckCommand;
use crate::commands::maintenance::endpoint::EndpointCommand;
use crate::commands::maintenance::snapshot::SnapshotCommand;
use crate::etcdctl::{
    self, alarm, auth, check, downgrade, endpoint, kv, lease, lock, make_mirror, member,
    move_leader, snapshot, txn, watch,
};
use crate::output::Printer;
use crate::settings::context::Context;

/// Runs the command as etcdctl does. Commands that are not listed here use the native
/// implementation.
pub(super) fn run<'a>(
    command: &'a Command,
    cx: &'a Context,
    printer: &'a mut Printer,
) -> Pin<Box<dyn Future<Output = etcdctl::Result> + 'a>> {
    match command {
        Command::Get(args) => Box::pin(kv::get(args, cx, printer)),
        Command::Put(args) => Box::pin(printer.run(kv::put(args, cx))),
        Command::Del(args) => Box::pin(kv::del(args, cx, printer)),
        Command::Watch(args) => Box::pin(watch::run(args, cx, printer)),
        Command::MakeMirror(args) => Box::pin(make_mirror::run(args, cx, printer)),
        Command::Txn(args) => Box::pin(txn::run(args, cx, printer)),
        Command::Endpoint(args) => match &args.command {
            EndpointCommand::Health(_) => Box::pin(endpoint::health(args, cx, printer)),
            EndpointCommand::Status(_) => Box::pin(endpoint::status(args, cx, printer)),
            EndpointCommand::Hashkv(own) => Box::pin(endpoint::hashkv(own, args, cx, printer)),
        },
        Command::Alarm(command) => Box::pin(alarm::run(command, cx, printer)),
        Command::Defrag(args) => Box::pin(endpoint::defrag(args, cx, printer)),
        Command::Snapshot(SnapshotCommand::Save(args)) => {
            Box::pin(snapshot::save(args, cx, printer))
        }
        Command::Check(CheckCommand::Perf(args)) => Box::pin(check::perf(args, cx, printer)),
        Command::Check(CheckCommand::Datascale(args)) => {
            Box::pin(check::datascale(args, cx, printer))
        }
        Command::Version(_) => {
            Box::pin(printer.run(async { Ok(VersionOutput::with_server(None)) }))
        }
        Command::Help(args) if help_of(&args.command, Mode::Etcdctl, false).is_none() => {
            Box::pin(async { unknown_topic(&args.command, cx) })
        }
        Command::Auth(AuthCommand::Enable(_)) => Box::pin(printer.run(auth::enable(cx))),
        Command::User(UserCommand::Add(args)) => Box::pin(auth::add_user(args, cx, printer)),
        Command::User(UserCommand::Passwd(args)) => {
            Box::pin(auth::change_password(args, cx, printer))
        }
        Command::User(UserCommand::Delete(args)) => {
            Box::pin(printer.run(auth::delete_user(args, cx)))
        }
        Command::User(UserCommand::RevokeRole(args)) => {
            Box::pin(printer.run(auth::revoke_role(args, cx)))
        }
        Command::Role(RoleCommand::GrantPermission(args)) => {
            Box::pin(printer.run(auth::grant_permission(args, cx)))
        }
        Command::Role(RoleCommand::RevokePermission(args)) => {
            Box::pin(printer.run(auth::revoke_permission(args, cx)))
        }
        Command::Downgrade(command) => Box::pin(downgrade::run(command, cx, printer)),
        Command::Member(MemberCommand::Add(args)) => Box::pin(member::add(args, cx, printer)),
        Command::Member(MemberCommand::Remove(args)) => Box::pin(member::remove(args, cx, printer)),
        Command::Member(MemberCommand::Update(args)) => Box::pin(member::update(args, cx, printer)),
        Command::Member(MemberCommand::Promote(args)) => {
            Box::pin(member::promote(args, cx, printer))
        }
        Command::MoveLeader(args) => Box::pin(move_leader::run(args, cx, printer)),
        Command::Lease(LeaseCommand::Grant(args)) => Box::pin(printer.run(lease::grant(args, cx))),
        Command::Lease(LeaseCommand::Revoke(args)) => {
            Box::pin(printer.run(lease::revoke(args, cx)))
        }
        Command::Lease(LeaseCommand::Timetolive(args)) => {
            Box::pin(printer.run(lease::timetolive(args, cx)))
        }
        Command::Lease(LeaseCommand::KeepAlive(args)) => {
            Box::pin(lease::keep_alive(args, cx, printer))
        }
        Command::Lock(args) => Box::pin(lock::lock(args, cx, printer)),
        Command::Elect(args) => Box::pin(lock::elect(args, cx, printer)),
        _ => Box::pin(async { Ok(command.run(cx, printer).await?) }),
    }
}

/// Whether the command waits for a server without a timeout.
pub(super) fn has_no_timeout(command: &Command) -> bool {
    match command {
        Command::Lock(_) | Command::Elect(_) | Command::User(_) | Command::Role(_) => true,
        Command::Snapshot(_) | Command::Check(_) => true,
        Command::Lease(command) => {
            matches!(command, LeaseCommand::Timetolive(_) | LeaseCommand::List(_))
        }
        _ => false,
    }
}

/// Whether the command prompts for another secret before the password of the calling user.
pub(super) fn asks_first(command: &Command) -> bool {
    let is_user =
        |command: &UserCommand| matches!(command, UserCommand::Add(_) | UserCommand::Passwd(_));
    matches!(command, Command::User(command) if is_user(command))
}

/// Reports an unknown help topic. As in etcdctl, the exit code is still 0.
fn unknown_topic(command: &[String], cx: &Context) -> etcdctl::Result {
    let words = command.iter().map(|word| format!("`{word}`")).collect::<Vec<_>>().join(" ");
    cx.reporter().line(&format!("Unknown help topic [{words}]"));
    Ok(Outcome::DONE)
}
