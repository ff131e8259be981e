//! `downgrade`: sends the request, and does not wait for the members.

use super::{Failure, Result};
use crate::commands::cluster::downgrade::output::DowngradeOutput;
use crate::commands::cluster::downgrade::{DowngradeCommand, request};
use crate::output::Printer;
use crate::settings::context::Context;

pub async fn run(command: &DowngradeCommand, cx: &Context, printer: &mut Printer) -> Result {
    let Some((action, target)) = command.action() else {
        return Ok(command.run(cx, printer).await?);
    };
    if target == Some("") {
        return Err(Failure::usage("target version not provided"));
    }
    let downgrade = async {
        let response = request(action, target.unwrap_or_default(), &cx.connection()).await?;
        Ok::<_, Failure>(DowngradeOutput::new(action, target, response, &[]))
    };
    printer.run(downgrade).await
}
