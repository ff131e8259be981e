//! Finds the passwords that `auth apply` sets, and checks that the cluster can store them.

use std::collections::BTreeMap;
use std::path::Path;

use etcdtool_auth::change::Password;
use etcdtool_auth::passwords::{PasswordStep, password_step};
use etcdtool_auth::{Definitions, PasswordSource};
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::base::{Suggestion, message, printable, prompt};
use etcdtool_client::cluster::version_numbers;
use etcdtool_client::{Connection, Error, Result};
use etcdtool_cluster::Survey;
use etcdtool_cluster::metrics::Sample;
use secrecy::{ExposeSecret, SecretString};

use crate::commands::auth::send::random_password;
use crate::settings::context::Context;

/// The maximum password length. bcrypt ignores further bytes, and newer servers refuse them.
const MAX_BYTES: usize = 72;

pub(super) struct Passwords<'a> {
    /// The directory of the auth file; `password_file` paths are relative to it.
    pub(super) folder: &'a Path,
    /// Whether to set the passwords of existing users too (`--update-passwords`).
    pub(super) updates: bool,
    pub(super) connection: &'a Connection,
    pub(super) cx: &'a Context,
}

/// The result of checking an existing user's password with a login.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PasswordCheck {
    Matches,
    MayDiffer,
    /// No login is possible, so the password is unchecked.
    AuthIsOff,
}

impl Passwords<'_> {
    /// The passwords to set, by user.
    pub(super) async fn to_set(
        &self,
        wanted: &Definitions,
        current: &Definitions,
    ) -> Result<BTreeMap<String, Password>> {
        let mut passwords = BTreeMap::new();
        let reporter = self.cx.reporter();
        let mut kept_hashes = Vec::new();
        let mut is_unchecked = false;

        for (name, user) in &wanted.users {
            let shown = printable(name.as_bytes());
            let location = format!("line {}, user {shown}", user.line);
            let step = password_step(name, user, current, self.updates);
            let source = match step {
                PasswordStep::Set(source) | PasswordStep::Update(source) => source,
                PasswordStep::Missing => return Err(no_source().about(&location)),
                PasswordStep::StaysRandom => {
                    let reason = "an interrupted run left it with a random password: set its password in the file";
                    reporter.warn(&format!("{location}: {reason}"));
                    continue;
                }
                PasswordStep::Keep => {
                    if matches!(user.password, Some(PasswordSource::Hash(_))) {
                        kept_hashes.push(shown);
                    }
                    continue;
                }
            };

            let password = self.read(source).map_err(|error| error.about(&location))?;
            if matches!(step, PasswordStep::Update(_)) {
                let check = self.check(name, password.as_ref()).await;
                match check.map_err(|error| error.about(&location))? {
                    PasswordCheck::Matches => continue,
                    PasswordCheck::MayDiffer => {}
                    PasswordCheck::AuthIsOff => is_unchecked = true,
                }
            }

            if let Some(password) = password {
                passwords.insert(name.clone(), password);
            }
        }

        if is_unchecked {
            reporter.warn(
                "authentication is off, so passwords are not checked: etcd cannot remove a password, or set one for a user that was added without one",
            );
        }
        if !kept_hashes.is_empty() {
            let users = kept_hashes.join(", ");
            reporter.status(&format!(
                "existing users keep their passwords unless you pass --update-passwords: {users}"
            ));
        }

        if passwords.values().any(|password| matches!(password, Password::Hash(_))) {
            Box::pin(check_hashes_are_supported(self.cx)).await?;
        }
        Ok(passwords)
    }

    /// Reads the password from its source. Returns `None` for a user without a password.
    fn read(&self, source: &PasswordSource) -> Result<Option<Password>> {
        let password = match source {
            PasswordSource::NoPassword => return Ok(None),
            PasswordSource::Hash(hash) => return Ok(Some(Password::Hash(hash.clone()))),
            PasswordSource::File(path) => {
                let path = self.folder.join(path);
                if let Some(warning) = prompt::exposure(&path) {
                    self.cx.reporter().warn(&warning);
                }
                // Keep the path out of the error, because it may be a password in the wrong field.
                if !path.exists() {
                    return Err(Error::usage("the file named by password_file does not exist")
                        .hint("relative paths are resolved from the directory of the auth file"));
                }
                prompt::first_line_of(&path)?
            }
            PasswordSource::Variable(name) => match self.cx.environment().named(name) {
                Some(value) => SecretString::from(value),
                None => {
                    return Err(Error::usage(
                        "the variable named by password_env is empty or not set",
                    ));
                }
            },
        };

        match password.expose_secret().len() {
            0 => Err(Error::usage("the password is empty")),
            1..=MAX_BYTES => Ok(Some(Password::Plain(password))),
            _ => Err(Error::usage(format!(
                "the password is longer than etcd's limit of {MAX_BYTES} bytes"
            ))),
        }
    }

    /// Checks by logging in whether an existing user's password may differ from `wanted`. Fails if
    /// a password would have to be added or removed, which etcd cannot do.
    async fn check(&self, user: &str, wanted: Option<&Password>) -> Result<PasswordCheck> {
        let tried = match wanted {
            Some(Password::Plain(password)) => password.clone(),
            _ => random_password()?,
        };
        let connection = self.connection.with_command_timeout();
        let has_password = match connection.try_log_in(user, &tried).await {
            Ok(true) => return Ok(PasswordCheck::Matches),
            Ok(false) => return Ok(PasswordCheck::AuthIsOff),
            Err(error) if error.is(ServerError::NoPassword) => false,
            Err(error) if error.kind() == Kind::Refused => true,
            Err(error) => return Err(error),
        };
        let message = match (has_password, wanted) {
            (false, Some(_)) => "etcd ignores the password of a user that was added without one",
            (true, None) => "the user has a password, and etcd cannot remove a password",
            (true, Some(_)) => return Ok(PasswordCheck::MayDiffer),
            (false, None) => return Ok(PasswordCheck::Matches),
        };
        Err(Error::blocked(message).hint(
            "nothing was changed: correct the file, or delete the user and apply the file again",
        ))
    }
}

fn no_source() -> Error {
    Error::usage("a new user needs password_file, password_env or no_password: true").hint(
        message!(
            "`{}` takes the passwords from a snapshot",
            Suggestion::local("auth export --from backup.db --with-passwords auth.yaml")
        ),
    )
}

/// Fails unless every member is known to have etcd 3.5 or later. A member with 3.4 sets the empty
/// password instead of a hash, also when it applies the request after a restart.
async fn check_hashes_are_supported(cx: &Context) -> Result<()> {
    let connector = cx.connector();
    let survey = Survey::before_change(connector, connector.fresh_deadline()).await?;
    let versions: Vec<_> = survey
        .visible()
        .iter()
        .filter_map(|member| member.status())
        .map(|status| status.version.as_str())
        .collect();
    let has_all = survey.behind_proxy.is_none() && versions.len() == survey.members.len();
    let reason = match versions.iter().find(|version| !is_at_least(version, 5)) {
        Some(old) => format!("a member is running etcd {}", printable(old.as_bytes())),
        // The members of a cluster differ by at most one minor version.
        None if has_all || versions.iter().any(|version| is_at_least(version, 6)) => return Ok(()),
        None => match cluster_version(&survey, cx).await {
            Some(version) if is_at_least(&version, 5) => return Ok(()),
            _ => "a member that is not responding may be running etcd 3.4".to_owned(),
        },
    };
    let message = format!("password_hash needs etcd 3.5 or later on every member, but {reason}");
    Err(Error::blocked(message).hint(
        "nothing was changed: etcd 3.4 would set an empty password; use password_file or password_env",
    ))
}

fn is_at_least(version: &str, minor: u32) -> bool {
    version_numbers(version) >= vec![3, minor]
}

/// The version that all members have agreed on, from the metrics of one of them.
async fn cluster_version(survey: &Survey, cx: &Context) -> Option<String> {
    let (endpoint, _) = survey.answers().next()?;
    let connector = cx.connector();
    let connection = connector.connection_to([endpoint.clone()], connector.fresh_deadline());
    let sample = Sample::take(&connection).await.ok()?;
    sample.current_label("etcd_cluster_version", "cluster_version").map(str::to_owned)
}
