//! The strings that Kubernetes parses while it decodes an object.

use time::{Date, Month};

/// Splits the text after its leading digits.
fn split_digits(text: &str) -> (&str, &str) {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_digit());
    (text.strip_suffix(rest).unwrap_or_default(), rest)
}

/// Whether the text is a quantity such as `250m`, `1.5Gi` or `1e3`. A digit is required: Kubernetes
/// reads most quantities without one as 0, but never writes them.
pub(crate) fn is_quantity(text: &str) -> bool {
    const SUFFIXES: &[&str] =
        &["", "n", "u", "m", "k", "M", "G", "T", "P", "E", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"];
    let (whole, rest) = split_digits(text.trim_prefix(['+', '-']));
    let (fraction, suffix) = rest.strip_prefix('.').map_or(("", rest), split_digits);
    let has_digit = !whole.is_empty() || !fraction.is_empty();
    let exponent = suffix.strip_prefix(['e', 'E']);
    has_digit
        && (SUFFIXES.contains(&suffix) || exponent.is_some_and(|it| it.parse::<i64>().is_ok()))
}

/// The number of decimals of a time in RFC 3339; none if the time is invalid.
pub(crate) fn decimals_of_time(text: &str) -> Option<usize> {
    let (date, rest) = text.split_once('T')?;
    let [year, month, day] = numbers(date, '-', [4, 2, 2])?;
    let month = Month::try_from(u8::try_from(month).ok()?).ok()?;
    Date::from_calendar_date(year.into(), month, day.try_into().ok()?).ok()?;
    let (clock, rest) = rest.split_at_checked(8)?;
    let [hour, minute, second] = numbers(clock, ':', [2, 2, 2])?;
    let (decimals, zone) = match rest.strip_prefix(['.', ',']).map(split_digits) {
        Some(("", _)) => return None,
        Some(parts) => parts,
        None => ("", rest),
    };
    let [zone_hours, zone_minutes] = match zone {
        "Z" => [0, 0],
        _ => numbers(zone.strip_prefix(['+', '-'])?, ':', [2, 2])?,
    };
    let is_valid =
        hour < 24 && minute < 60 && second < 60 && zone_hours <= 24 && zone_minutes <= 60;
    is_valid.then_some(decimals.len())
}

/// Parses `N` numbers separated by `separator`. Each must have exactly the digit count given in
/// `widths`.
fn numbers<const N: usize>(text: &str, separator: char, widths: [usize; N]) -> Option<[u16; N]> {
    let mut parts = text.split(separator);
    let mut numbers = [0; N];
    for (number, width) in numbers.iter_mut().zip(widths) {
        let is_number = |part: &&str| part.len() == width && split_digits(part).1.is_empty();
        *number = parts.next().filter(is_number)?.parse().ok()?;
    }
    parts.next().is_none().then_some(numbers)
}

/// Whether the text is a built-in kind's version, such as `v1` or `v2beta1`.
pub(crate) fn is_version(text: &str) -> bool {
    let (major, rest) = split_digits(text.strip_prefix('v').unwrap_or_default());
    let minor = rest.strip_prefix("alpha").or(rest.strip_prefix("beta"));
    !major.is_empty() && (rest.is_empty() || minor.is_some_and(|it| it.parse::<u8>().is_ok()))
}
