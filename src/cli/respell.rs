//! A second reading of a refused line, so that a flag can be written in the same ways in every command. A line that the grammar
//! accepts is never changed.

use std::ffi::OsString;

use crate::base::golang::duration;

/// The line as the grammar expects it, if it has one of these forms.
pub(super) fn respelled(words: &[OsString]) -> Option<Vec<OsString>> {
    let mut words = words.to_vec();
    let place = |flag: &str| {
        let mut options = words.iter().take_while(|word| *word != "--");
        options.position(|word| word == flag)
    };
    let (prefix, wait) = (place("--prefix"), place("--wait"));
    // `export shop/ --prefix`. Without the slash, the word may be a file, and the prefix a variable that is not set.
    if let Some(flag) = prefix
        && let Some(before) = flag.checked_sub(1)
        && words.get(before)?.as_encoded_bytes().ends_with(b"/")
        && words.get(flag + 1).is_none_or(is_flag)
    {
        words.swap(before, flag);
        return Some(words);
    }
    // `member promote m4 --wait 2m`: there the member can follow the flag, so that the grammar needs an equals sign.
    let flag = wait?;
    let limit = words.get(flag + 1)?.to_str()?;
    duration::parse(limit).ok()?;
    let joined = format!("--wait={limit}");
    words.splice(flag..=flag + 1, [joined.into()]);
    Some(words)
}

fn is_flag(word: &OsString) -> bool {
    word.as_encoded_bytes().starts_with(b"-")
}
