//! `health --live` and `--ready`: probes of one member, for Kubernetes and load balancers.

use std::time::Duration;

use tokio::time::sleep;

use crate::base::Outcome;
use crate::base::error::{Error, Kind, Result};
use crate::client::{self, Connection};
use crate::cluster::alarms::alarms;
use crate::output::Printer;
use crate::settings::context::Context;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Probe {
    /// Whether the member responds.
    Live,
    /// Whether it serves requests that need a majority.
    Ready,
}

pub(super) async fn run(probe: Probe, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.refuse_formats("the output of a probe")?;
    let endpoints = cx.settings().connection.endpoints.len();
    if endpoints != 1 {
        let message = format!("a probe is for one member, but there are {endpoints} endpoints");
        return Err(Error::usage(message).hint("set --endpoints to the member"));
    }
    let connection = cx.silent_connection();
    let (name, result) = match probe {
        Probe::Live => ("live", live(&connection, cx.command_timeout() / 3).await),
        Probe::Ready => ("ready", ready(&connection).await),
    };
    match result {
        Ok(()) => {
            printer.raw(format!("{name}\n").as_bytes())?;
            Ok(Outcome::DONE)
        }
        Err(reason) => {
            printer.raw(format!("not {name}: {reason}\n").as_bytes())?;
            Err(Error::already_reported(Kind::Unhealthy))
        }
    }
}

/// A refusal is a response, too: the probe does not log in.
fn unless_refused<T>(answer: Result<T>) -> std::result::Result<Option<T>, String> {
    match answer {
        Ok(answer) => Ok(Some(answer)),
        Err(error) if error.kind() == Kind::Refused => Ok(None),
        Err(error) => Err(error.reason()),
    }
}

/// A member that defragments is live, though it does not respond for a long time: a restart would begin anew.
async fn live(connection: &Connection, patience: Duration) -> std::result::Result<(), String> {
    let defragmentation = async {
        sleep(patience).await;
        connection.defragmentation().await;
    };
    tokio::select! {
        biased;
        status = client::status(connection) => unless_refused(status).map(drop),
        () = defragmentation => Ok(()),
    }
}

async fn ready(connection: &Connection) -> std::result::Result<(), String> {
    if let Some(status) = unless_refused(client::status(connection).await)? {
        if status.leader == 0 {
            return Err("the member has no leader".to_owned());
        }
        // As etcd's own /readyz: the cluster refuses writes, whichever member raised the alarm.
        let mut alarms = alarms(&status.errors).into_iter();
        if alarms.any(|alarm| alarm.name == "CORRUPT") {
            return Err("the alarm CORRUPT is raised".to_owned());
        }
    }
    let read = async {
        connection.kv().await?.get(client::HEALTH_KEY, None).await?;
        Ok::<_, Error>(())
    };
    unless_refused(read.await).map(drop)
}
