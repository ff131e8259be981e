//! The one loop that defragments members, for `defrag`, `space reclaim` and `--auto-defrag`.

use std::time::{Duration, Instant};

use etcd_client::proto::PbStatusResponse;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{counted, go_duration, printable};
use etcdtool_client::{Error, Result};
use etcdtool_cluster::comparison;
use etcdtool_cluster::defragmentation::{DefragTarget, DefragTargets, Defragmented, OtherRuns};

use super::leadership::HandoverOptions;
use super::{add, space, with_cause_and_hint};
use crate::output::readable_duration;
use crate::settings::context::Context;

/// What happens to a member's progress line on a terminal when the member is done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::commands) enum ProgressLine {
    /// The line is erased, and the caller prints the result in its place.
    Temporary,
    /// The line stays.
    Permanent,
}

/// How to defragment members, one at a time.
pub(in crate::commands) struct Sequence {
    pub(super) keeps_going: bool,
    /// A member that takes longer counts as a failure.
    pub(super) timeout: Option<Duration>,
    pub(super) progress: ProgressLine,
    pub(super) handover: HandoverOptions,
    /// Whether the command has changed anything so far.
    pub(super) has_changed: bool,
}

impl Sequence {
    /// For a command that has already written or compacted.
    pub(in crate::commands) const AFTER_CHANGE: Self = Self {
        keeps_going: false,
        timeout: None,
        progress: ProgressLine::Permanent,
        handover: HandoverOptions::NEVER,
        has_changed: true,
    };

    pub(in crate::commands) fn with_handover(self, handover: HandoverOptions) -> Self {
        Self { handover, ..self }
    }

    /// Defragments the members. `prepare` runs before each one, and `report` gets each result with
    /// its duration. The members in `targets.failed` fail the command at the end.
    pub(in crate::commands) async fn run(
        mut self,
        targets: DefragTargets,
        other_runs: &OtherRuns<'_>,
        prepare: impl AsyncFn(&DefragTarget) -> Result<()>,
        mut report: impl FnMut(DefragTarget, Result<PbStatusResponse>, Duration) -> Result<()>,
        cx: &Context,
    ) -> Result<()> {
        let mut signals = Signals::for_command()?;
        let count = targets.members.len();
        let mut failures = targets.failed;
        let mut members = targets.members.into_iter().zip(1..);
        let mut slowest = None;

        for (target, number) in members.by_ref() {
            let prepare_and_step_down = async {
                prepare(&target).await?;
                Box::pin(self.handover.step_down(&target, slowest, other_runs, cx)).await
            };
            let prepared = signals.until_signal(prepare_and_step_down).await;
            prepared.map_err(|error| self.with_exit_code(error))?;
            let name = target.label().to_owned();
            let start = Instant::now();
            let waited_before = other_runs.waited();

            let place = (number, count);
            let done = defragment_one(&target, place, self.progress, other_runs, &mut signals, cx);
            let done = match done.await {
                Err(error) if error.is_signal() => return Err(error),
                Err(error) => Err(error),
                Ok(Defragmented { status, request_time }) => {
                    slowest = slowest.max(request_time);
                    Ok(status)
                }
            };
            // Leave out the time of other runs, which would otherwise count against --timeout.
            let took = start.elapsed().saturating_sub(other_runs.waited() - waited_before);
            // A member is called unhealthy only after its defragmentation.
            self.has_changed |= done.as_ref().err().is_none_or(|it| it.kind() == Kind::Unhealthy);

            let failure = match (&done, self.timeout) {
                (Err(error), _) => Some(error.clone()),
                (Ok(_), Some(limit)) if took > limit => Some(too_slow(&name, took, limit)),
                _ => None,
            };
            report(target, done, took)?;
            if let Some(failure) = failure {
                failures.push((name, failure));
                if !self.keeps_going {
                    break;
                }
            }
        }

        let left: Vec<_> = members.map(|(target, _)| target.label().to_owned()).collect();
        check_failures(&failures, &left).map_err(|error| self.with_exit_code(error))
    }

    fn with_exit_code(&self, error: Error) -> Error {
        if self.has_changed { after_change(error) } else { error }
    }
}

/// Fails if any member has failed. `left` names the members that were not started.
fn check_failures(failures: &[(String, Error)], left: &[String]) -> Result<()> {
    let unknown = failures.iter().find(|(_, error)| error.kind() == Kind::OutcomeUnknown);
    let Some((_, decisive)) = unknown.or(failures.first()) else {
        return Ok(());
    };

    let names: Vec<_> = failures.iter().map(|(name, _)| name.as_str()).collect();
    let mut message = format!("defragmenting failed on {}", names.join(", "));
    if matches!(decisive.kind(), Kind::OutcomeUnknown | Kind::Unhealthy) {
        message = format!("{message}: {}", decisive.message());
    }
    let error = failures.iter().fold(Error::new(decisive.kind(), message), add);
    Err(if left.is_empty() {
        error
    } else {
        error.hint(format!("not attempted: {}", left.join(", ")))
    })
}

/// Replaces exit code 3 with 6, because 3 promises that nothing was changed.
pub(in crate::commands) fn after_change(error: Error) -> Error {
    if error.kind() != Kind::Unreachable {
        return error;
    }
    with_cause_and_hint(Error::new(Kind::Unhealthy, error.message()), &error)
}

/// Fails if etcd will refuse to defragment for this user. Call it before dropping any history.
pub(in crate::commands) async fn require_permission(cx: &Context) -> Result<()> {
    let Some(denial) = comparison::find_root_denial(&cx.connection_after_prompt()).await else {
        return Ok(());
    };
    let message = "only a user with the root role can defragment: nothing was changed";
    Err(with_cause_and_hint(Error::new(Kind::Refused, message), &denial))
}

/// Defragments member `number` of `count`. A signal ends the command, but the member carries on.
async fn defragment_one(
    target: &DefragTarget,
    (number, count): (usize, usize),
    progress: ProgressLine,
    other_runs: &OtherRuns<'_>,
    signals: &mut Signals,
    cx: &Context,
) -> Result<Defragmented> {
    let check_health = async || target.check_health(cx.connector()).await;
    signals.until_signal(other_runs.when_idle(check_health)).await?;

    let name = target.label();
    let space = space(&target.status);
    let line = format!("{name} ({number} of {count}): defragmenting {space}");
    let reporter = cx.reporter();
    let is_temporary =
        progress == ProgressLine::Temporary && reporter.is_terminal() && reporter.shows_status();
    let live = is_temporary.then(|| reporter.live());
    match &live {
        Some(live) => live.say(printable(line.as_bytes())),
        None => reporter.status(&line),
    }

    let done = signals.until_signal(target.defragment(other_runs, cx.connector())).await;
    drop(live);
    if done.as_ref().is_err_and(Error::is_signal) {
        reporter.status(&format!(
            "{name} keeps defragmenting in the background: this cannot be stopped"
        ));
        if number < count {
            let others = counted(count - number, "member was", "members were");
            reporter.problem(&format!(
                "interrupted: {others} not defragmented; run the same command again when {name} responds"
            ));
        }
    }
    done
}

fn too_slow(name: &str, took: Duration, limit: Duration) -> Error {
    let message =
        format!("it took {}, longer than {}", readable_duration(took), go_duration(limit));
    let name = Some(name.to_owned());
    Error::timed_out("too slow").cause(Stage::Timeout, name, message)
}
