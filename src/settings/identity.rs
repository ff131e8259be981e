//! Resolves the credentials: user and password or a token, and the passphrase of the client key.

use std::path::Path;

use etcdtool_client::base::error::Subject;
use etcdtool_client::base::files::shown_password_file;
use etcdtool_client::base::prompt;
use etcdtool_client::{Error, Identity, Passphrase, Password, Result, Secret};
use secrecy::{ExposeSecret, SecretString};

use super::merge::{Values, readable};
use super::origin::Origin;
use super::table::{
    AUTH_JWT_TOKEN, AUTH_JWT_TOKEN_FILE, KEY, KEY_PASSPHRASE, KEY_PASSPHRASE_COMMAND,
    KEY_PASSPHRASE_COMMAND_TIMEOUT, KEY_PASSPHRASE_FILE, Kind, PASSWORD, PASSWORD_COMMAND,
    PASSWORD_COMMAND_TIMEOUT, PASSWORD_FILE, PASSWORD_STDIN, Setting, USER,
};

/// The settings that can supply a token or a password. At equal rank, the last one wins.
const TOKENS: &[&Setting] = &[AUTH_JWT_TOKEN_FILE, AUTH_JWT_TOKEN];
const PASSWORDS: &[&Setting] = &[PASSWORD_COMMAND, PASSWORD_STDIN, PASSWORD_FILE, PASSWORD];
const PASSPHRASES: &[&Setting] = &[KEY_PASSPHRASE_COMMAND, KEY_PASSPHRASE_FILE, KEY_PASSPHRASE];

/// Returns the identity, and the error from reading the context's password file, which matters only
/// to commands that log in.
pub(super) fn identity(values: &mut Values) -> Result<(Option<Identity>, Option<Error>)> {
    resolve(values).map_err(|error| error.with_subject(Subject::Credentials))
}

fn resolve(values: &mut Values) -> Result<(Option<Identity>, Option<Error>)> {
    let token = strongest(values, TOKENS)?;
    let password = strongest(values, PASSWORDS)?;
    let rank = |setting: Option<&Setting>| setting.map(|it| values.rank(it));
    let user = values.text(USER).map(str::to_owned);
    let user_rank =
        user.as_ref().map(|_| values.rank(USER).max(rank(password).unwrap_or_default()));

    // With the same rank the token wins, as in etcdctl.
    let user_wins = values.mode.is_native() && user_rank > rank(token);
    if !user_wins && let Some(token) = token {
        return Ok((Some(Identity::Token(self::token(values, token)?)), None));
    }

    let Some(user) = user else {
        return match password {
            // etcdctl ignores a password without a user.
            Some(setting) if setting != PASSWORD && values.is_flag(setting) => {
                Err(Error::usage(format!("--{} has no effect without --user", setting.name)))
            }
            _ => Ok((None, None)),
        };
    };

    let is_separate = |it: &&Setting| {
        !values.mode.is_native() || values.rank(it) >= values.rank(USER) || !user.contains(':')
    };
    let known = |password| Ok((Some(Identity::User { name: user.clone(), password }), None));
    match password.filter(is_separate) {
        Some(it) if it == PASSWORD => known(Password::Known(fixed(values.text_or_default(it)))),
        Some(it) if it == PASSWORD_STDIN => known(Password::FirstLine),
        Some(it) if it == PASSWORD_COMMAND => {
            let command =
                values.context.and_then(|context| context.command(it, PASSWORD_COMMAND_TIMEOUT));
            known(command.map_or(Password::Asked, Password::Command))
        }
        Some(file) => {
            let line = first_line_of(Path::new(values.text_or_default(file)));
            match (line, values.origin(file)) {
                (Ok(line), _) => known(Password::Known(line)),
                (Err(error), origin @ Origin::Context { .. }) => {
                    let error_at_line = error.clone().about(&origin.place());
                    let causes = error.causes().iter().map(|cause| cause.message.as_str());
                    let reason: Vec<_> = [error.message()].into_iter().chain(causes).collect();
                    values.set_problem(file, reason.join(": "));
                    let (identity, _) = known(Password::Asked)?;
                    Ok((identity, Some(error_at_line)))
                }
                (Err(error), _) => Err(error),
            }
        }
        None => {
            let (name, password) = match user.split_once(':') {
                Some((name, password)) => (name.to_owned(), Password::Known(fixed(password))),
                None => {
                    values.set(PASSWORD, "(prompt)".to_owned(), Origin::Default);
                    (user, Password::Asked)
                }
            };
            Ok((Some(Identity::User { name, password }), None))
        }
    }
}

/// The source of the passphrase for an encrypted key. etcdctl does not prompt for it.
pub(super) fn passphrase(values: &Values) -> Result<Option<Passphrase>> {
    let text = |setting| values.text_or_default(setting);
    Ok(match strongest(values, PASSPHRASES)? {
        _ if values.text(KEY).is_none() => None,
        Some(it) if it == KEY_PASSPHRASE => Some(Passphrase::Known(fixed(text(it)))),
        Some(it) if it == KEY_PASSPHRASE_FILE => {
            Some(Passphrase::Known(first_line_of(Path::new(text(it)))?))
        }
        Some(command) => values
            .context
            .and_then(|it| it.command(command, KEY_PASSPHRASE_COMMAND_TIMEOUT))
            .map(Passphrase::Command),
        None => values.mode.is_native().then_some(Passphrase::Prompt),
    })
}

/// The highest-ranked one of the settings. Fails if several are given as flags. clap cannot check
/// that, because it parses flags before and after a subcommand separately.
fn strongest<'a>(values: &Values, settings: &[&'a Setting]) -> Result<Option<&'a Setting>> {
    let is_set = |setting: &&Setting| match setting.kind {
        Kind::Switch => values.is_on(setting),
        _ => values.text(setting).is_some(),
    };
    let set: Vec<_> = settings.iter().copied().filter(is_set).collect();
    let mut flags = set.iter().filter(|it| values.is_flag(it)).map(|it| it.name);
    if let (Some(one), Some(other)) = (flags.next(), flags.next()) {
        return Err(Error::usage(format!(
            "--{other} and --{one} cannot be used together: choose one"
        )));
    }
    Ok(set.into_iter().max_by_key(|setting| values.rank(setting)))
}

fn token(values: &Values, setting: &Setting) -> Result<Secret> {
    let value = values.text_or_default(setting);
    let token = match setting.kind {
        Kind::Path => first_line_of(Path::new(value))?,
        _ => fixed(value),
    };
    match http::HeaderValue::from_str(token.read().expose_secret()) {
        Ok(_) => Ok(token),
        Err(_) => Err(Error::usage("the token contains invalid characters")),
    }
}

/// Whether another process would read the same content from this path.
pub(super) fn can_read_again(path: &Path) -> bool {
    let is_descriptor =
        ["/dev/stdin", "/dev/fd", "/proc/self"].iter().any(|it| path.starts_with(it));
    !is_descriptor && path.is_file()
}

fn fixed(text: &str) -> Secret {
    SecretString::from(text).into()
}

fn first_line_of(path: &Path) -> Result<Secret> {
    readable(path, &shown_password_file(path))?;
    let line = prompt::first_line_of(path)?;
    if line.expose_secret().is_empty() {
        let path = path.display();
        return Err(Error::usage(format!("the first line of {path} is empty")));
    }
    Ok(Secret::of_file(path.to_owned(), line))
}
