//! Commands of this program that a hint, a warning or a finding suggests.
//!
//! A [`Suggestion`] is plain data: the arguments of a command, and which connection flags it needs.
//! The flags are added when it is printed, so that it reaches the same cluster as the command that
//! printed it.
//!
//! ```text
//! Suggestion::on_cluster("user add").operand(name)                      // gets --endpoints, --context, --cacert, ...
//! Suggestion::on_cluster("user list").for_other_user()                  // the same, without the refused credentials
//! Suggestion::on_config("config delete").arg(name)                      // gets only --config
//! Suggestion::local("help restore")                                     // gets no flags
//! ```
//!
//! [`message!`](crate::base::message) puts suggestions into a sentence, and returns a
//! [`Message`](crate::base::Message):
//!
//! ```text
//! let reclaim = Suggestion::on_cluster("space reclaim");
//! let warning = message!("{endpoint} uses {used}% of its quota: `{}` frees space", reclaim);
//!
//! plan.warnings.push(warning);             // a rule returns it as data
//! reporter.warn(&warning);                 // also `warn_always`, `status`, `problem` and `line`
//! error.hint(warning);
//! warning.render(cx.connection_flags());   // a String, for a field of an output
//! reclaim.render(cx.connection_flags());   // the command line alone
//! warning.without_flags();                 // for unit tests
//! ```
//!
//! Neither type implements `Display`, because `format!` would lose the flags. For the same reason,
//! `tests/cli/conventions/suggestions.rs` refuses a command that is spelled out in a message.

use std::fmt::Display;

use super::shell_quote::shell_bytes;

/// A command of this program, without the program name and the connection flags.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    arguments: Vec<Argument>,
    /// The roles of the connection flags that the command gets.
    roles: Vec<FlagRole>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Argument {
    value: Vec<u8>,
    is_operand: bool,
}

/// The purpose of a connection flag, which decides whether a suggestion gets it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlagRole {
    /// Names the config file.
    Config,
    /// Names the endpoints.
    Endpoints,
    /// Selects or reaches the cluster in another way.
    Cluster,
    /// Identifies the user.
    Credentials,
    /// Names the user who logs in. Only a command that is about this user gets it.
    User,
}

/// The connection flags of the running command. They contain no secret.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConnectionFlags(Vec<(FlagRole, String)>);

impl ConnectionFlags {
    pub fn push(&mut self, role: FlagRole, name: &str, value: &str) {
        let value = reusable_word(value.as_bytes());
        self.0.push((role, format!("--{name} {value}")));
    }

    /// Adds a switch, whose value must follow an equals sign.
    pub fn push_switch(&mut self, role: FlagRole, name: &str, value: &str) {
        let value = shell_bytes(value.as_bytes());
        self.0.push((role, format!("--{name}={value}")));
    }
}

impl Suggestion {
    /// A command for the cluster of the running command. `words` are separated by spaces.
    pub fn on_cluster(words: &'static str) -> Self {
        use FlagRole::{Cluster, Config, Credentials, Endpoints};
        Self::new(words, &[Config, Endpoints, Cluster, Credentials])
    }

    /// A `config` command, which needs only the same config file.
    pub fn on_config(words: &'static str) -> Self {
        Self::new(words, &[FlagRole::Config])
    }

    /// A command that needs no cluster, or that names another cluster in its arguments.
    pub fn local(words: &'static str) -> Self {
        Self::new(words, &[])
    }

    fn new(words: &'static str, roles: &[FlagRole]) -> Self {
        let arguments = Vec::new();
        let roles = roles.to_vec();
        Self { arguments, roles }.words(words)
    }

    /// Appends fixed arguments, which are separated by spaces.
    #[must_use]
    pub fn words(self, words: &'static str) -> Self {
        words.split_whitespace().fold(self, Self::bytes)
    }

    /// Appends one argument, such as a number or the value of a flag. It must not be quoted or
    /// escaped.
    #[must_use]
    pub fn arg(self, value: impl Display) -> Self {
        self.bytes(value.to_string())
    }

    /// Like [`Suggestion::arg`], for a value that may not be text.
    #[must_use]
    pub fn bytes(self, value: impl AsRef<[u8]>) -> Self {
        self.with(value.as_ref().to_vec(), false)
    }

    /// Appends a positional argument that can be any bytes, such as a key or the name of a user. If
    /// one looks like a flag, all of them move to the end, behind `--`.
    #[must_use]
    pub fn operand(self, value: impl AsRef<[u8]>) -> Self {
        self.with(value.as_ref().to_vec(), true)
    }

    fn with(mut self, value: Vec<u8>, is_operand: bool) -> Self {
        self.arguments.push(Argument { value, is_operand });
        self
    }

    /// Leaves out the credentials of the running command: they were refused, and this command needs
    /// others.
    #[must_use]
    pub(crate) fn for_other_user(self) -> Self {
        self.without(FlagRole::Credentials)
    }

    /// Adds `--user NAME` if that flag gave the login of the running command.
    #[must_use]
    pub(crate) fn for_same_user(mut self) -> Self {
        self.roles.push(FlagRole::User);
        self
    }

    /// Leaves out `--endpoints`, for a command whose arguments name the members.
    #[must_use]
    pub fn without_endpoints(self) -> Self {
        self.without(FlagRole::Endpoints)
    }

    fn without(mut self, role: FlagRole) -> Self {
        self.roles.retain(|own| *own != role);
        self
    }

    /// The command line for a shell: the program, the flags that the command needs, and the quoted
    /// arguments.
    pub fn render(&self, flags: &ConnectionFlags) -> String {
        let needed = flags.0.iter().filter(|(role, _)| self.roles.contains(role));
        let mut words = vec!["etcdtool".to_owned()];
        words.extend(needed.map(|(_, flag)| flag.clone()));
        words.push(self.quoted_arguments());
        words.join(" ")
    }

    /// The arguments for a shell, without the program and the flags.
    pub fn quoted_arguments(&self) -> String {
        let mut operands = self.arguments.iter().filter(|it| it.is_operand);
        let needs_separator = operands.any(|operand| operand.value.starts_with(b"-"));
        let mut words = Vec::new();
        let mut last = Vec::new();
        for Argument { value, is_operand } in &self.arguments {
            if needs_separator && *is_operand {
                last.push(reusable_word(value));
            } else {
                words.push(reusable_word(value));
            }
        }
        if needs_separator {
            words.push("--".to_owned());
        }
        [words, last].concat().join(" ")
    }
}

/// Whether this is a path that a shell has made up for `<(COMMAND)`, such as `/dev/fd/63`. No later
/// command can open it. Descriptors below 10 do not count, because users choose those numbers
/// themselves, and can open them again.
pub fn is_shell_pipe(path: &[u8]) -> bool {
    let number = path.strip_prefix(b"/dev/fd/");
    let number = number.or(path.strip_prefix(b"/proc/self/fd/"));
    number.is_some_and(|it| it.len() > 1 && it.iter().all(u8::is_ascii_digit))
}

/// Quotes an argument for the shell. The path of a shell's pipe becomes the placeholder `FILE`.
fn reusable_word(value: &[u8]) -> String {
    if is_shell_pipe(value) {
        return "FILE".to_owned();
    }
    shell_bytes(value)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn flags() -> ConnectionFlags {
        let mut flags = ConnectionFlags::default();
        flags.push(FlagRole::Config, "config", "c.toml");
        flags.push(FlagRole::Endpoints, "endpoints", "a:1");
        flags.push(FlagRole::Credentials, "cert", "ann.crt");
        flags.push_switch(FlagRole::Cluster, "insecure-transport", "false");
        flags
    }

    #[test]
    fn each_command_gets_the_flags_that_it_needs() {
        let defrag = || Suggestion::on_cluster("defrag");
        #[rustfmt::skip]
        let cases = [
            (defrag(), "--config c.toml --endpoints a:1 --cert ann.crt --insecure-transport=false defrag"),
            (defrag().for_other_user(), "--config c.toml --endpoints a:1 --insecure-transport=false defrag"),
            (defrag().without_endpoints(), "--config c.toml --cert ann.crt --insecure-transport=false defrag"),
            (Suggestion::on_config("config view"), "--config c.toml config view"),
            (Suggestion::local("help restore"), "help restore"),
        ];
        for (suggestion, expected) in cases {
            assert_eq!(suggestion.render(&flags()), format!("etcdtool {expected}"));
        }
    }

    #[cfg(unix)]
    #[test]
    fn each_argument_stays_one_word() {
        let del = Suggestion::local("del").arg("a b; c").arg("").arg(7);
        let del = del.operand(b"\xff\n").words("--prefix --all");
        assert_eq!(del.render(&flags()), r"etcdtool del 'a b; c' '' 7 $'\xff\n' --prefix --all");
    }

    #[test]
    fn pipe_of_the_shell_becomes_a_placeholder() {
        let mut flags = ConnectionFlags::default();
        flags.push(FlagRole::Credentials, "key", "/dev/fd/63");
        let diff = Suggestion::on_cluster("diff").operand("/proc/self/fd/11");
        assert_eq!(diff.arg("/dev/fd/3").render(&flags), "etcdtool --key FILE diff FILE /dev/fd/3");
    }

    #[test]
    fn operand_is_never_read_as_a_flag() {
        let del = |key| Suggestion::local("del").operand(key).words("--prefix");
        assert_eq!(del("a").quoted_arguments(), "del a --prefix");
        assert_eq!(del("--all").quoted_arguments(), "del --prefix -- --all");
    }

    #[cfg(unix)]
    #[test]
    fn message_has_nothing_to_escape_in_a_command() {
        for name in ["a\u{a0}\"b", "a\u{200b}", "a\u{202e}b", "a\tb", "é"] {
            let mut flags = ConnectionFlags::default();
            flags.push(FlagRole::Cluster, "cacert", name);
            let line = Suggestion::on_cluster("get").operand(name).render(&flags);
            assert_eq!(crate::base::printable(line.as_bytes()), line);
        }
    }
}
