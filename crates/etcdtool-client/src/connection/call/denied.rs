//! A missing permission, with the user who lacks it.

use tonic::Status;

use crate::ConnectionSettings;
use crate::base::{Message, Suggestion, message, printable};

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

    pub(crate) fn is_missing(&self) -> bool {
        matches!(self.account, Account::Missing)
    }

    /// The name, with its source and the roles in parentheses.
    pub(super) fn description(&self) -> String {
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

#[derive(Clone, Debug)]
pub struct Denied {
    pub status: Status,
    /// The missing permission, as in `write 'k'`.
    pub needs: String,
    pub user: Option<DeniedUser>,
    /// Whether the cluster is a copy's destination. The hint then suggests no commands, because
    /// they would go to the source.
    pub is_destination: bool,
}

impl Denied {
    pub(crate) fn reason(&self) -> String {
        let user = match &self.user {
            None => "the user".to_owned(),
            Some(user) if user.is_missing() => {
                return format!("permission denied: there is no user {}", user.description());
            }
            Some(user) => user.description(),
        };
        format!("permission denied: {user} may not {}", self.needs)
    }

    pub(crate) fn hint(&self) -> Message {
        if self.is_destination {
            return "use another --dest-user, or grant more access at the destination with 'role grant-permission' and 'user grant-role'".into();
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
