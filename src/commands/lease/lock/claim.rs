//! The common part of `lock` and `elect`: acquires a claim, holds it while a command runs or until
//! a signal, releases it.

use std::ffi::OsString;
use std::io;
use std::time::Duration;

use clap::Args;
use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::error::{Kind, Reason, ServerError, Stage};
use etcdtool_client::base::golang::duration;
use etcdtool_client::base::process::{self, Job, OnHangup, Signals};
use etcdtool_client::base::{Outcome, env, go_duration, printable};
use etcdtool_client::concurrency::{self, DEFAULT_TTL, QueueEntry, Session};
use etcdtool_client::{Error, Result};
use tokio::time;

use crate::commands::kv::get::output::GetOutput;
use crate::output::{Printer, wants_structure};
use crate::settings::context::Context;
use crate::settings::options::os_string;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ClaimKind {
    Lock,
    Leadership,
}

/// How long the command gets to exit after the claim is lost. Another client may already be running
/// its own command.
const TERMINATION_TIMEOUT: Duration = Duration::from_secs(3);
const LOST_HINT: &str =
    "another client may hold it by now: check the state of your work before you try again";

#[derive(Args, Clone, Copy, Debug)]
pub(crate) struct ClaimOptions {
    /// Give up after DURATION with exit code 5; 0 tries once
    #[arg(long, value_name = "DURATION", num_args = 0..=1, value_parser = duration::parse_time)]
    pub(crate) wait: Option<Duration>,
}

pub(crate) struct Claim<'a> {
    pub(crate) cx: &'a Context,
    pub(crate) kind: ClaimKind,
    pub(crate) name: Vec<u8>,
    /// The value of the key, which other candidates see.
    pub(crate) value: Vec<u8>,
    /// The lease's TTL in seconds.
    pub(crate) ttl: i64,
    /// Maximum time to wait for the claim; None for no limit.
    pub(crate) wait: Option<Duration>,
    /// Runs while the claim is held. Without a command, the claim is held until a signal.
    pub(crate) command: &'a [OsString],
    /// Selects the revision that the command gets in `ETCD_LOCK_REV`.
    pub(crate) revision: fn(&QueueEntry) -> i64,
}

impl Claim<'_> {
    pub(crate) async fn run(&self, printer: &mut Printer) -> Result<Outcome> {
        if self.ttl <= 0 {
            self.cx.reporter().status(&format!(
                "--ttl {} is not positive: using {DEFAULT_TTL} seconds",
                self.ttl
            ));
        }
        match self.command {
            [] => printer.check::<GetOutput>()?,
            command => process::check_command(command)?,
        }

        let mut signals = Signals::for_command()?;
        let mut session = Session::new(self.cx.endless_connection())?;
        let acquired = signals.until_signal(self.acquire(&mut session)).await;
        let ended = match acquired {
            Ok(place) => self.hold(&place, &session, &mut signals, printer).await,
            Err(error) if error.is_signal() => Err(error),
            Err(error) => return Err(self.not_acquired(error, session.close().await)),
        };

        // Ignore further signals during the release, because a signal is often sent more than once.
        match (ended, session.close().await) {
            (Ok(Outcome::DONE), Ok(false)) => {
                let message = format!("the {self} was lost before it was released");
                Err(Error::new(Kind::OutcomeUnknown, message)
                    .with_reason(Reason::LeaseNotFound)
                    .hint(LOST_HINT))
            }
            // The key's deletion can be noticed before the lease's end, so only the failed
            // revocation shows the reason.
            (Err(error), Ok(false)) if error.kind() == Kind::OutcomeUnknown => {
                Err(error.with_reason(Reason::LeaseNotFound))
            }
            (ended, Ok(_)) => ended,
            (Ok(Outcome::DONE), Err(error)) => Err(self.not_released(Kind::OutcomeUnknown, &error)),
            (ended, Err(error)) => {
                let message = self.not_released(error.kind(), &error).to_string();
                self.cx.reporter().status(&message);
                ended
            }
        }
    }

    fn requested_ttl(&self) -> i64 {
        if self.ttl > 0 { self.ttl } else { DEFAULT_TTL }
    }

    pub(super) async fn acquire(&self, session: &mut Session) -> Result<QueueEntry> {
        session.connection().require_one_cluster().await?;
        session.open(self.requested_ttl()).await.map_err(|error| self.named_in(error))?;
        let session = &*session;

        // NotFound can only refer to this claim's own lease or key, so report the lease as lost.
        let explain = |error: Error| match error.kind() {
            Kind::NotFound => self.lost_while_waiting(&error),
            _ => self.named_in(error),
        };
        let joined = concurrency::join(session, &self.name, &self.value).await;
        let mut place = joined.map_err(explain)?;
        let Some(holder) = &place.holder else {
            return Ok(place);
        };

        let mut has_warned = false;
        let mut check_blocker = |blocker: &PbKeyValue| {
            if blocker.lease == 0 && !has_warned {
                has_warned = true;
                self.warn_of_data(&blocker.key);
            }
        };
        check_blocker(holder);
        let key = printable(&holder.key);
        let holder = match super::holder::of(&holder.value) {
            Some(client) => format!("{key} ({client})"),
            None => key.into_owned(),
        };
        if self.wait != Some(Duration::ZERO) {
            self.cx.reporter().status(&format!("waiting for the {self}: {holder} holds it"));
        }

        let timeout = async {
            match self.wait {
                Some(limit) => time::sleep(limit).await,
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            biased;
            waited = place.wait_behind(session, check_blocker) => waited.map_err(explain)?,
            why = session.lost() => return Err(self.lost_while_waiting(&why)),
            () = timeout => return Err(self.still_held(&holder)),
        }
        Ok(place)
    }

    /// Names the claim in a refusal by etcd, which would only mention a transaction or a lease.
    fn named_in(&self, error: Error) -> Error {
        match error.server_error() {
            None | Some(ServerError::Kine) => error,
            // The first line of a denial would name the queue's keys, which the user has never
            // typed.
            Some(ServerError::PermissionDenied) if error.missing_name().is_none() => {
                error.with_headline(format!("cannot acquire the {self}"))
            }
            // Keep a first line that already names something, such as a failed login.
            Some(_) if error.headline() != error.message() => error,
            Some(_) => error.with_headline(format!("cannot acquire the {self}")),
        }
    }

    /// The error when `--wait` is over. `holder` names the client that has the claim.
    fn still_held(&self, holder: &str) -> Error {
        let message = match self.wait {
            Some(limit) if !limit.is_zero() => {
                format!("the {self} is still held by another client after {}", go_duration(limit))
            }
            _ => format!("the {self} is held by another client"),
        };
        Error::new(Kind::ConditionNotMet, format!("{message}: {holder}"))
            .with_reason(Reason::LockHeld)
    }

    /// Warns of a key without a lease in the queue, which never expires. `--quiet` does not hide
    /// the warning, because a cron job would otherwise be skipped forever in silence.
    fn warn_of_data(&self, key: &[u8]) {
        self.cx.reporter().warn_always(&format!(
            "'{}' has no lease, so it is probably data; it blocks the {self} for as long as it exists: use a name that has no data under it",
            printable(key)
        ));
    }

    async fn hold(
        &self,
        place: &QueueEntry,
        session: &Session,
        signals: &mut Signals,
        printer: &mut Printer,
    ) -> Result<Outcome> {
        if self.command.is_empty() {
            let mut response = place.read(session).await?;
            if response.kvs.is_empty() {
                return Err(self.lost(&Error::new(Kind::NotFound, "its key was deleted")));
            }
            // Scripts take the text for the lock's key, so leave out the holder.
            if self.kind == ClaimKind::Lock && !wants_structure(printer.format()) {
                response.kvs.iter_mut().for_each(|kv| kv.value.clear());
            }
            printer.print(&GetOutput::from(response))?;
            printer.require_written()?;
            let lost = async { Err(self.lost(&wait_until_lost(place, session).await)) };
            return signals.until_signal(lost).await;
        }
        let mut job = self.start_command(place)?;
        // If this process is killed, at least two thirds of the TTL are left, so the command ends
        // before another client gets the claim.
        let ttl = Duration::from_secs(self.requested_ttl().unsigned_abs());
        job.guard(TERMINATION_TIMEOUT.min(ttl / 3));
        tokio::select! {
            code = job.supervise(signals, OnHangup::Stop) => {
                code.map(Outcome::exit_code).map_err(|error| process_failed(&error))
            }
            why = wait_until_lost(place, session) => {
                let ended = job.terminate(TERMINATION_TIMEOUT).await;
                ended.map_err(|error| process_failed(&error))?;
                Err(self.lost(&why))
            }
        }
    }

    fn start_command(&self, place: &QueueEntry) -> Result<Job> {
        let [program, arguments @ ..] = self.command else {
            return Err(Error::usage("no command"));
        };
        self.cx.lend_terminal();
        let mut command = self.cx.user_command(program, arguments);
        let revision = (self.revision)(place).to_string();
        let variables = [(env::LOCK_KEY, os_string(&place.key)?), (env::LOCK_REV, revision.into())];
        command.envs(variables);
        Job::spawn_supervised(&mut command, self.cx.reporter()).map_err(|error| {
            Error::failed(format!("cannot run {}", program.to_string_lossy()))
                .because(&process_failed(&error))
        })
    }

    fn lost(&self, why: &Error) -> Error {
        let message = match self.command.first() {
            Some(program) => {
                let program = program.to_string_lossy();
                format!("the {self} was lost, and {program} was terminated")
            }
            None => format!("the {self} was lost"),
        };
        because(Error::new(Kind::OutcomeUnknown, message), why).hint(LOST_HINT)
    }

    fn lost_while_waiting(&self, why: &Error) -> Error {
        let message = format!("the lease was lost while waiting for the {self}");
        let kind = match why.kind() {
            Kind::Unreachable => Kind::Unreachable,
            _ => Kind::Failed,
        };
        because(Error::new(kind, message), why)
    }

    /// The error for a failed acquisition. `closed` is the result of revoking the lease; if that
    /// succeeded, the claim is not held.
    pub(super) fn not_acquired(&self, error: Error, closed: Result<bool>) -> Error {
        match closed {
            // Ignore a failed revocation on kine, because nothing was written and its leases are
            // only numbers.
            _ if error.is(ServerError::Kine) => error,
            // Exit code 8 would tell a script that the command has run.
            Err(unrevoked) => self.not_released(Kind::Unreachable, &unrevoked).because(&error),
            Ok(_) if error.kind() == Kind::OutcomeUnknown => {
                let message = format!("cannot acquire the {self}; its lease was revoked");
                Error::new(Kind::Unreachable, message).because(&error)
            }
            Ok(false) if error.kind() == Kind::Failed => error.with_reason(Reason::LeaseNotFound),
            Ok(_) => error,
        }
    }

    fn not_released(&self, kind: Kind, unrevoked: &Error) -> Error {
        let reason = unrevoked.message();
        let ttl = self.ttl;
        let message = format!("{reason}: the {self} may stay held for {ttl} s");
        let error = Error::new(kind, message).because(unrevoked);
        match unrevoked.hint_message() {
            Some(advice) => error.hint(advice),
            None => error,
        }
    }
}

impl std::fmt::Display for Claim<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let kind = match self.kind {
            ClaimKind::Lock => "lock",
            ClaimKind::Leadership => "leadership of",
        };
        write!(f, "{kind} '{}'", printable(&self.name))
    }
}

async fn wait_until_lost(place: &QueueEntry, session: &Session) -> Error {
    tokio::select! {
        why = session.lost() => why,
        () = place.gone(session) => {
            Error::new(Kind::NotFound, "its key was deleted, or its lease is gone")
        }
    }
}

fn process_failed(error: &io::Error) -> Error {
    Error::failed("running a process failed").local_cause(error.to_string())
}

fn because(error: Error, why: &Error) -> Error {
    let stage = match why.kind() {
        Kind::Unreachable => Stage::Timeout,
        _ => Stage::ServerRefusal,
    };
    error.cause(stage, None, why.message()).because(why)
}
