//! `auth export`

pub mod output;

use std::path::{Path, PathBuf};

use clap::Args;
use etcdtool_auth::Definitions;
use etcdtool_backups::snapshot::Verify;
use etcdtool_backups::{Address, snapshot_or_newest_backup};
use etcdtool_client::base::files::{is_stdout, is_stream};
use etcdtool_client::base::{Outcome, Suggestion, counted, message};
use etcdtool_client::{Error, Result};

use self::output::AuthExportOutput;
use super::connect;
use super::definitions::read_definitions;
use crate::commands::shared::overwrite::{Content, OverwriteOptions};
use crate::output::Printer;
use crate::settings::context::Context;

/// Write the users and roles as a file for `auth apply`
///
/// A cluster does not return passwords, but --with-passwords exports their hashes from a snapshot.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool auth export > auth.yaml
  etcdtool auth export auth.json
  etcdtool auth export --from backup.db --with-passwords auth.yaml

Only the owner of FILE can read it. `etcdtool help auth` describes the format.")]
pub struct ExportArgs {
    /// File to write: JSON for .json, else YAML [default: standard output]
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    file: Option<PathBuf>,
    /// Read a snapshot, or a directory's newest backup
    #[arg(long, value_name = "FILE", value_hint = clap::ValueHint::AnyPath)]
    from: Option<Address>,
    /// Also write the password hashes; needs --from and FILE
    #[arg(long)]
    with_passwords: bool,
    #[command(flatten)]
    overwrite: OverwriteOptions,
}

impl ExportArgs {
    pub fn reads_file(&self) -> bool {
        self.from.is_some()
    }

    /// The output file, or `None` for standard output.
    fn file(&self) -> Option<&Path> {
        let file = self.file.as_deref();
        file.filter(|file| *file != Path::new("-") && !is_stdout(file))
    }

    fn check(&self) -> Result<()> {
        if !self.with_passwords {
            return Ok(());
        }
        let reason = if self.from.is_none() {
            "needs --from: only a snapshot has the password hashes"
        } else if self.file().is_some_and(|file| !is_stream(file)) {
            return Ok(());
        } else {
            "needs a regular file to write to, so that only its owner can read the hashes"
        };
        Err(Error::usage(format!("--with-passwords {reason}")).hint(message!(
            "run `{}`, then `{}`",
            Suggestion::on_cluster("snapshot save backup.db"),
            Suggestion::local("auth export --from backup.db --with-passwords auth.yaml")
        )))
    }
}

pub(super) async fn run(args: &ExportArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    args.check()?;
    printer.check::<AuthExportOutput>()?;
    let source = args.from.as_ref().and_then(Address::file);
    args.overwrite.confirm(args.file(), Content::Export, source, cx)?;
    let definitions = match &args.from {
        Some(address) => snapshot_or_newest_backup(address, None, &cx.storage())
            .read(Verify::Checksum, |backend| Ok(Definitions::of_backup(backend)?))?,
        None => read_definitions(&mut connect(cx).await?).await?,
    };
    let definitions = definitions.for_file();
    if let Some(file) = args.file() {
        write(file, &definitions, args, cx).await?;
    }
    if args.file().is_none() || printer.shows_fields() {
        printer.print(&AuthExportOutput::new(&definitions, false))?;
    }
    Ok(Outcome::DONE)
}

async fn write(
    file: &Path,
    definitions: &Definitions,
    args: &ExportArgs,
    cx: &Context,
) -> Result<()> {
    let document = AuthExportOutput::new(definitions, args.with_passwords);
    let text = match file.extension() {
        Some(extension) if extension.eq_ignore_ascii_case("json") => {
            let json = serde_json::to_string_pretty(&document);
            json.map_err(|error| Error::failed(error.to_string()))? + "\n"
        }
        _ => document.yaml().map_err(|error| Error::failed(error.to_string()))?,
    };
    let mut target = args.overwrite.open(file).await?;
    target.write(text.as_bytes())?;
    target.finish()?;
    let users = counted(definitions.users.len(), "user", "users");
    let roles = counted(definitions.roles.len(), "role", "roles");
    let passwords = if args.with_passwords {
        "with password hashes: keep the file secret"
    } else {
        "without passwords"
    };
    let file = file.display();
    cx.reporter().status(&format!("wrote {users} and {roles} to {file}, {passwords}"));
    Ok(())
}
