//! `health`: one verdict for the whole cluster.

mod advice;
pub mod output;
pub mod probe;
mod threshold;

use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::builder::PossibleValuesParser;
use clap::{Args, ValueEnum};
use etcdtool_backups::Address;
use etcdtool_backups::catalog::Location;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::exit::nagios;
use etcdtool_client::base::files::Draft;
use etcdtool_client::{Error, Result};
use etcdtool_cluster::health::{
    self, Check, Finding, Level, Observation, ProblemKind, Scope, Verdict,
};
use tokio::time::{Instant, sleep};

use self::output::HealthOutput;
use self::probe::Probe;
use self::threshold::Limit;
use crate::commands::shared::checked;
use crate::commands::shared::overwrite::{Content, OverwriteOptions};
use crate::output::{Printer, go_duration};
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::OutputChoice::{Auto, Metrics, Plain, Table};
use crate::settings::options::{MetricsOptions, location, not_negative};

const EXAMPLES: &str = "\
Examples:
  etcdtool health --members 3 --wait 5m --exclude versions   # in CI
  etcdtool health
  etcdtool health --fail-on critical -o json
  etcdtool health --threshold space=60%,certificates=7d
  etcdtool health -o table             # all checks with their values
  etcdtool health --sample 0           # faster, without rates and percentiles
  etcdtool health -o metrics > etcd.prom
  etcdtool health --exit-codes nagios
  etcdtool health --save bundle.json   # then elsewhere: --from bundle.json
  etcdtool health --live --endpoints 127.0.0.1:2379

The first line is the verdict: healthy, degraded, unhealthy or unknown. Each finding follows on
its own line. Exits with 0 if the cluster is healthy, 6 if not, 7 if it refuses the login. The
verdict is unknown if the quorum, a whole member, or the --deep check could not be measured.
`etcdtool diagnose` finds the cause of a slow cluster.";

/// The pause between two measurements with --wait.
const PAUSE: Duration = Duration::from_millis(500);

/// Check the health of the whole cluster
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct HealthArgs {
    /// Exit with code 6 for findings of this level or worse
    #[arg(long, value_name = "LEVEL", default_value = "warn")]
    fail_on: FailOn,
    /// Show the findings of CHECK, but ignore them in the verdict
    ///
    /// Separate several checks with commas. `etcdtool help monitoring` describes them. The quorum
    /// cannot be excluded.
    #[arg(long, value_name = "CHECK", value_delimiter = ',', value_parser = excludable_check(), hide_possible_values = true)]
    exclude: Vec<String>,
    /// Set CHECK's warning limit, such as space=60%
    ///
    /// The checks are space (60% of the quota, or 60%:80% to also set the critical limit),
    /// certificates (7d before they expire), network (300ms for a round trip between members) and
    /// backups (8d since the newest one). Separate several limits with commas.
    #[arg(long, value_name = "CHECK=LIMIT", value_delimiter = ',', value_parser = Limit::parse, conflicts_with_all = ["live", "ready"])]
    threshold: Vec<Limit>,
    /// Fail unless the cluster has exactly N voting members
    ///
    /// Without this flag, a cluster that has shrunk to one member is healthy. Learners do not
    /// count.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..))]
    members: Option<u8>,
    /// Which exit codes to use
    #[arg(long, value_name = "CODES", default_value = "etcdtool")]
    exit_codes: ExitCodes,
    /// Wait until the cluster is healthy, for at most DURATION if given
    #[arg(long, value_name = "DURATION", num_args = 0..=1, value_parser = not_negative)]
    wait: Option<Option<Duration>>,
    /// Time between the two metrics samples; 0 skips rates and percentiles
    #[arg(long, value_name = "DURATION", default_value = "2s", value_parser = not_negative)]
    sample: Duration,
    #[command(flatten)]
    metrics: MetricsOptions,
    /// Also compare the members' data, which reads all of it
    #[arg(long)]
    deep: bool,
    /// Also check the age of the newest backup in DIR, made by 'backup create'
    #[arg(long, value_name = "DIR", value_parser = location(), value_hint = clap::ValueHint::AnyPath)]
    backups: Option<Address>,
    /// Save the measurements to FILE, without keys, values or secrets
    #[arg(long, value_name = "FILE")]
    save: Option<PathBuf>,
    #[command(flatten)]
    overwrite: OverwriteOptions,
    /// Check the measurements in FILE instead of a cluster
    #[arg(long, value_name = "FILE", conflicts_with_all = ["wait", "sample", "metrics_url", "deep", "backups", "save"])]
    from: Option<PathBuf>,
    /// Check only that one member responds, for a liveness probe
    ///
    /// The probe passes even without a quorum, or while the member is defragmenting. The latter
    /// needs the member's metrics, so add --metrics-url if the endpoint does not serve them.
    #[arg(long, conflicts_with_all = ["ready", "fail_on", "exclude", "members", "exit_codes", "wait", "sample", "deep", "backups", "save", "from"])]
    live: bool,
    /// Peer URL of the member, for --live [default: port 2380 if the endpoint has 2379]
    ///
    /// A member that has just started and is waiting for a quorum responds only on this URL.
    #[arg(long, value_name = "URL", requires = "live")]
    peer_url: Option<String>,
    /// Check only that one member serves requests, for a readiness probe
    ///
    /// The member must serve linearizable reads, and the CORRUPT alarm must not be raised.
    #[arg(long, conflicts_with_all = ["fail_on", "exclude", "members", "exit_codes", "wait", "sample", "metrics_url", "deep", "backups", "save", "from"])]
    ready: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum FailOn {
    /// The cluster is degraded, unhealthy or unknown
    Warn,
    /// The cluster is unhealthy, or not known to work
    Critical,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum ExitCodes {
    /// 0 healthy, 7 login refused, 6 anything else
    Etcdtool,
    /// 0 healthy, 1 degraded, 2 unhealthy or down, 3 unknown or any error, for monitoring plugins
    Nagios,
}

fn excludable_check() -> PossibleValuesParser {
    PossibleValuesParser::new(Check::all().filter(|it| it.is_excludable()).map(Check::name))
}

impl HealthArgs {
    /// How long --wait waits: zero without the flag, and forever without a value.
    pub fn wait_timeout(&self) -> Duration {
        match self.wait {
            None => Duration::ZERO,
            Some(None) => Duration::MAX,
            Some(Some(limit)) => limit,
        }
    }

    /// Whether the command reads saved measurements, and so needs no cluster.
    pub fn reads_file(&self) -> bool {
        self.from.is_some()
    }

    pub fn is_probe(&self) -> bool {
        self.live || self.ready
    }

    fn judge(&self, seen: &Observation) -> Vec<Finding> {
        let limits = threshold::limits(&self.threshold);
        let mut findings = health::judge_excluding(seen, &limits, &self.exclude);
        if let Some(expected) = self.members {
            health::expect_voters(seen, expected.into(), &mut findings);
        }
        findings
    }

    fn nagios_code(&self, findings: &[Finding]) -> u8 {
        match health::verdict(findings) {
            _ if self.fail_on == FailOn::Critical && health::is_working(findings) => nagios::OK,
            Verdict::Healthy => nagios::OK,
            Verdict::Degraded => nagios::WARNING,
            Verdict::Unhealthy => nagios::CRITICAL,
            Verdict::Unknown => nagios::UNKNOWN,
        }
    }

    /// Refuses a limit for backups if none are checked, because the check would pass without them.
    fn require_backups(&self, are_checked: bool) -> Result<()> {
        if are_checked || !self.threshold.iter().any(|it| matches!(it, Limit::Backups(_))) {
            return Ok(());
        }
        Err(Error::usage("--threshold has a limit for backups, but no backups are checked")
            .hint("add --backups DIR when you measure the cluster"))
    }

    /// Reports what `--wait` is waiting for.
    fn report_waiting(&self, findings: &[Finding], cx: &Context) {
        let limit = match self.wait.flatten() {
            Some(limit) => format!(" up to {}", go_duration(limit)),
            None => String::new(),
        };
        if let Some(worst) = health::not_excluded(findings).next() {
            let worst = &worst.message;
            cx.reporter().status(&format!("waiting{limit} for a healthy cluster: {worst}"));
        }
    }
}

pub async fn run(args: &HealthArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    if args.is_probe() {
        let probe = if args.live { Probe::Live } else { Probe::Ready };
        let metrics = args.metrics.endpoints()?;
        return probe::run(probe, args.peer_url.as_deref(), &metrics, cx, printer).await;
    }

    printer.check::<HealthOutput>()?;
    let seen = match &args.from {
        Some(file) => {
            let seen = health::load(file)?;
            args.require_backups(seen.backups.is_some())?;
            seen
        }
        None => observe(args, cx).await?,
    };

    let mut findings = args.judge(&seen);
    let is_for_person = printer.audience().is_person_with(&[Auto, Plain, Table]);
    // Don't point to `diagnose` behind a gRPC proxy, because it cannot reach the members there.
    if is_for_person && seen.proxy.is_none() {
        output::reduce_commands(&mut findings);
    }

    let mut health = HealthOutput::new(&seen, &findings, cx.connection_flags());
    health.is_for_plugin = args.exit_codes == ExitCodes::Nagios;
    let code = args.nagios_code(&findings);
    printer.print(&health)?;
    if printer.is_plain::<HealthOutput>() {
        for note in health.notes_for_stderr(printer.audience()) {
            cx.reporter().status(&note);
        }
    }

    if health.verdict == Verdict::Healthy {
        let checks = health::describe_checks(&seen, &findings);
        let subject = match &args.from {
            Some(file) => format!("the measurements in {} of {checks}", file.display()),
            None => checks,
        };
        checked::report(&subject, cx, printer);
    }
    let is_working = matches!(health.verdict, Verdict::Healthy | Verdict::Degraded);
    if is_working && is_for_person && !health.unmeasured.is_empty() {
        let checks = health.unmeasured.join(", ").replace('_', " ");
        cx.reporter().status(&format!("not measured: {checks}"));
    }
    advice::suggest_excluding(args, &seen, &findings, cx);
    advice::warn_of_hidden_voters(&seen, &findings, cx);

    if args.exit_codes == ExitCodes::Nagios {
        // For a plugin, UNKNOWN means that the check itself has failed, which often alerts nobody.
        return Ok(Outcome::exit_code(if seen.is_down { nagios::CRITICAL } else { code }));
    }
    let failure = if seen.is_login_refused() { Kind::Refused } else { Kind::Unhealthy };
    Outcome::unless((code != nagios::OK).then_some(failure))
}

async fn observe(args: &HealthArgs, cx: &Context) -> Result<Observation> {
    args.require_backups(args.backups.is_some())?;
    let backups = args.backups.as_ref().map(|it| Location::new(it, &cx.storage()));
    let scope = Scope {
        sample: args.sample,
        metrics: args.metrics.endpoints()?,
        data: args.deep,
        backups: backups.transpose()?,
        causes: args.save.is_some(),
        checks_write: true,
        is_repeated: !args.wait_timeout().is_zero(),
    };

    // Check the --save path before sending any request, so that a mistake is noticed at once.
    if args.save.as_deref() == Some(Path::new("-")) {
        return Err(Error::usage("--save needs a file name"));
    }
    args.overwrite.confirm(&args.save, Content::Export, None, cx)?;
    let draft = args.save.as_deref().map(Draft::beside).transpose()?;
    let draft = draft.map(|draft| args.overwrite.protect(draft));

    let waited = cx.settings().connection.tunnel.as_ref().map(|tunnel| tunnel.waited());
    let start = Instant::now();
    let limit = args.wait_timeout().saturating_sub(waited.unwrap_or_default());
    let mut reported = None;
    let mut warned = HashSet::new();
    let seen = loop {
        let seen = health::collect(&scope, cx.connector()).await?;
        let findings = args.judge(&seen);
        warn_of_new_failures(args, &seen, &mut warned, cx);
        if args.nagios_code(&findings) == nagios::OK || start.elapsed() >= limit {
            break seen;
        }

        // Compare checks and levels rather than messages, because messages contain measured values
        // that differ every time.
        let problems: Vec<_> = health::not_excluded(&findings)
            .filter(|it| it.level >= Level::Unknown)
            .map(|it| (it.check, it.level))
            .collect();
        if reported.as_ref() != Some(&problems) {
            args.report_waiting(&findings, cx);
            reported = Some(problems);
        }
        advice::suggest_excluding(args, &seen, &findings, cx);
        sleep(PAUSE).await;
    };

    for warning in &seen.unanswered {
        cx.reporter().warn(warning);
    }
    if let Some(draft) = draft {
        health::save(&seen, draft)?;
    }
    Ok(seen)
}

/// Names each endpoint that could not be used, and the reason. While `--wait` waits, the reason can
/// change, for example from a refused connection to a wrong password. `warned` has the failures
/// that were reported before.
fn warn_of_new_failures(
    args: &HealthArgs,
    seen: &Observation,
    warned: &mut HashSet<String>,
    cx: &Context,
) {
    // A refused login needs no warning if its finding is printed at once. Metrics have no messages.
    let is_refused = seen.members.as_ref().is_err_and(|it| it.kind == ProblemKind::Refused);
    let has_messages = cx.settings().output.format != Format::Ours(Metrics);
    let is_in_finding = is_refused && has_messages && args.wait_timeout().is_zero();
    for failure in &seen.connection_failures {
        if !is_in_finding && warned.insert(failure.clone()) {
            cx.reporter().warn(failure);
        }
    }
    if seen.is_rejected {
        cx.warn_of_foreign_variables();
    }
}
