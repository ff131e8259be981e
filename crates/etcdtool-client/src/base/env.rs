//! Every environment variable that the program reads.

use std::path::PathBuf;

use crate::base::mode::Mode;

/// Prefix of this program's own variables.
pub const OURS: &str = "ETCDTOOL_";
/// Prefix of etcdctl's variables.
pub const ETCDCTLS: &str = "ETCDCTL_";

/// The variable of a setting: `dial-timeout` has `ETCDTOOL_DIAL_TIMEOUT` and perhaps
/// `ETCDCTL_DIAL_TIMEOUT`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Variable {
    setting: &'static str,
    /// Whether etcdctl has it, too.
    etcdctl: bool,
}

impl Variable {
    pub const fn new(setting: &'static str, etcdctl: bool) -> Self {
        Self { setting, etcdctl }
    }

    /// The full name with the prefix `ETCDTOOL_`.
    pub fn of_etcdtool(&self) -> String {
        OURS.chars().chain(self.name()).collect()
    }

    /// The full name with the prefix `ETCDCTL_`.
    pub fn of_etcdctl(&self) -> String {
        ETCDCTLS.chars().chain(self.name()).collect()
    }

    /// Whether the variable has this full name.
    pub fn has_name(&self, name: &str) -> bool {
        self.is_named(name, OURS) || self.etcdctl && self.is_named(name, ETCDCTLS)
    }

    /// The name without a prefix.
    fn name(&self) -> impl Iterator<Item = char> {
        self.setting.chars().map(|letter| match letter {
            '-' => '_',
            letter => letter.to_ascii_uppercase(),
        })
    }

    /// Whether this is the full name with that prefix.
    fn is_named(&self, name: &str, prefix: &str) -> bool {
        let name = name.strip_prefix(prefix);
        name.is_some_and(|name| name.chars().eq(self.name()))
    }
}

pub const OUTPUT: Variable = Variable::new("output", false);
pub const COLOR: Variable = Variable::new("color", false);
pub const VIA: Variable = Variable::new("via", false);
/// The key that `watch` watches by default, and the end of its range.
pub const WATCH_KEY: Variable = Variable::new("watch-key", true);
pub const WATCH_RANGE_END: Variable = Variable::new("watch-range-end", true);
/// The user at the destination of a copy or a mirror: `NAME` or `NAME:PASSWORD`.
pub const DEST_USER: Variable = Variable::new("dest-user", false);
pub const DEST_PASSWORD: Variable = Variable::new("dest-password", false);
const COMPLETION_TIMEOUT: Variable = Variable::new("completion-timeout", false);

/// The variables that are not in the table of settings.
pub const OF_COMMANDS: [Variable; 5] =
    [WATCH_KEY, WATCH_RANGE_END, DEST_USER, DEST_PASSWORD, COMPLETION_TIMEOUT];

/// Variables that do not select a cluster or credentials.
const WITHOUT_CLUSTER: [&str; 8] =
    ["DEBUG", "WRITE_OUT", "HEX", "OUTPUT", "COLOR", "FORCE_TTY", "CONFIG", "IDENTITY"];

/// Set for a command that runs under a lock or a leadership: the key that holds it.
pub const LOCK_KEY: &str = "ETCD_LOCK_KEY";
/// The revision at which that key was created.
pub const LOCK_REV: &str = "ETCD_LOCK_REV";

/// Set for the command of `lock` and its like: the connection flags for an etcdtool in it.
pub const INHERITED_FLAGS: &str = "_ETCDTOOL_CONNECTION";

/// Set in a playground: the endpoints of its members.
pub const PLAYGROUND_ENDPOINTS: &str = "PLAYGROUND_ENDPOINTS";

/// The proxy variables, in order of precedence.
const HTTPS_PROXY: [&str; 2] = ["HTTPS_PROXY", "https_proxy"];
const NO_PROXY: [&str; 2] = ["NO_PROXY", "no_proxy"];

/// Prefixes of the variables for object stores, which `store/` of etcdtool-backups lists.
const OF_STORES: [&str; 2] = ["AWS_", "AZURE_"];

/// Any value turns colour off (no-color.org).
const NO_COLOR: &str = "NO_COLOR";
/// Any value but 0 turns colour on, also without a terminal.
const CLICOLOR_FORCE: &str = "CLICOLOR_FORCE";
/// `dumb` has no colours.
const TERM: &str = "TERM";

/// The width for `--force-tty`. watch(1) sets it.
const COLUMNS: &str = "COLUMNS";

/// Set by CI systems.
const CI: &str = "CI";

/// The time zone for local times. jiff reads this variable and `TZDIR`.
pub(crate) const TIME_ZONE: &str = "TZ";

/// The program that shows long texts.
const PAGER: &str = "PAGER";

/// A folder whose files are removed when the user's session ends.
const RUNTIME_FOLDER: &str = "XDG_RUNTIME_DIR";
const HOME: &str = if cfg!(unix) { "HOME" } else { "USERPROFILE" };

/// Where the platform has config files and caches: a variable, and the default below the home
/// folder.
#[cfg(all(unix, not(target_os = "macos")))]
const FOLDERS: [(&str, &str); 2] = [("XDG_CONFIG_HOME", ".config"), ("XDG_CACHE_HOME", ".cache")];
#[cfg(target_os = "macos")]
const FOLDERS: [(&str, &str); 2] = [("", "Library/Application Support"), ("", "Library/Caches")];
#[cfg(windows)]
const FOLDERS: [(&str, &str); 2] =
    [("APPDATA", r"AppData\Roaming"), ("LOCALAPPDATA", r"AppData\Local")];

// The types below do not implement `Debug`, because a variable may hold a password.
/// A snapshot of the environment, with the mode that decides which variables apply.
#[derive(Clone, Default)]
pub struct Environment {
    /// The `ETCDTOOL_` and `ETCDCTL_` variables. Kept apart from the rest, because each command
    /// looks up every setting in them.
    settings: Vec<(String, String)>,
    /// Settings that this command ignores, but other commands use.
    unused: Vec<(String, String)>,
    others: Vec<(String, String)>,
    mode: Mode,
}

#[derive(Clone, PartialEq, Eq)]
pub struct Found {
    pub name: String,
    /// Never empty: etcdctl treats an empty variable as unset.
    pub value: String,
}

impl Environment {
    /// Variables that are not Unicode count as unset.
    pub fn new(mode: Mode, variables: impl IntoIterator<Item = (String, String)>) -> Self {
        let is_setting = |name: &str| name.starts_with(OURS) || name.starts_with(ETCDCTLS);
        let (settings, others) = variables.into_iter().partition(|(name, _)| is_setting(name));
        Self { settings, unused: Vec::new(), others, mode }
    }

    pub fn of_process(mode: Mode) -> Self {
        let variables = std::env::vars_os().filter_map(|(name, value)| {
            let mut name = name.into_string().ok()?;
            if cfg!(windows) {
                // Windows variable names are case-insensitive, so normalize them.
                name = name.to_uppercase();
            }
            Some((name, value.into_string().ok()?))
        });
        Self::new(mode, variables)
    }

    /// Ignores all settings variables, such as endpoints and credentials, except those in
    /// `WITHOUT_CLUSTER`.
    pub fn without_cluster(mut self) -> Self {
        let is_unused = |(name, _): &mut (String, String)| {
            let ours = [OURS, ETCDCTLS].iter().find_map(|prefix| name.strip_prefix(prefix));
            ours.is_some_and(|ours| !WITHOUT_CLUSTER.contains(&ours))
        };
        self.unused.extend(self.settings.extract_if(.., is_unused));
        self
    }

    /// Undoes [`Self::without_cluster`].
    pub fn with_cluster(mut self) -> Self {
        self.settings.append(&mut self.unused);
        self
    }

    /// Ignores the variables with these full names.
    pub fn without(mut self, names: &[String]) -> Self {
        self.settings.retain(|(name, _)| !names.contains(name));
        self
    }

    /// Like [`Self::get`], but also finds the variables that this command ignores.
    pub fn for_other_commands(&self, variable: Variable) -> Option<Found> {
        self.clone().with_cluster().get(variable)
    }

    /// Looks up this program's variable first, then etcdctl's. The drop-in reads only etcdctl's.
    pub fn get(&self, variable: Variable) -> Option<Found> {
        let prefixes = [(OURS, self.mode.is_native()), (ETCDCTLS, variable.etcdctl)];
        let mut prefixes = prefixes.into_iter().filter(|(_, is_read)| *is_read);
        prefixes.find_map(|(prefix, _)| {
            let (name, value) = find(&self.settings, |name| variable.is_named(name, prefix))?;
            let name = name.clone();
            let value = value.clone();
            (!value.is_empty()).then_some(Found { name, value })
        })
    }

    /// How long shell completion waits for the cluster. Unlike [`Self::get`], this reads etcdtool's
    /// own variable in drop-in mode too, because that mode also uses etcdtool's completion.
    pub fn completion_timeout(&self) -> Option<&str> {
        let (_, value) = find(&self.settings, |name| COMPLETION_TIMEOUT.has_name(name))?;
        Some(value)
    }

    /// The name of the variable that sets a tunnel, even if the current mode ignores that variable.
    pub fn name_of_tunnel(&self) -> Option<&str> {
        self.with_prefix()
            .map(|(name, _)| name)
            .find(|name| VIA.is_named(name, OURS) || VIA.is_named(name, ETCDCTLS))
    }

    /// The variables with the prefix of this program or of etcdctl, known or not, that have a
    /// value.
    pub fn with_prefix(&self) -> impl Iterator<Item = (&str, &str)> {
        self.settings
            .iter()
            .filter(|(_, value)| !value.is_empty())
            .map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// The name of etcdctl's variable if it is set, even to an empty value.
    pub fn name_of(&self, variable: Variable) -> Option<String> {
        let (name, _) = find(&self.settings, |name| variable.is_named(name, ETCDCTLS))?;
        variable.etcdctl.then(|| name.clone())
    }

    /// Reads [`LOCK_KEY`] or [`LOCK_REV`], which are set when this process runs under a lock. An
    /// empty value counts as set.
    pub fn of_enclosing_lock(&self, name: &str) -> Option<&str> {
        let (_, value) = find(&self.others, |it| it == name)?;
        Some(value)
    }

    /// Reads [`INHERITED_FLAGS`], which the drop-in ignores as the original does.
    pub fn inherited_flags(&self) -> Option<&str> {
        if self.mode.is_native() { self.plain(INHERITED_FLAGS) } else { None }
    }

    pub fn playground_endpoints(&self) -> Option<&str> {
        self.plain(PLAYGROUND_ENDPOINTS)
    }

    pub fn is_ci(&self) -> bool {
        self.plain(CI).is_some_and(|value| !matches!(value, "" | "0" | "false"))
    }

    /// Folders for cached tokens, best first: the runtime folder, which is cleared with the
    /// session, then the cache folder.
    pub fn token_folders(&self) -> Vec<PathBuf> {
        let [_, cache] = FOLDERS;
        let folders = [self.absolute(RUNTIME_FOLDER), self.folder(cache)];
        folders.into_iter().flatten().map(|it| it.join("etcdtool").join("tokens")).collect()
    }

    pub fn config_folder(&self) -> Option<PathBuf> {
        let [config, _] = FOLDERS;
        self.folder(config)
    }

    fn folder(&self, (variable, default): (&str, &str)) -> Option<PathBuf> {
        let folder = self.absolute(variable);
        folder.or_else(|| Some(self.home()?.join(default)))
    }

    /// Reads a path from a variable. A relative path is ignored, as the XDG specification requires.
    fn absolute(&self, name: &str) -> Option<PathBuf> {
        let path = PathBuf::from(self.plain(name)?);
        path.is_absolute().then_some(path)
    }

    pub fn home(&self) -> Option<PathBuf> {
        self.absolute(HOME)
    }

    /// The command line of the pager; none if the variable is empty.
    pub fn pager(&self) -> Option<&str> {
        let set = self.others.iter().find(|(name, _)| name == PAGER);
        Some(set.map_or("less", |(_, line)| line)).filter(|line| !line.is_empty())
    }

    /// The proxy for endpoints; the value may contain a password.
    pub fn https_proxy(&self) -> Option<Found> {
        self.first_of(HTTPS_PROXY)
    }

    pub fn no_proxy(&self) -> Option<Found> {
        self.first_of(NO_PROXY)
    }

    /// A variable that the user has named in a file; none if it is empty.
    pub fn named(&self, name: &str) -> Option<&str> {
        let is_it = |it: &str| it == name || cfg!(windows) && it.eq_ignore_ascii_case(name);
        let (_, value) = find(&self.others, is_it).or_else(|| find(&self.settings, is_it))?;
        Some(value.as_str()).filter(|value| !value.is_empty())
    }

    /// The variables for object stores; they contain secrets.
    pub fn of_object_stores(&self) -> impl Iterator<Item = &(String, String)> {
        let is_of_store = |name: &str| OF_STORES.iter().any(|it| name.starts_with(it));
        self.others.iter().filter(move |(name, _)| is_of_store(name))
    }

    fn first_of(&self, names: [&str; 2]) -> Option<Found> {
        names.into_iter().find_map(|name| {
            let value = self.plain(name)?.to_owned();
            let name = name.to_owned();
            Some(Found { name, value })
        })
    }

    /// Whether the environment turns colour on or off; `None` if it has no preference.
    pub fn color(&self) -> Option<bool> {
        if self.plain(NO_COLOR).is_some() {
            return Some(false);
        }
        if self.plain(CLICOLOR_FORCE).is_some_and(|value| value != "0") {
            return Some(true);
        }
        (self.plain(TERM) == Some("dumb")).then_some(false)
    }

    /// The width in `COLUMNS`, unless it is missing or invalid.
    pub fn columns(&self) -> Option<usize> {
        let columns: u16 = self.plain(COLUMNS)?.parse().ok()?;
        (columns > 0).then_some(columns.into())
    }

    fn plain(&self, name: &str) -> Option<&str> {
        let (_, value) = find(&self.others, |it| it == name)?;
        Some(value.as_str()).filter(|value| !value.is_empty())
    }
}

/// The last variable with a name for which `is_it` is true.
fn find(variables: &[(String, String)], is_it: impl Fn(&str) -> bool) -> Option<&(String, String)> {
    variables.iter().rev().find(|(name, _)| is_it(name))
}
