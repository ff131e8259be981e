//! Looks up settings in the context in use.

use std::path::{Path, PathBuf, is_separator};

use etcdtool_client::{PasswordCommand, Via, path_on_host};

use super::config::{Entry, NamedContext, in_home};
use super::origin::{Origin, Rank};
use super::table::{
    AUTH_JWT_TOKEN_FILE, DISCOVERY_SRV, ENDPOINTS, Kind, PASSWORD_COMMAND,
    PASSWORD_COMMAND_TIMEOUT, PASSWORD_FILE, Setting, USER, VIA,
};
use super::values;

/// The settings that hold a context's credentials. They are sent only to that context's endpoints.
const CREDENTIALS: &[&Setting] =
    &[USER, PASSWORD_FILE, PASSWORD_COMMAND, PASSWORD_COMMAND_TIMEOUT, AUTH_JWT_TOKEN_FILE];

/// The context in use.
#[derive(Debug)]
pub(super) struct Chosen {
    pub(super) context: NamedContext,
    pub(super) file: PathBuf,
    pub(super) rank: Rank,
    /// Whether the endpoints were overridden with ones outside the context, so that its credentials
    /// do not apply.
    pub(super) is_elsewhere: bool,
    /// Whether the context's tunnel was overridden. Its credentials then do not apply either, but
    /// its protection still does.
    pub(super) has_other_tunnel: bool,
    /// Whether variables replace the context's credentials, although the context outranks them.
    pub(super) yields_login: bool,
    pub(super) home: Option<PathBuf>,
}

impl Chosen {
    /// The context's value for a setting, with its origin. Password settings apply only if `user`
    /// is the context's user.
    pub(super) fn find(&self, setting: &Setting, user: Option<&str>) -> Option<(String, Origin)> {
        if (self.withholds_credentials() || self.yields_login) && CREDENTIALS.contains(&setting)
            || self.is_elsewhere && setting == VIA
        {
            return None;
        }
        if setting.name.starts_with("password") && user != self.context.text(USER).as_deref() {
            return None;
        }
        if setting == ENDPOINTS
            && let Some(endpoint) = implied_endpoint(&self.context)
        {
            return Some((endpoint.to_owned(), self.origin(self.context.get(VIA)?)));
        }
        let entry = self.context.get(setting)?;
        let is_on_host =
            matches!(setting.kind, Kind::Path) && path_on_host(Path::new(&entry.text())).is_some();
        // The file is on the far side of the context's own tunnel, so it does not apply to other
        // endpoints or tunnels.
        if self.withholds_credentials() && is_on_host {
            return None;
        }
        let text = match setting.kind {
            Kind::Path if !is_on_host => self.path(&entry.text()),
            _ => entry.text(),
        };
        Some((text, self.origin(entry)))
    }

    /// The command configured in `setting`, which prints a password or passphrase.
    pub(super) fn command(&self, setting: &Setting, timeout: &Setting) -> Option<PasswordCommand> {
        let entry = self.context.get(setting)?;
        let mut words = entry.items.clone();
        // Resolve only programs given with a path, because a bare name is looked up in PATH.
        if let Some(program) = words.first_mut().filter(|program| program.contains(is_separator)) {
            *program = self.path(program);
        }
        let timeout = self.context.text(timeout);
        Some(PasswordCommand {
            setting: setting.name,
            words,
            place: self.origin(entry).place(),
            allowed: timeout.and_then(|timeout| values::duration(&timeout, true).ok()),
        })
    }

    /// Resolves a path from the config file: relative to the file's folder, or to the home folder
    /// if it starts with `~/`.
    fn path(&self, text: &str) -> String {
        let path = match (in_home(text), &self.home) {
            (Some(rest), Some(home)) => home.join(rest),
            _ => self.file.with_file_name("").join(text),
        };
        path.display().to_string()
    }

    fn origin(&self, entry: &Entry) -> Origin {
        Origin::Context { file: self.file.clone(), line: entry.line, rank: self.rank }
    }

    pub(super) fn name(&self) -> &str {
        &self.context.name
    }

    pub(super) fn protects(&self) -> bool {
        self.context.is_protected() && !self.is_elsewhere
    }

    /// Whether the recorded kubectl context applies to the tunnel `via`, for example a tunnel to
    /// one pod of the context's service.
    pub(super) fn covers(&self, via: &Via) -> bool {
        !self.withholds_credentials()
            || own_via(&self.context).is_some_and(|own| own.is_same_site(via))
    }

    pub(super) fn withholds_credentials(&self) -> bool {
        self.is_elsewhere || self.has_other_tunnel
    }

    /// Whether the context has a tunnel that doesn't apply.
    pub(super) fn leaves_out_tunnel(&self) -> bool {
        self.is_elsewhere && self.context.get(VIA).is_some()
    }

    /// Whether the context has credentials that don't apply.
    pub(super) fn leaves_out(&self) -> bool {
        self.withholds_credentials()
            && CREDENTIALS.iter().any(|key| self.context.get(key).is_some())
    }
}

pub(super) fn own_via(context: &NamedContext) -> Option<Via> {
    Via::parse(&context.text(VIA)?).ok()
}

/// The default endpoint, for a context that has a tunnel to an SSH host but no address. The
/// endpoint refers to that host.
pub(super) fn implied_endpoint(context: &NamedContext) -> Option<&'static str> {
    let has_address = context.get(ENDPOINTS).is_some() || context.get(DISCOVERY_SRV).is_some();
    if has_address || own_via(context)?.names_cluster() {
        return None;
    }
    Some(ENDPOINTS.default)
}
