//! `put --keep-alive`: a key that exists while a command runs, or until a signal.
//!
//! Only the first write can replace a value; later writes require the key to be absent. The key is
//! deleted only by revoking the lease, so a key that another client has taken over is left alone.

use std::io;
use std::time::Duration;

use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::base::process::{Job, OnHangup, Signals};
use etcdtool_client::base::{Outcome, printable};
use etcdtool_client::concurrency::Session;
use etcdtool_client::kv::{CompareTarget, PutRequest, missing_in_kine};
use etcdtool_client::{Error, Result};
use tokio::time::sleep;

use super::output::PutOutput;
use super::{PutArgs, put_if, show};
use crate::commands::kv::shared::condition;
use crate::commands::kv::shared::fence::FenceOptions;
use crate::output::Printer;
use crate::settings::context::Context;

/// Maximum interval between two reads of the key; less for a short TTL.
const MAX_INTERVAL: Duration = Duration::from_secs(5);

pub(super) async fn run(
    args: &PutArgs,
    request: PutRequest,
    ttl: i64,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let mut signals = Signals::for_command()?;
    let session = Session::new(cx.endless_connection())?;
    let lease = session.id();
    let mut registration =
        Registration { cx, session, request: PutRequest { lease, ..request }, ttl };
    let ended = registration.hold(args, &mut signals, printer).await;
    // Skip the revocation on kine, because nothing was written and its leases are only numbers.
    if ended.as_ref().is_err_and(|error| error.is(ServerError::Kine)) {
        return ended;
    }
    let key = printable(&registration.request.key);
    // Ignore further signals during the revocation, because a signal is often sent more than once.
    let Err(unrevoked) = registration.session.close().await else {
        return ended;
    };
    let unrevoked = unrevoked.about(&format!("'{key}' may remain for {ttl} s"));
    if matches!(ended, Ok(Outcome::DONE)) {
        return Err(unrevoked);
    }
    cx.reporter().warn(&unrevoked.summary());
    ended
}

struct Registration<'a> {
    cx: &'a Context,
    /// Reuses its lease ID after losing the lease, so that a key that survived an outage is still
    /// recognized as ours.
    session: Session,
    request: PutRequest,
    /// The lease's TTL in seconds.
    ttl: i64,
}

/// The result of a check of the key.
enum Found {
    Ours,
    Restored,
    Taken,
}

impl Registration<'_> {
    /// Writes the key, and keeps it until the command ends or a signal arrives.
    async fn hold(
        &mut self,
        args: &PutArgs,
        signals: &mut Signals,
        printer: &mut Printer,
    ) -> Result<Outcome> {
        let put = signals.until_signal(self.register(args)).await?;
        // Standard output belongs to the command, so print the result only if there is no command
        // or the write was refused.
        if args.command.is_empty() || !put.written {
            show(args, put, printer)?;
            printer.require_written()?;
        }
        let [program, arguments @ ..] = args.command.as_slice() else {
            return tokio::select! {
                signal = signals.next() => Err(signal.into()),
                never = self.keep() => never,
            };
        };
        let failed = |error: io::Error| {
            let message = format!("cannot run {}", program.to_string_lossy());
            Error::failed(message).local_cause(error.to_string())
        };
        self.cx.lend_terminal();
        let mut command = self.cx.user_command(program, arguments);
        let mut job = Job::spawn_supervised(&mut command, self.cx.reporter()).map_err(failed)?;
        tokio::select! {
            code = job.supervise(signals, OnHangup::Forward) => code.map(Outcome::exit_code).map_err(failed),
            never = self.keep() => never,
        }
    }

    async fn register(&mut self, args: &PutArgs) -> Result<PutOutput> {
        self.session.connection().require_one_cluster().await?;
        self.session.open(self.ttl).await?;
        let connection = self.session.connection().with_command_timeout();
        if connection.is_kine().await {
            return Err(missing_in_kine("renewing a lease", connection.endpoint()));
        }
        let fence = FenceOptions::default();
        put_if(&connection, &self.request, &args.conditions(), &fence).await
    }

    /// Writes the key again whenever it is absent. Reports each problem once.
    async fn keep(&mut self) -> ! {
        let interval = MAX_INTERVAL.min(Duration::from_secs(self.ttl.unsigned_abs()) / 3);
        let key = printable(&self.request.key).into_owned();
        let reporter = self.cx.reporter();
        let mut is_lost = false;
        let mut reported = None;

        loop {
            tokio::select! {
                why = self.session.lost(), if !is_lost => {
                    reporter.warn(&format!("the lease of '{key}' was lost: {}", why.summary()));
                    is_lost = true;
                }
                () = sleep(interval) => {}
            }

            let found = async {
                if is_lost {
                    self.session.open(self.ttl).await?;
                    is_lost = false;
                }
                self.restore().await
            };
            let problem = match found.await {
                Ok(Found::Ours) => None,
                Ok(Found::Restored) => {
                    reporter.status(&format!("'{key}' was missing; recreated it"));
                    None
                }
                Ok(Found::Taken) => Some(format!(
                    "another client has written '{key}': waiting until that key is deleted"
                )),
                Err(error) => {
                    // NotFound means that the lease is gone, so reopen it without waiting for the
                    // next renewal to fail.
                    is_lost |= error.kind() == Kind::NotFound;
                    Some(format!("cannot check or restore '{key}': {}", error.summary()))
                }
            };

            if problem != reported
                && let Some(warning) = &problem
            {
                reporter.warn(warning);
            }
            reported = problem;
        }
    }

    /// Writes the key if it is absent.
    async fn restore(&self) -> Result<Found> {
        let connection = self.session.connection().with_command_timeout();
        let key = self.request.key.as_slice();
        // Read first, because a transaction that contains a write would be appended to every
        // member's log on each check.
        let mut present = connection.kv().await?.get(key, None).await?.0.kvs.pop();
        if present.is_none() {
            let absent = [condition::equal(key, CompareTarget::CreateRevision(0))];
            let put = put_if(&connection, &self.request, &absent, &FenceOptions::default()).await?;
            present = put.present.map(|kv| kv.0);
        }
        Ok(match present {
            None => Found::Restored,
            Some(kv) if kv.lease == self.request.lease => Found::Ours,
            Some(_) => Found::Taken,
        })
    }
}
