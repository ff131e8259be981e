//! Guesses for mistyped names.

/// A suggestion must be more similar than this, from 0 to 1. It allows one wrong letter in a
/// three-letter word.
const SIMILAR: f64 = 0.6;

/// The name that was most likely meant, if one is similar enough.
pub fn nearest<T: AsRef<str>>(meant: &str, names: impl IntoIterator<Item = T>) -> Option<T> {
    let similarity = |name: &T| strsim::normalized_damerau_levenshtein(meant, name.as_ref());
    let (similarity, name) = names
        .into_iter()
        .map(|name| (similarity(&name), name))
        .max_by(|(one, _), (other, _)| one.total_cmp(other))?;
    (similarity > SIMILAR).then_some(name)
}
