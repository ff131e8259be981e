//! `alarm` as in etcdctl: CORRUPT is disarmed without comparing the members.

use super::Result;
use crate::commands::maintenance::alarm::{AlarmCommand, Hashes};
use crate::output::Printer;
use crate::settings::context::Context;

pub async fn run(command: &AlarmCommand, cx: &Context, printer: &mut Printer) -> Result {
    Ok(command.run_with(Hashes::Skip, cx, printer).await?)
}
