//! The table of settings. Flags and their help, environment variables, config file keys, validation
//! and `config explain` are all derived from it.

use std::ffi::OsString;
use std::path::is_separator;

use clap::builder::PossibleValue;
use clap::{Arg, ArgAction, ValueHint};
use clap_complete::engine::{ArgValueCandidates, possible_value_candidates};
use etcdtool_client::base::env::Variable;
use etcdtool_client::base::files::{shown_name, shown_password_file};
use etcdtool_client::base::golang::boolean;
use etcdtool_client::{Endpoint, Via};

use self::Kind::{
    Address, Bytes, Choice, Command, Count, Duration, EndpointMap, Endpoints, Path, Secret, Switch,
    Text, Tunnel,
};
pub use self::rows::*;
use super::options::{Candidates, ColorChoice, OutputChoice, WriteOut};
use super::values::{self, WrongValue};

/// A setting that can come from a flag, an environment variable or a context in the config file.
#[derive(Debug)]
pub struct Setting {
    /// The flag without its dashes, and the key in the config file. The variable of `dial-timeout`
    /// is `ETCDTOOL_DIAL_TIMEOUT`.
    pub name: &'static str,
    pub kind: Kind,
    /// The default in flag syntax; empty if there is none.
    pub default: &'static str,
    pub sources: Sources,
    /// The first line is the summary.
    pub help: &'static str,
}

/// The type of a setting's value. The string is its placeholder in the help.
#[derive(Clone, Copy, Debug)]
pub enum Kind {
    Text(&'static str),
    Secret(&'static str),
    /// A file path. In the config file, it is relative to the config file's folder.
    Path,
    Endpoints,
    EndpointMap,
    Tunnel,
    /// A program and its arguments.
    Command,
    Switch,
    Duration,
    Bytes,
    Count,
    /// An IP address, which may have a port.
    Address,
    Choice(&'static str, fn() -> Vec<PossibleValue>),
}

/// Where a setting can come from. Every setting has an `ETCDTOOL_*` variable, unless it exists only
/// in the config file.
#[derive(Clone, Copy, Debug)]
pub struct Sources {
    pub flag: bool,
    /// Whether there is a variable `ETCDCTL_*`, too.
    pub etcdctl: bool,
    pub config_file: bool,
}

impl Sources {
    pub fn has_variable(self) -> bool {
        self.flag || !self.config_file
    }
}

const fn sources(flag: bool, etcdctl: bool, config_file: bool) -> Sources {
    Sources { flag, etcdctl, config_file }
}

const ALL: Sources = sources(true, true, true);
const OURS: Sources = sources(true, false, true);
const NO_FILE: Sources = sources(true, true, false);
const OURS_NO_FILE: Sources = sources(true, false, false);
const FILE: Sources = sources(false, false, true);
const VARIABLE: Sources = sources(false, false, false);

const fn setting(
    name: &'static str,
    kind: Kind,
    default: &'static str,
    sources: Sources,
    help: &'static str,
) -> Setting {
    Setting { name, kind, default, sources, help }
}

/// One constant for each setting, so that a misspelled name does not compile. A new setting also
/// needs a place in `SECTIONS`.
#[rustfmt::skip]
mod rows {
    use super::*;

    pub const CONFIG: &Setting = &setting("config", Path, "", OURS_NO_FILE, "Config file");
    pub const CONTEXT: &Setting = &setting("context", Text("NAME"), "", OURS_NO_FILE, "Context from the config file; pass '' to this flag for none\nThe current context is the default.");
    pub const ENDPOINTS: &Setting = &setting("endpoints", Endpoints, "127.0.0.1:2379", ALL, "Endpoints of the cluster, separated by commas");
    pub const VIA: &Setting = &setting("via", Tunnel, "", OURS, "Connect through ssh://[USER@]HOST or kube://NAMESPACE/SERVICE\nIt runs your ssh or kubectl. kube:// does not need --endpoints, and kube://NAMESPACE/pod/NAME reaches one pod. Each form can end with :PORT.");
    pub const DISCOVERY_SRV: &Setting = &setting("discovery-srv", Text("DOMAIN"), "", ALL, "Domain whose SRV records list the endpoints\nOn Windows, you must also specify the DNS server.");
    pub const DISCOVERY_SRV_NAME: &Setting = &setting("discovery-srv-name", Text("NAME"), "", ALL, "Suffix of the service name in the SRV records\nThe lookup is for _etcd-client-NAME._tcp.DOMAIN.");
    pub const DNS_SERVER: &Setting = &setting("dns-server", Address, "", OURS, "DNS server for the SRV records, instead of the system's");
    pub const INSECURE_DISCOVERY: &Setting = &setting("insecure-discovery", Switch, "true", ALL, "Accept discovered endpoints without TLS\nIf any TLS setting is used, they are accepted only with this flag. =false also checks that the certificates are for the domain.");
    pub const ENDPOINT_MAP: &Setting = &setting("endpoint-map", EndpointMap, "", OURS, "Connect to REACHABLE instead of the advertised address ADVERTISED\nFor members whose advertised addresses cannot be reached from here.");
    pub const KUBE_CONTEXT: &Setting = &setting("kube-context", Text("NAME"), "", FILE, "The kubectl context to use for kube://");
    pub const KUBE_SERVER: &Setting = &setting("kube-server", Text("SERVER"), "", FILE, "API server of kube-context, recorded by `config set`");
    pub const FOLLOW_KUBECTL: &Setting = &setting("follow-kubectl", Switch, "false", FILE, "Use kubectl's current context for kube://");
    pub const ETCD_PREFIX: &Setting = &setting("etcd-prefix", Text("PREFIX"), "", FILE, "Key prefix of the Kubernetes API server");
    pub const ENCRYPTION_CONFIG: &Setting = &setting("encryption-config", Path, "", FILE, "EncryptionConfiguration of the Kubernetes API server");

    pub const CACERT: &Setting = &setting("cacert", Path, "", ALL, "Trusted CA certificates (PEM file), instead of the system's\nIt can also be a server's self-signed certificate. Without the flag, SSL_CERT_FILE and SSL_CERT_DIR apply.");
    pub const CERT: &Setting = &setting("cert", Path, "", ALL, "Client certificate (PEM file)\nPut any intermediate certificates after it in the same file.");
    pub const KEY: &Setting = &setting("key", Path, "", ALL, "Private key of the client certificate (PEM file)\nPKCS#1, PKCS#8 or SEC1; RSA with 2048, 3072 or 4096 bits, P-256, P-384, P-521 or Ed25519.");
    pub const KEY_PASSPHRASE: &Setting = &setting("key-passphrase", Secret("PASSPHRASE"), "", VARIABLE, "Passphrase of the key");
    pub const KEY_PASSPHRASE_FILE: &Setting = &setting("key-passphrase-file", Path, "", OURS, "File whose first line is the passphrase of the key\nETCDTOOL_KEY_PASSPHRASE can hold the passphrase itself. If neither is set, the command prompts for it.");
    pub const KEY_PASSPHRASE_COMMAND: &Setting = &setting("key-passphrase-command", Command, "", FILE, "Program that prints the passphrase of the key");
    pub const KEY_PASSPHRASE_COMMAND_TIMEOUT: &Setting = &setting("key-passphrase-command-timeout", Duration, "1m", FILE, "Timeout for the program that prints the passphrase");
    pub const TLS_SERVER_NAME: &Setting = &setting("tls-server-name", Text("NAME"), "", OURS, "Host name to verify in the server certificate, if different\nFor a Unix socket, the default is the file name up to a colon.");
    pub const INSECURE_TRANSPORT: &Setting = &setting("insecure-transport", Switch, "true", ALL, "Connect without TLS unless an endpoint or TLS flag asks for it");
    pub const INSECURE_SKIP_TLS_VERIFY: &Setting = &setting("insecure-skip-tls-verify", Switch, "false", ALL, "Don't verify the server certificate (insecure)");

    pub const USER: &Setting = &setting("user", Text("NAME[:PASSWORD]"), "", ALL, "User name, or NAME:PASSWORD; prompts for a missing password");
    pub const PASSWORD: &Setting = &setting("password", Secret("PASSWORD"), "", NO_FILE, "Password of the user; visible in the process list");
    pub const PASSWORD_FILE: &Setting = &setting("password-file", Path, "", OURS, "File whose first line is the password of the user");
    pub const PASSWORD_STDIN: &Setting = &setting("password-stdin", Switch, "false", OURS_NO_FILE, "Read the password of the user from the first line of stdin");
    pub const PASSWORD_COMMAND: &Setting = &setting("password-command", Command, "", FILE, "Program that prints the password of the user");
    pub const PASSWORD_COMMAND_TIMEOUT: &Setting = &setting("password-command-timeout", Duration, "1m", FILE, "Timeout for the program that prints the password");
    pub const AUTH_JWT_TOKEN: &Setting = &setting("auth-jwt-token", Secret("TOKEN"), "", NO_FILE, "JSON web token, instead of a user; visible in the process list");
    pub const AUTH_JWT_TOKEN_FILE: &Setting = &setting("auth-jwt-token-file", Path, "", OURS, "File whose first line is a JSON web token");
    pub const TOKEN_CACHE: &Setting = &setting("token-cache", Switch, "false", OURS, "Reuse the login token for up to an hour\nTokens are stored in files, encrypted with the password.");
    pub const PROTECTED: &Setting = &setting("protected", Switch, "false", FILE, "Prompt for the context name before each write");

    pub const IDENTITY: &Setting = &setting("identity", Path, "", OURS_NO_FILE, "File with the age key that decrypts snapshots\nThe file can contain several keys, and the flag can be repeated.");

    pub const DIAL_TIMEOUT: &Setting = &setting("dial-timeout", Duration, "2s", ALL, "Timeout for connecting");
    pub const COMMAND_TIMEOUT: &Setting = &setting("command-timeout", Duration, "5s", ALL, "Time limit; by default, only time without progress counts");
    pub const WAIT_FOR_SERVER: &Setting = &setting("wait-for-server", Duration, "0s", OURS, "Wait up to DURATION for a server that is starting\nThe command starts as soon as a member answers and has a leader.");
    pub const RETRIES: &Setting = &setting("retries", Count, "", OURS, "Maximum number of retries; by default, retry until the timeout\nReads are retried, and so are writes that were definitely not applied.");
    pub const KEEPALIVE_TIME: &Setting = &setting("keepalive-time", Duration, "10s", ALL, "Interval between keepalive pings, at least 10s");
    pub const KEEPALIVE_TIMEOUT: &Setting = &setting("keepalive-timeout", Duration, "6s", ALL, "Timeout for the response to a keepalive ping");
    pub const MAX_REQUEST_BYTES: &Setting = &setting("max-request-bytes", Bytes, "", ALL, "Maximum size of a request; the server's own limit also applies");
    pub const MAX_RECV_BYTES: &Setting = &setting("max-recv-bytes", Bytes, "2147483647", ALL, "Maximum size of a response");

    pub const OUTPUT: &Setting = &setting("output", Choice("FORMAT", values::choices::<OutputChoice>), "auto", OURS, "Output format: auto, table, wide, plain, json, jsonl or yaml\nauto is a table for lists on a terminal, and otherwise plain. wide is a table with all columns and full values. Among streaming commands, only `watch` supports table. `health` also supports metrics, and `kube get` supports name.");
    pub const WRITE_OUT: &Setting = &setting("write-out", Choice("FORMAT", values::choices::<WriteOut>), "", ALL, "etcdctl output format: simple, fields, json, protobuf or table");
    pub const HEX: &Setting = &setting("hex", Switch, "false", NO_FILE, "Print byte strings as hex in etcdctl's formats");
    pub const COLOR: &Setting = &setting("color", Choice("WHEN", values::choices::<ColorChoice>), "auto", OURS, "Colour the output: auto, always or never");
    pub const FORCE_TTY: &Setting = &setting("force-tty", Switch, "false", OURS_NO_FILE, "Format the output as on a terminal, for watch(1) or a pager\nThe width comes from COLUMNS, or else from the terminal. Colours stay off by default.");
    pub const DEBUG: &Setting = &setting("debug", Switch, "false", NO_FILE, "Log all calls to stderr, without their data");
}

/// The settings, grouped by their heading in the help.
#[rustfmt::skip]
const SECTIONS: &[(&str, &[&Setting])] = &[
    (CONNECTION_HEADING, &[CONFIG, CONTEXT, ENDPOINTS, VIA, DISCOVERY_SRV, DISCOVERY_SRV_NAME, DNS_SERVER, INSECURE_DISCOVERY,
        ENDPOINT_MAP, KUBE_CONTEXT, KUBE_SERVER, FOLLOW_KUBECTL, ETCD_PREFIX, ENCRYPTION_CONFIG]),
    (TLS_HEADING, &[CACERT, CERT, KEY, KEY_PASSPHRASE, KEY_PASSPHRASE_FILE, KEY_PASSPHRASE_COMMAND, KEY_PASSPHRASE_COMMAND_TIMEOUT,
        TLS_SERVER_NAME, INSECURE_TRANSPORT, INSECURE_SKIP_TLS_VERIFY]),
    (LOGIN_HEADING, &[USER, PASSWORD, PASSWORD_FILE, PASSWORD_STDIN, PASSWORD_COMMAND, PASSWORD_COMMAND_TIMEOUT,
        AUTH_JWT_TOKEN, AUTH_JWT_TOKEN_FILE, TOKEN_CACHE, PROTECTED]),
    (BACKUPS_HEADING, &[IDENTITY]),
    ("Timeouts and limits", &[DIAL_TIMEOUT, COMMAND_TIMEOUT, WAIT_FOR_SERVER, RETRIES, KEEPALIVE_TIME, KEEPALIVE_TIMEOUT,
        MAX_REQUEST_BYTES, MAX_RECV_BYTES]),
    (OUTPUT_HEADING, &[OUTPUT, WRITE_OUT, HEX, COLOR, FORCE_TTY, DEBUG]),
];

/// The heading of the output options.
pub const OUTPUT_HEADING: &str = "Output";

const CONNECTION_HEADING: &str = "Connection";
const TLS_HEADING: &str = "TLS";
const LOGIN_HEADING: &str = "Authentication";
const BACKUPS_HEADING: &str = "Backups";

/// The settings that together say where the cluster is.
pub const ADDRESS: [&Setting; 3] = [ENDPOINTS, DISCOVERY_SRV, VIA];

/// The settings that choose a cluster.
pub const CLUSTER: [&Setting; 4] = [CONTEXT, ENDPOINTS, DISCOVERY_SRV, VIA];

/// The settings that say who logs in. The common name of a certificate can be the user.
pub(super) const WHO: &[&Setting] = &[USER, AUTH_JWT_TOKEN, AUTH_JWT_TOKEN_FILE, CERT];

pub(super) const PASSWORDS: &[&Setting] = &[PASSWORD, PASSWORD_FILE, PASSWORD_STDIN];

/// The files whose first line is a secret.
pub const SECRET_FILES: [&Setting; 3] = [PASSWORD_FILE, KEY_PASSPHRASE_FILE, AUTH_JWT_TOKEN_FILE];

/// Short flags.
const SHORT: &[(&Setting, char)] = &[(DISCOVERY_SRV, 'd'), (OUTPUT, 'o'), (WRITE_OUT, 'w')];

/// All settings, in the order of the help.
pub fn settings() -> impl Iterator<Item = &'static Setting> {
    SECTIONS.iter().flat_map(|(_, settings)| settings.iter().copied())
}

/// Whether the setting also applies to commands without a cluster.
pub fn is_local(name: &str) -> bool {
    is_under(&[OUTPUT_HEADING, BACKUPS_HEADING], name)
}

/// Whether the setting is part of the connection that etcdtool in the command of `lock` inherits.
pub(super) fn is_inherited(setting: &Setting) -> bool {
    is_under(&[CONNECTION_HEADING, TLS_HEADING, LOGIN_HEADING], setting.name)
}

/// Whether the setting is part of a login or of TLS, and so is meant for one cluster only.
pub(super) fn is_for_login_or_tls(setting: &Setting) -> bool {
    setting != TOKEN_CACHE && is_under(&[TLS_HEADING, LOGIN_HEADING], setting.name)
}

fn is_under(headings: &[&str], name: &str) -> bool {
    let mut sections = SECTIONS.iter().filter(|(heading, _)| headings.contains(heading));
    sections.any(|(_, settings)| settings.iter().any(|setting| setting.name == name))
}

/// Looks up a name that the user has written. Code uses the constants instead.
pub fn setting_named(name: &str) -> Option<&'static Setting> {
    settings().find(|setting| setting.name == name)
}

/// The flags of the chosen settings.
pub fn flags(is_chosen: impl Fn(&Setting) -> bool) -> Vec<Arg> {
    let mut flags = Vec::new();
    for (heading, settings) in SECTIONS {
        let chosen = settings.iter().filter(|it| it.sources.flag && is_chosen(it));
        flags.extend(chosen.map(|it| it.argument().help_heading(*heading).global(true)));
    }
    flags
}

impl PartialEq for Setting {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

impl Setting {
    pub fn variable(&self) -> Variable {
        Variable::new(self.name, self.sources.etcdctl)
    }

    fn argument(&self) -> Arg {
        let (summary, details) = self.help.split_once('\n').unwrap_or((self.help, ""));
        let default = match (self.kind, self.default) {
            (_, "") | (Switch, "false") => String::new(),
            (_, default) => format!(" [default: {default}]"),
        };
        let variable = self.variable();
        let variables = if self.sources.etcdctl {
            format!("{}, {}", variable.of_etcdtool(), variable.of_etcdctl())
        } else {
            variable.of_etcdtool()
        };
        let summary = format!("{summary}{default}");
        let variables = format!("Environment: {variables}");
        let full: Vec<_> = [summary.as_str(), details, variables.as_str()]
            .into_iter()
            .filter(|line| !line.is_empty())
            .collect();

        let argument = Arg::new(self.id())
            .short(self.short())
            .long(self.name)
            .value_name(self.value_name())
            .value_parser(clap::value_parser!(OsString))
            .long_help(full.join("\n"))
            .help(summary);

        match self.kind {
            // Repeating the flag adds to the list, as in etcdctl.
            Endpoints => argument.action(ArgAction::Append),
            Path if self == IDENTITY => {
                argument.action(ArgAction::Append).value_hint(ValueHint::FilePath)
            }
            Path => argument.value_hint(ValueHint::FilePath),
            Switch => argument.num_args(0..=1).require_equals(true).default_missing_value("true"),
            Choice(_, choices) => {
                argument.add(ArgValueCandidates::new(move || possible_value_candidates(choices())))
            }
            _ if self == CONTEXT => argument.add(Candidates::Contexts),
            _ => argument,
        }
    }

    /// Whether any of `words` could be this flag, or a group of short flags that contains it.
    pub fn may_be_in(&self, words: &[OsString]) -> bool {
        words.iter().any(|word| {
            let word = word.as_encoded_bytes();
            match (word.strip_prefix(b"--"), word.strip_prefix(b"-")) {
                (Some(long), _) => long.starts_with(self.name.as_bytes()),
                (None, Some(short)) => {
                    self.short().is_some_and(|letter| short.contains(&(letter as u8)))
                }
                (None, None) => false,
            }
        })
    }

    /// The flag's clap ID. `--key` needs a different one, because several commands have an argument
    /// with the ID `key`.
    pub(super) fn id(&self) -> &'static str {
        if self == KEY { "key-file" } else { self.name }
    }

    pub fn short(&self) -> Option<char> {
        let short = SHORT.iter().find(|(setting, _)| *setting == self);
        short.map(|(_, short)| *short)
    }

    fn value_name(&self) -> &'static str {
        match self.kind {
            Text(name) | Secret(name) | Choice(name, _) => name,
            Path => "FILE",
            Endpoints => "LIST",
            EndpointMap => "ADVERTISED=REACHABLE,...",
            Tunnel => "TUNNEL",
            Command => "PROGRAM",
            Switch => "BOOL",
            Duration => "DURATION",
            Bytes => "BYTES",
            Count => "N",
            Address => "ADDRESS[:PORT]",
        }
    }

    /// Whether the word after the flag is its value.
    pub fn takes_next_word(&self) -> bool {
        !matches!(self.kind, Switch)
    }

    /// The value without its secrets.
    pub fn redacted(&self, value: &str) -> String {
        let hidden = "(hidden)";
        match (self.kind, value.split_once(':')) {
            (Secret(_), _) => hidden.to_owned(),
            // It may be a password that was meant for another flag.
            _ if self == PASSWORD_STDIN && boolean::parse(value).is_none() => hidden.to_owned(),
            (Tunnel, _) if value.contains('@') && Via::parse(value).is_err() => hidden.to_owned(),
            (_, Some((name, _))) if self == USER => format!("{name}:{hidden}"),
            _ if SECRET_FILES.contains(&self) => shown_password_file(value.as_ref()).into_owned(),
            (Path, _) => shown_name(value.as_ref()).into_owned(),
            _ => value.to_owned(),
        }
    }

    /// Checks the value of a flag or a variable. Endpoints and files are checked where they are
    /// used.
    pub fn check(&self, value: &str, is_strict: bool) -> Result<(), WrongValue> {
        match self.kind {
            Text(_) | Secret(_) | Endpoints | Command => Ok(()),
            Path if value.is_empty() => Err(WrongValue::new("it is empty")),
            Path => Ok(()),
            EndpointMap => values::endpoint_map(value).map(drop),
            Tunnel if value.is_empty() => Ok(()),
            Tunnel => Via::parse(value).map(drop).map_err(WrongValue::new),
            Switch => values::boolean(value).map(drop),
            Duration => values::duration(value, is_strict).map(drop),
            Bytes => values::size(value, is_strict).map(drop),
            Count => values::count(value).map(drop),
            Address => values::name_server(value).map(drop),
            Choice(_, choices) => values::check_choice(value, &choices()),
        }
    }

    /// Checks a value from the config file, or one item of a list. The error never includes the
    /// value, which could be a misplaced secret.
    pub fn check_in_file(&self, value: &str) -> Result<(), String> {
        if value.is_empty() {
            return Err("it is empty".to_owned());
        }
        match self.kind {
            Path if value.contains('\0') => Err("a file name cannot contain a NUL byte".to_owned()),
            Path if value.strip_prefix('~').is_some_and(|rest| !rest.starts_with(is_separator)) => {
                Err("only ~/ is supported, not another user's home directory".to_owned())
            }
            Text(_) if self == USER && value.contains(':') => Err(
                "passwords cannot be stored in the config file: specify only the user name, and set password-file or password-command"
                    .to_owned(),
            ),
            Endpoints => match Endpoint::parse(value, false) {
                Ok(_) => Ok(()),
                Err(error) => Err(match error.causes().first() {
                    Some(cause) => format!("invalid endpoint: {}", cause.message),
                    None => error.message().to_owned(),
                }),
            },
            _ => self.check(value, true).map_err(|wrong| wrong.reason),
        }
    }
}
