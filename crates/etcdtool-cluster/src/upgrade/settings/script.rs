//! Settings in the words of a shell script, a systemd unit or a file of variables.

use super::EtcdSettings;

/// The first words that show a shell script or a Dockerfile.
const COMMANDS: [&str; 7] = [".", "source", "set", "export", "exec", "if", "FROM"];

/// Whether any line looks like part of a shell script, a systemd unit or an environment file.
pub(super) fn is_script(text: &str) -> bool {
    let is_name = |name: &str| name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    if text.trim_start().starts_with('<') {
        return false;
    }
    let mut first_words = text.lines().filter_map(|it| it.split_whitespace().next());
    first_words.any(|word| {
        // Do not mistake base64 padding for an assignment.
        let is_base64 = word.ends_with('=') && !word.contains('_');
        word.split_once('=').is_some_and(|(name, _)| is_name(name) && !is_base64)
            || word.starts_with("#!")
            || (word.starts_with('[') && word.ends_with(']'))
            || word.ends_with("etcd")
            || COMMANDS.contains(&word)
    })
}

/// Returns the lines without comments. A comment starts with `#` outside quotes and words, or with
/// `;` at the start of a line, as in a systemd unit.
pub(super) fn code(text: &str) -> impl Iterator<Item = &str> {
    let is_comment = |line: &str| line.starts_with(['#', ';']) && !line.starts_with(";;");
    let lines = text.lines().map(str::trim).filter(move |it| !is_comment(it));
    let mut quote = None;
    lines.map(move |line| {
        let mut before = ' ';
        for (offset, character) in line.char_indices() {
            match character {
                '#' if quote.is_none() && before.is_whitespace() => return line.split_at(offset).0,
                '"' | '\'' if before == '\\' => {}
                '"' | '\'' if quote.is_none() => quote = Some(character),
                _ if quote == Some(character) => quote = None,
                _ => {}
            }
            before = character;
        }
        line
    })
}

/// Splits the text into words, even inside quotes, because a variable such as `DAEMON_ARGS` is
/// split where it is used.
fn words(text: &str) -> Vec<String> {
    let text = code(text)
        .collect::<Vec<_>>()
        .join("\n")
        // Normalize JSON keys, and expose the values in `${NAME:-VALUE}` and `${NAME:+VALUE}`.
        .replace("\":", ": ")
        .replace("${", "$")
        .replace(":-", "=")
        .replace(":+", "=")
        .replace(['"', '\'', '“', '”'], "");
    text.split(|c: char| c.is_whitespace() || ",;&|<>`\\[](){}".contains(c))
        // Drop a lone hyphen, because it only starts a list item.
        .filter(|word| !matches!(*word, "" | "-"))
        .map(str::to_owned)
        .collect()
}

impl EtcdSettings {
    pub(super) fn add_script(&mut self, text: &str) {
        // A script may write a config file. Treat its keys as etcd's, unless `extraArgs` shows that
        // the file is kubeadm's.
        let is_config = !text.contains("extraArgs");
        let words = words(text);
        let next = words.iter().skip(1).map(String::as_str).chain([""]);
        for (word, next) in words.iter().zip(next) {
            match word.strip_suffix(':') {
                Some(key) => self.add_key(key, next, is_config),
                None => self.add_word(word, next),
            }
        }
        for line in code(text) {
            if let Some(("." | "source", file)) = line.split_once(' ') {
                self.include(file);
            }
        }
    }

    /// Adds a word such as `--name=a`, or `Environment=ETCD_OPTS=--name=a`, in which each value can
    /// be a further setting.
    fn add_word(&mut self, word: &str, next: &str) {
        // In `NAME=$OTHER=VALUE`, the value is the default of another variable.
        let parts: Vec<_> = word.split('=').filter(|part| !part.starts_with('$')).collect();
        let values = parts.iter().skip(1).chain([&next]);
        for (&name, &value) in parts.iter().zip(values) {
            match name {
                "--etcd-arg" => {
                    let rest = word.split_once("--etcd-arg=").map(|(_, rest)| rest);
                    return self.add_passed(rest.unwrap_or(next));
                }
                "EnvironmentFile" => {
                    let file = word.split_once('=').map_or("", |(_, file)| file);
                    self.include(file.trim_start_matches('-'));
                }
                _ if name.starts_with('-') => self.add_flag(name, value),
                _ if name.starts_with("ETCD_") => self.add_variable(name, value),
                _ if word.contains('=') || next == "value:" => self.add_if_distinct(name, value),
                _ => {
                    // A patch of Talos has the name in its path.
                    if let Some((_, flag)) = name.split_once("/etcd/extraArgs/") {
                        self.add_passed(flag);
                    }
                }
            }
        }
    }
}
