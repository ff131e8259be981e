//! `lock` and `elect`: the command gets neither standard input nor signals, and it continues if the
//! lock is lost.

use std::ffi::{OsStr, OsString};
use std::pin::pin;
use std::process::Stdio;

use etcdtool_client::Error;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::golang::ended;
use etcdtool_client::base::process::{self, Signal, Signals};
use etcdtool_client::base::{Outcome, env};
use etcdtool_client::concurrency::{self, DEFAULT_TTL, QueueEntry, Session};

use super::{Failure, Result};
use crate::commands::kv::get::output::GetOutput;
use crate::commands::lease::elect::{ElectArgs, observe};
use crate::commands::lease::lock::LockArgs;
use crate::output::{Printer, reader_gone};
use crate::settings::context::Context;
use crate::settings::options::{bytes_of, os_string};

pub async fn lock(args: &LockArgs, cx: &Context, printer: &mut Printer) -> Result {
    let claim = Claim {
        name: bytes_of(&args.name),
        value: Vec::new(),
        ttl: args.ttl,
        command: &args.command,
        expired: "session expired",
    };
    claim.run(cx, printer).await
}

pub async fn elect(args: &ElectArgs, cx: &Context, printer: &mut Printer) -> Result {
    let name = bytes_of(&args.name);
    match &args.proposal {
        None if args.listen => listen(&name, cx, printer).await,
        None => Err(Failure::usage("no proposal argument but -l not set")),
        Some(_) if args.listen => Err(Failure::usage("proposal given but -l is set")),
        Some(proposal) => {
            let claim = Claim {
                name,
                value: bytes_of(proposal),
                ttl: args.ttl,
                command: &[],
                expired: "elect: session expired",
            };
            claim.run(cx, printer).await
        }
    }
}

/// Shows each new leader until a signal. Like etcdctl, it outlasts any outage and any timeout.
async fn listen(name: &[u8], cx: &Context, printer: &mut Printer) -> Result {
    let mut show = printer.stream::<GetOutput>()?;
    let mut signals = Signals::for_command()?;
    let gone = pin!(reader_gone());
    let outcome = tokio::select! {
        signal = signals.next() => Ok(after(signal)),
        () = gone => return Err(Error::already_reported(Kind::ClosedPipe).into()),
        error = observe::show_leaders(name, cx.endless_connection(), None, cx, &mut show) => Err(error.into()),
    };
    show.end()?;
    outcome
}

/// A claim on a lock, or on leadership if its value is a proposal.
struct Claim<'a> {
    pub(crate) name: Vec<u8>,
    pub(crate) value: Vec<u8>,
    pub(crate) ttl: i64,
    pub(crate) command: &'a [OsString],
    /// The error if the lease is lost.
    expired: &'static str,
}

impl Claim<'_> {
    async fn run(&self, cx: &Context, printer: &mut Printer) -> Result {
        if self.command.is_empty() {
            printer.check::<GetOutput>()?;
        }
        let mut signals = Signals::for_command()?;
        let mut session = Session::new(cx.endless_connection())?;
        let ended = tokio::select! {
            place = self.acquire(&mut session) => match place {
                Ok(place) => self.hold(&place, &session, &mut signals, cx, printer).await,
                Err(failure) => Err(failure),
            },
            signal = signals.next() => match signal {
                Signal::Hangup => Ok(after(signal)),
                _ => Err(Failure::new("context canceled")),
            },
        };
        let released = session.close().await;
        let outcome = ended?;
        released?;
        Ok(outcome)
    }

    async fn acquire(&self, session: &mut Session) -> Result<QueueEntry> {
        let expired = |error: Error| match error.kind() {
            Kind::NotFound => Failure::new("mutex: session is expired"),
            _ => error.into(),
        };
        let ttl = if self.ttl > 0 { self.ttl } else { DEFAULT_TTL };
        // Like etcdctl, wait for a quorum without a time limit.
        while let Err(error) = session.open(ttl).await {
            if !is_unconfirmed(&error) {
                return Err(error.into());
            }
        }
        let session = &*session;
        let place = concurrency::join(session, &self.name, &self.value).await;
        let mut place = place.map_err(expired)?;
        tokio::select! {
            biased;
            waited = place.wait(session) => waited.map_err(expired)?,
            _ = session.lost() => return Err(Failure::new("mutex: session is expired")),
        }
        Ok(place)
    }

    async fn hold(
        &self,
        place: &QueueEntry,
        session: &Session,
        signals: &mut Signals,
        cx: &Context,
        printer: &mut Printer,
    ) -> Result {
        if let [program, arguments @ ..] = self.command {
            return execute(program, arguments, place, cx).await;
        }
        let key = place.read(session).await?;
        if key.kvs.is_empty() {
            return Err(Failure::new(self.expired));
        }
        printer.print(&GetOutput::from(key))?;
        printer.require_written()?;
        tokio::select! {
            signal = signals.next() => Ok(after(signal)),
            _ = session.lost() => Err(Failure::new(self.expired)),
        }
    }
}

/// Whether a write was sent, and the cluster has not confirmed it in time.
fn is_unconfirmed(error: &Error) -> bool {
    let mut stages = error.causes().iter().map(|cause| cause.stage);
    error.kind() == Kind::OutcomeUnknown
        && stages.any(|stage| matches!(stage, Stage::Timeout | Stage::Quorum))
}

/// The outcome after a signal. SIGHUP kills etcdctl, while it handles the other signals and exits
/// successfully.
fn after(signal: Signal) -> Outcome {
    match signal {
        Signal::Hangup => Outcome::exit_code(signal.exit_code()),
        _ => Outcome::DONE,
    }
}

async fn execute(
    program: &OsStr,
    arguments: &[OsString],
    place: &QueueEntry,
    cx: &Context,
) -> Result {
    let mut command = process::command(program, arguments);
    let variables = [
        (env::LOCK_KEY, os_string(&place.key)?),
        (env::LOCK_REV, place.revision.to_string().into()),
    ];
    for (name, value) in variables {
        // Do not override a variable that is already set, for example by an enclosing lock.
        if cx.environment().of_enclosing_lock(name).is_none() {
            command.env(name, value);
        }
    }
    let ended = command.stdin(Stdio::null()).status().await;
    let status = ended.map_err(|error| Failure::new(ended::not_started(program, &error)))?;
    if status.success() {
        return Ok(Outcome::DONE);
    }
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    Err(Failure::new(ended::status(status)).with_code(code.unwrap_or(u8::MAX)))
}
