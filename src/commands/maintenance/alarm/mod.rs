//! `alarm`: the alarms that members have raised.

mod disarm;
mod list;
pub mod output;

use clap::Subcommand;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;

use self::disarm::DisarmArgs;
use self::list::ListArgs;
use self::output::AlarmOutput;
use crate::output::Printer;
use crate::settings::context::Context;

/// List and disarm alarms
#[derive(Clone, Debug, Subcommand)]
pub enum AlarmCommand {
    List(ListArgs),
    Disarm(DisarmArgs),
}

/// Whether the voters' hashes are compared before CORRUPT is disarmed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Hashes {
    Compare,
    Skip,
}

impl AlarmCommand {
    pub async fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        self.run_with(Hashes::Compare, cx, printer).await
    }

    pub(crate) async fn run_with(
        &self,
        hashes: Hashes,
        cx: &Context,
        printer: &mut Printer,
    ) -> Result<Outcome> {
        printer.check::<AlarmOutput>()?;
        match self {
            Self::List(_) => list::run(cx, printer).await,
            Self::Disarm(args) => disarm::run(args, hashes, cx, printer).await,
        }
    }
}
