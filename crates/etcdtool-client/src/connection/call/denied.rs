//! A missing permission, with the user who lacks it.

use std::fmt;

use tonic::Status;

use crate::base::error::{Headline, Kind, ServerError, Stage};
use crate::base::{Message, Suggestion, message, printable};
use crate::connection::refusals;
use crate::{ConnectionSettings, Error};

/// How the cause of a denial begins.
const DENIED: &str = "permission denied";

/// Like [`refusals::identify`], for a refusal in our own words, as in a saved report. A denial has
/// lost etcd's prefix there.
pub fn identify_reported(refusal: &str) -> Option<ServerError> {
    if refusal.contains(DENIED) {
        Some(ServerError::PermissionDenied)
    } else {
        refusals::identify(refusal)
    }
}

#[derive(Clone, Debug)]
pub struct DeniedUser {
    pub(crate) name: String,
    /// Whether the name is the common name of the client certificate.
    is_certificate: bool,
    pub(crate) account: Account,
}

/// The user that the settings name; `None` with a token, which does not show its user.
pub fn user_name(settings: &ConnectionSettings) -> Option<String> {
    DeniedUser::of(settings).map(|user| user.name)
}

#[derive(Clone, Debug)]
pub(crate) enum Account {
    Unknown,
    Missing,
    Roles(Vec<String>),
}

impl DeniedUser {
    /// The user in the settings; `None` with a token, which does not show its user.
    pub(crate) fn of(settings: &ConnectionSettings) -> Option<Self> {
        let is_certificate = settings.identity.is_none();
        Some(Self {
            name: if is_certificate {
                settings.tls.common_name()?
            } else {
                settings.user()?.to_owned()
            },
            is_certificate,
            account: Account::Unknown,
        })
    }

    pub(crate) fn missing(self) -> Self {
        Self { account: Account::Missing, ..self }
    }

    pub(crate) fn is_missing(&self) -> bool {
        matches!(self.account, Account::Missing)
    }

    /// The name, with its source and the roles in parentheses.
    fn description(&self) -> String {
        let mut details = Vec::new();
        if self.is_certificate {
            details.push("the client certificate's common name".to_owned());
        }
        match &self.account {
            Account::Unknown | Account::Missing => {}
            Account::Roles(roles) if roles.is_empty() => details.push("without a role".to_owned()),
            Account::Roles(roles) => {
                let roles = roles.join(", ");
                details.push(format!("roles: {}", printable(roles.as_bytes())));
            }
        }
        let name = printable(self.name.as_bytes());
        if details.is_empty() {
            format!("'{name}'")
        } else {
            format!("'{name}' ({})", details.join("; "))
        }
    }
}

/// What a denied request needs.
#[derive(Clone, Debug)]
pub enum Needs {
    /// A permission for keys, as in `write 'k'`.
    Keys(String),
    /// The root role, for an action such as "listing the users".
    RootRole(&'static str),
}

/// The words that follow "may not".
impl fmt::Display for Needs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Keys(permission) => f.write_str(permission),
            Self::RootRole(doing) => write!(f, "do this: {doing} needs the root role"),
        }
    }
}

#[derive(Clone, Debug)]
pub struct Denied {
    pub status: Status,
    pub needs: Needs,
    pub user: Option<DeniedUser>,
    /// Whether the cluster is a copy's destination. The hint then suggests no commands, because
    /// they would go to the source.
    pub is_destination: bool,
}

impl Denied {
    /// The user's error, with the message `failed`.
    pub(crate) fn error(&self, failed: &str, endpoint: Option<String>) -> Error {
        let error = Error::new(Kind::Refused, failed)
            .cause(Stage::Authentication, endpoint, format!("{DENIED}: {}", self.reason()))
            .hint(self.hint());
        match (&self.user, &self.needs) {
            (Some(user), _) if user.is_missing() => {
                let missing_name = Some(user.name.clone());
                error.with_headline(Headline { missing_name, ..self.reason().into() })
            }
            (None, _) if self.has_unknown_token() => error.with_headline(self.reason()),
            (Some(user), Needs::Keys(permission)) => {
                let name = printable(user.name.as_bytes());
                error.with_headline(format!("the user '{name}' may not {permission}"))
            }
            (None, Needs::Keys(_)) => error.with_headline(self.reason()),
            (_, Needs::RootRole(_)) => error,
        }
    }

    /// Whether the caller is no user, and the settings do not show its name.
    fn has_unknown_token(&self) -> bool {
        self.user.is_none()
            && refusals::identify(self.status.message()) == Some(ServerError::UserNotFound)
    }

    fn reason(&self) -> String {
        match &self.user {
            Some(user) if user.is_missing() => format!("there is no user {}", user.description()),
            Some(user) => format!("{} may not {}", user.description(), self.needs),
            None if self.has_unknown_token() => {
                "the caller's token or certificate names a user that does not exist".to_owned()
            }
            None => format!("the user may not {}", self.needs),
        }
    }

    fn hint(&self) -> Message {
        let needs_root = matches!(self.needs, Needs::RootRole(_));
        if self.is_destination && needs_root {
            return "use a --dest-user that has the root role".into();
        }
        if self.is_destination {
            return "use another --dest-user, or grant more access at the destination with 'role grant-permission' and 'user grant-role'".into();
        }
        if self.has_unknown_token() {
            return "use the token or the certificate of an existing user, or log in with --user"
                .into();
        }
        let as_root = |words| Suggestion::on_cluster(words).for_other_user();
        if let Some(user) = &self.user
            && user.is_missing()
        {
            return message!(
                "as root, `{}` creates the user, and `{}` grants it a role",
                as_root("user add").operand(&user.name).words("--no-password"),
                as_root("user grant-role").operand(&user.name).operand("ROLE")
            );
        }
        if needs_root {
            return "log in as a user that has the root role".into();
        }
        let mut get = Suggestion::on_cluster("user get").for_same_user();
        if let Some(user) = &self.user {
            get = get.operand(&user.name);
        }
        message!(
            "`{}` shows what is allowed; root can grant more access with `{}` and `{}`",
            get.words("--detail"),
            Suggestion::local("role grant-permission"),
            Suggestion::local("user grant-role")
        )
    }
}
