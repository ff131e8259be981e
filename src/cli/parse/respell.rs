//! Rewrites a line that does not parse into the forms that may be meant, so that a flag can be
//! spelled the same way in every command. A valid line is never changed.

use std::ffi::OsString;

use etcdtool_client::base::golang::duration;

type Line = Vec<OsString>;

/// Rewrites a command line that failed to parse. Returns one candidate per matching rule, for the
/// caller to parse again.
pub(in crate::cli) fn readings(words: &[OsString]) -> impl Iterator<Item = Line> {
    let rules = [prefix_first, wait_joined, wal_as_switch, wal_with_value];
    rules.into_iter().filter_map(|rule| rule(words.to_vec()))
}

/// Accepts `export shop/ --prefix`. The slash is required: otherwise the word may be a file, and
/// the prefix an unset variable.
fn prefix_first(mut words: Line) -> Option<Line> {
    let flag = flag_index("--prefix", &words)?;
    let before = flag.checked_sub(1)?;
    let is_prefix = words.get(before)?.as_encoded_bytes().ends_with(b"/");
    let is_flag = |word: &OsString| word.as_encoded_bytes().starts_with(b"-");
    let lacks_value = words.get(flag + 1).is_none_or(is_flag);
    words.swap(before, flag);
    (is_prefix && lacks_value).then_some(words)
}

/// Accepts `member promote m4 --wait 2m`. The grammar needs `--wait=2m` there, because the member
/// can also follow the flag.
fn wait_joined(mut words: Line) -> Option<Line> {
    let flag = flag_index("--wait", &words)?;
    let limit = words.get(flag + 1)?.to_str()?;
    duration::parse(limit).ok()?;
    let joined = format!("--wait={limit}");
    words.splice(flag..=flag + 1, [joined.into()]);
    Some(words)
}

/// Accepts `history KEY --wal DATA_DIR`, the spelling of `snapshot replay`.
fn wal_as_switch(mut words: Line) -> Option<Line> {
    let flag = flag_index("--wal", &words)?;
    if flag_index("--from", &words).is_some() {
        return None;
    }
    words.insert(flag + 1, "--from".into());
    Some(words)
}

/// Accepts `snapshot replay OLD NEW --from DATA_DIR --wal`, the spelling of `history`.
fn wal_with_value(mut words: Line) -> Option<Line> {
    let flag = words.remove(flag_index("--wal", &words)?);
    let from = flag_index("--from", &words)?;
    words.splice(from..=from, [flag]);
    Some(words)
}

fn flag_index(flag: &str, words: &[OsString]) -> Option<usize> {
    let mut options = words.iter().take_while(|word| *word != "--");
    options.position(|word| word == flag)
}
