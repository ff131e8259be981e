use clap::Args;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::golang::boolean;
use etcdtool_client::{ApiServer, Error, Result, Via, api_server, current_context};

use super::output::ConfigChangeOutput;
use super::{file, mistakes, read, unstored_flags};
use crate::output::{FilePath, Printer};
use crate::settings::config::{self, edit};
use crate::settings::context::Context;
use crate::settings::options::Candidates;
use crate::settings::table::{FOLLOW_KUBECTL, KUBE_CONTEXT, KUBE_SERVER, Setting, VIA};

const EXAMPLES: &str = "\
Examples:
  etcdtool config set prod endpoints=a:2379 cacert=~/ca.pem protected=true
  etcdtool config set prod user=root password-command='pass show etcd/prod'
  etcdtool config set prod via=ssh://bastion
  etcdtool config set milvus via=kube://milvus/etcd kube-context=staging
  etcdtool config set prod endpoint-map=10.0.0.1:2379=127.0.0.1:12379
  etcdtool config set prod dial-timeout=   # removes it

The keys are named after the flags. Paths are relative to the config file's directory.";

/// Change a context's settings, creating it if necessary
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct SetArgs {
    /// Name of the context
    #[arg(add = Candidates::Contexts)]
    name: String,
    /// A flag's name and value; an empty value removes the setting
    #[arg(required = true, value_name = "KEY=VALUE")]
    settings: Vec<String>,
}

pub async fn run(args: &SetArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<ConfigChangeOutput>()?;
    config::check_name(&args.name).map_err(Error::usage)?;
    let settings = args.settings.iter().map(|setting| pair(setting)).collect::<Result<Vec<_>>>()?;
    let path = file(cx)?;
    let name = args.name.as_str();
    if let Some(error) = unstored_flags(name, cx) {
        return Err(error);
    }

    let record = kube_record(name, &settings, cx).await?;
    let mut recorded = Vec::new();
    if let Some((context, server)) = &record {
        recorded.push((KUBE_CONTEXT, context.as_str()));
        recorded.push((KUBE_SERVER, server.as_str()));
        // Remove follow-kubectl when recording a kubectl context, because the two settings
        // contradict each other.
        if !context.is_empty() {
            recorded.push((FOLLOW_KUBECTL, ""));
        }
    }

    let is_new = edit(&path, |before, draft| {
        draft.context(name)?;
        for &(key, value) in recorded.iter().chain(&settings) {
            draft.set(name, key, value)?;
        }
        Ok(before.context(name).is_err())
    })?;

    if let Some((context, _)) = record
        && !context.is_empty()
    {
        cx.reporter().status(&format!(
            "this context will keep using kubectl's context {context}; kube-context=NAME selects another one, and follow-kubectl=true always uses the current one"
        ));
    }

    warn_of_mistakes(name, &settings, cx);

    let done = if is_new { "created" } else { "changed" };
    printer.print(&ConfigChangeOutput {
        file: FilePath(path),
        context: Some(name.to_owned()),
        message: format!("the context {name} is {done}"),
    })?;
    Ok(Outcome::DONE)
}

/// Warns about the context as it is now stored. `settings` are the keys that were set.
fn warn_of_mistakes(name: &str, settings: &[(&Setting, &str)], cx: &Context) {
    // The change is saved, so it must not fail now if another process has replaced the file.
    let Ok(file) = read(cx) else { return };
    let Ok(context) = file.context(name) else { return };

    let keys: Vec<_> = settings.iter().map(|(setting, _)| *setting).collect();
    if let Some(warning) = mistakes::missing_files(&keys, context, &file) {
        cx.reporter().warn_always(&warning);
    }
    if let Some(warning) = mistakes::unprotected(context) {
        cx.reporter().warn_always(&warning);
    }
}

/// The new values for `kube-context` and `kube-server`. Existing values are kept unless the user
/// names another kubectl context.
async fn kube_record(
    name: &str,
    settings: &[(&Setting, &str)],
    cx: &Context,
) -> Result<Option<(String, String)>> {
    let given =
        |key| settings.iter().rfind(|(setting, _)| *setting == key).map(|(_, value)| *value);
    let is_kube =
        given(VIA).is_some_and(|via| Via::parse(via).is_ok_and(|via| via.names_cluster()));
    let follows_kubectl = given(FOLLOW_KUBECTL).and_then(boolean::parse) == Some(true);

    let context = match given(KUBE_CONTEXT) {
        Some("") => return Ok(Some(Default::default())),
        Some(context) => context.to_owned(),
        None if is_kube && !follows_kubectl => {
            let file = read(cx)?;
            let has = |key| {
                file.context(name)
                    .is_ok_and(|context| context.text(key).is_some_and(|text| text != "false"))
            };
            let keeps_following = has(FOLLOW_KUBECTL) && given(FOLLOW_KUBECTL).is_none();
            if has(KUBE_CONTEXT) || keeps_following {
                return Ok(None);
            }
            let Some(context) = current_context().await else {
                cx.reporter()
                    .warn("kubectl has no current context to record: add kube-context=NAME");
                return Ok(None);
            };
            context
        }
        None => return Ok(None),
    };

    let server = match api_server(&context).await {
        ApiServer::Known(server) => server,
        ApiServer::NoContext | ApiServer::Unknown => {
            cx.reporter().warn(&format!("kubectl does not report an API server for its context {context}, so only that name is recorded"));
            String::new()
        }
    };
    Ok(Some((context, server)))
}

/// Parses `KEY=VALUE`. Errors never include the value, because it may be a password.
fn pair(setting: &str) -> Result<(&'static Setting, &str)> {
    let (key, value) = setting
        .split_once('=')
        .ok_or_else(|| Error::usage("expected KEY=VALUE after the context's name"))?;
    let key = config::key(key).map_err(|(reason, hint)| Error::usage(reason).hint(hint))?;
    Ok((key, value))
}
