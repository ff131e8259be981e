//! Reads a new password for a user, and checks that it works.

use std::path::PathBuf;

use clap::Args;
use etcdtool_client::base::error::ServerError;
use etcdtool_client::base::golang::boolean;
use etcdtool_client::base::{Suggestion, message, printable, prompt};
use etcdtool_client::{Connection, Error, Result};
use secrecy::{ExposeSecret, SecretString};

use crate::commands::auth::ROOT;
use crate::settings::context::Context;

#[derive(Args, Clone, Debug)]
#[group(skip)]
pub(crate) struct NewPasswordOptions {
    /// Prompt for the password twice; =false reads it from standard input
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_value = "true",
        default_missing_value = "true", hide_default_value = true, action = clap::ArgAction::Set,
        value_parser = boolean::switch, help_heading = "New password")]
    pub(crate) interactive: bool,
    /// Read the password from the first line of this file
    #[arg(
        long,
        value_name = "PATH",
        conflicts_with = "new_password_stdin",
        help_heading = "New password"
    )]
    new_password_file: Option<PathBuf>,
    /// Read the password from the first line of standard input
    #[arg(long, help_heading = "New password")]
    new_password_stdin: bool,
}

impl NewPasswordOptions {
    /// Whether `--new-password-file` or `--new-password-stdin` provides the password.
    pub(super) fn names_source(&self) -> bool {
        self.new_password_file.is_some() || self.new_password_stdin
    }

    pub(super) fn prompts(&self) -> bool {
        self.interactive && !self.names_source()
    }

    /// Reads the password of the user `name`.
    pub(super) fn password(&self, name: &str, cx: &Context) -> Result<SecretString> {
        let password = if let Some(path) = &self.new_password_file {
            if let Some(warning) = prompt::exposure(path) {
                cx.reporter().warn(&warning);
            }
            prompt::first_line_of(path)?
        } else if self.new_password_stdin {
            cx.read_secret_line()?
        } else if self.interactive {
            ask(name, cx)?
        } else {
            cx.read_piped_secret()?
        };
        check_not_empty(&password)?;
        Ok(password)
    }
}

/// Prompts for the password twice.
pub(in crate::commands::auth) fn ask(name: &str, cx: &Context) -> Result<SecretString> {
    let instead = "--new-password-stdin reads the password from standard input, --new-password-file from a file";
    let first = cx.ask_secret(&format!("Password of {name}: "), instead)?;
    check_not_empty(&first)?;
    let again = format!("Type password of {name} again for confirmation: ");
    let second = cx.ask_secret(&again, instead)?;
    if first.expose_secret() == second.expose_secret() {
        return Ok(first);
    }
    Err(Error::usage("the passwords do not match"))
}

/// Verifies a changed password by logging in, because etcd reports success even for a user that
/// cannot have a password.
pub(super) async fn check_effect(
    name: &str,
    password: &SecretString,
    connection: &Connection,
) -> Result<()> {
    const IGNORED: &str = "etcd ignores the password of a user that was added with --no-password";
    let reason = match connection.try_log_in(name, password).await {
        Ok(false) if name == ROOT => format!(
            "authentication is off, and {IGNORED}; if root was added that way, delete it and add it again before `auth enable`"
        ),
        Ok(_) => return Ok(()),
        Err(error) if error.is(ServerError::NoPassword) => {
            // root cannot be deleted while authentication is on, so it needs different advice.
            let remedy = match name {
                ROOT => {
                    message!(
                        "`{}` adds an administrator with a password",
                        Suggestion::on_cluster("user add admin --role root")
                    )
                }
                _ => {
                    message!(
                        "delete the user and add it again, with the roles that `{}` shows",
                        Suggestion::on_cluster("user get").operand(name)
                    )
                }
            };
            let name = printable(name.as_bytes());
            let message =
                format!("the new password of {name} has no effect: logging in with it is refused");
            return Err(Error::failed(message)
                .because(&error)
                .hint(message!("{IGNORED}; {}", remedy)));
        }
        Err(error) => error.reason(),
    };

    connection.reporter().warn(&format!("the new password was not checked: {reason}"));
    Ok(())
}

/// Rejects an empty password, with which anyone who knows the user name could log in.
pub(super) fn check_not_empty(password: &SecretString) -> Result<()> {
    if !password.expose_secret().is_empty() {
        return Ok(());
    }
    Err(Error::usage("the password is empty")
        .hint("a user who logs in with a certificate does not need a password: use user add --no-password"))
}
