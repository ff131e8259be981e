//! `member` as in etcdctl: changes are made without checks or prompts, and members are given only
//! by ID.

use etcd_client::{ClusterClient, MemberAddOptions};
use etcdtool_client::Error;
use etcdtool_cluster::joining_member::names_and_urls;
use etcdtool_cluster::peer_urls;

use super::{Failure, Result};
use crate::commands::cluster::member::add::{AddArgs, MemberAddOutput};
use crate::commands::cluster::member::output::{MemberChange, MemberChangeOutput};
use crate::commands::cluster::member::promote::PromoteArgs;
use crate::commands::cluster::member::remove::RemoveArgs;
use crate::commands::cluster::member::update::UpdateArgs;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::member_id;

pub async fn add(args: &AddArgs, cx: &Context, printer: &mut Printer) -> Result {
    let urls = peer_urls::parse(&args.peer_urls)?;
    let options = args.learner.then(|| MemberAddOptions::new().with_is_learner());
    let add = async {
        let added = client(cx).await?.member_add(urls, options).await;
        let response = added.map_err(Error::from)?.0;
        let output = MemberAddOutput::with_list(&args.name, &args.peer_urls, response, |all, _| {
            names_and_urls(all)
        });
        Ok::<_, Failure>(output)
    };
    printer.run(add).await
}

pub async fn remove(args: &RemoveArgs, cx: &Context, printer: &mut Printer) -> Result {
    let id = id_of(&args.member)?;
    let remove = async {
        let removed = client(cx).await?.member_remove(id).await;
        let response = removed.map_err(Error::from)?.0;
        Ok::<_, Failure>(MemberChangeOutput::new(
            MemberChange::Removed,
            id,
            response.header,
            response.members,
        ))
    };
    printer.run(remove).await
}

pub async fn update(args: &UpdateArgs, cx: &Context, printer: &mut Printer) -> Result {
    let id = id_of(&args.member)?;
    let urls = peer_urls::parse(&args.peer_urls)?;
    let update = async {
        let updated = client(cx).await?.member_update(id, urls).await;
        let response = updated.map_err(Error::from)?.0;
        Ok::<_, Failure>(MemberChangeOutput::new(
            MemberChange::Updated,
            id,
            response.header,
            response.members,
        ))
    };
    printer.run(update).await
}

pub async fn promote(args: &PromoteArgs, cx: &Context, printer: &mut Printer) -> Result {
    let id = id_of(&args.member)?;
    let promote = async {
        let promoted = client(cx).await?.member_promote(id).await;
        let response = promoted.map_err(Error::from)?.0;
        Ok::<_, Failure>(MemberChangeOutput::new(
            MemberChange::Promoted,
            id,
            response.header,
            response.members,
        ))
    };
    printer.run(promote).await
}

async fn client(cx: &Context) -> Result<ClusterClient> {
    Ok(cx.connection().cluster().await?)
}

fn id_of(member: &str) -> Result<u64> {
    member_id(member).map_err(|reason| {
        Failure::usage(format!("bad member ID arg ({reason}), expecting ID in Hex"))
    })
}
