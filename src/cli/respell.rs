//! Other readings of a refused line, so that a flag can be written in the same ways in every command. A line that the grammar
//! accepts is never changed.

use std::ffi::OsString;

use etcdtool_client::base::golang::duration;

type Line = Vec<OsString>;

/// The lines that may be meant, as the grammar expects them.
pub(super) fn readings(words: &[OsString]) -> impl Iterator<Item = Line> {
    let rules = [prefix_first, wait_joined, wal_as_switch, wal_with_value];
    rules.into_iter().filter_map(|rule| rule(words.to_vec()))
}

/// `export shop/ --prefix`. Without the slash, the word may be a file, and the prefix a variable that is not set.
fn prefix_first(mut words: Line) -> Option<Line> {
    let flag = place("--prefix", &words)?;
    let before = flag.checked_sub(1)?;
    let is_prefix = words.get(before)?.as_encoded_bytes().ends_with(b"/");
    let is_flag = |word: &OsString| word.as_encoded_bytes().starts_with(b"-");
    let lacks_value = words.get(flag + 1).is_none_or(is_flag);
    words.swap(before, flag);
    (is_prefix && lacks_value).then_some(words)
}

/// `member promote m4 --wait 2m`: there the member can follow the flag, so that the grammar needs an equals sign.
fn wait_joined(mut words: Line) -> Option<Line> {
    let flag = place("--wait", &words)?;
    let limit = words.get(flag + 1)?.to_str()?;
    duration::parse(limit).ok()?;
    let joined = format!("--wait={limit}");
    words.splice(flag..=flag + 1, [joined.into()]);
    Some(words)
}

/// `history KEY --wal DATA_DIR`, as in `snapshot replay`.
fn wal_as_switch(mut words: Line) -> Option<Line> {
    let flag = place("--wal", &words).filter(|_| place("--from", &words).is_none())?;
    words.insert(flag + 1, "--from".into());
    Some(words)
}

/// `snapshot replay OLD NEW --from DATA_DIR --wal`, as in `history`.
fn wal_with_value(mut words: Line) -> Option<Line> {
    let flag = words.remove(place("--wal", &words)?);
    let from = place("--from", &words)?;
    words.splice(from..=from, [flag]);
    Some(words)
}

fn place(flag: &str, words: &[OsString]) -> Option<usize> {
    let mut options = words.iter().take_while(|word| *word != "--");
    options.position(|word| word == flag)
}
