//! The prefix of a run, without the excluded keys.

use etcdtool_client::base::{Refusal, printable, shell_bytes};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};

/// The keys that a run may read and change.
#[derive(Clone, Debug)]
pub struct Scope {
    pub prefix: Vec<u8>,
    /// Sorted prefixes below `prefix`, none of which begins with another.
    pub(super) excluded: Vec<Vec<u8>>,
}

impl Scope {
    /// Fails if the prefix is probably a slip, which would write other keys than the user means.
    pub fn new(prefix: Vec<u8>, mut excluded: Vec<Vec<u8>>) -> Result<Self> {
        let shown = printable(&prefix);
        if prefix.last().is_some_and(|last| !last.is_ascii_punctuation()) {
            let message = format!(
                "--prefix '{shown}' does not end with a separator: a file 'port' would become '{shown}port'"
            );
            let with_slash = [&prefix[..], b"/"].concat();
            return Err(
                Error::usage(message).hint(format!("use --prefix {}", shell_bytes(&with_slash)))
            );
        }
        if prefix.array_windows().any(|pair| pair == b"//") {
            return Err(Error::usage(format!("--prefix '{shown}' has two slashes in a row"))
                .hint("check whether a variable in it is unset"));
        }
        for exclude in &excluded {
            if !exclude.starts_with(&prefix) || *exclude == prefix {
                let message =
                    format!("--exclude '{}' is not under --prefix '{shown}'", printable(exclude));
                return Err(Error::usage(message)
                    .hint("pass the full prefix to exclude, including the --prefix part"));
            }
        }

        excluded.sort_unstable();
        excluded.dedup_by(|later, earlier| later.starts_with(earlier));
        Ok(Self { prefix, excluded })
    }

    pub fn refusal(&self) -> Option<Refusal> {
        let danger = "--prefix is empty, so the keys are written at the top level of the store";
        self.prefix
            .is_empty()
            .then(|| Refusal::new(danger, "specify a prefix, such as --prefix app/"))
    }

    /// Whether all keys whose name has this beginning are excluded.
    pub(super) fn excludes(&self, beginning: &[u8]) -> bool {
        self.excluded_names().any(|excluded| beginning.starts_with(excluded))
    }

    /// The excluded prefixes without the common one.
    pub(super) fn excluded_names(&self) -> impl Iterator<Item = &[u8]> {
        self.excluded.iter().map(|excluded| excluded.trim_prefix(self.prefix.as_slice()))
    }

    /// Checks the name of a single key that a flag sets. Errors show `subject` instead of the name,
    /// which can be a misplaced secret.
    pub fn check_name(&self, subject: &str, name: &[u8]) -> Result<()> {
        if !self.prefix.is_empty() && name.starts_with(&self.prefix) || name.starts_with(b"/") {
            let message = format!("{subject} begins with the prefix or with a slash");
            return Err(Error::usage(message).hint("write only the part of the key after --prefix"));
        }
        if self.excludes(name) {
            let error = Error::usage(format!("{subject} is excluded"));
            return Err(error.hint("remove either that flag or --exclude"));
        }
        Ok(())
    }

    /// The parts of the prefix around the excluded ones, in ascending order.
    pub(super) fn ranges(&self) -> Vec<KeyRange> {
        let whole = KeyRange::prefix(self.prefix.as_slice());
        let mut ranges = Vec::new();
        let mut start = whole.key().to_vec();
        for exclude in &self.excluded {
            if start < *exclude {
                ranges.push(KeyRange::between(start, exclude.as_slice()));
            }
            start = KeyRange::prefix(exclude.as_slice()).end().unwrap_or_default().to_vec();
        }
        if start != b"\0" && whole.contains(&start) || ranges.is_empty() {
            ranges.push(KeyRange::between(start, whole.end().unwrap_or_default()));
        }
        ranges
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prefix_needs_a_separator_and_no_empty_part() {
        for prefix in ["/app/", "app:", "APP_", "shop-", "größe/", "/", ""] {
            assert!(Scope::new(prefix.into(), Vec::new()).is_ok(), "{prefix}");
        }
        for prefix in ["/app", "v2", "設定", "env//", "//app/"] {
            assert!(Scope::new(prefix.into(), Vec::new()).is_err(), "{prefix}");
        }
        for exclude in ["jobs/", "app/", "app", ""] {
            assert!(Scope::new("app/".into(), vec![exclude.into()]).is_err(), "{exclude}");
        }
    }

    #[test]
    fn ranges_have_all_keys_but_the_excluded_ones() {
        let keys: [&[u8]; 8] =
            [b"\0", b"a/", b"a/b", b"a/b/1", b"a/c", b"a/d", b"a/\xff\x01", b"\xff\x01"];
        let cases: [(&[u8], &[&[u8]]); 5] = [
            (b"a/", &[b"a/c", b"a/b/1", b"a/b"]),
            (b"a/", &[b"a/\xff"]),
            (b"", &[b"\xff"]),
            (b"", &[b"\0", b"a/b"]),
            (b"", &[]),
        ];
        for (prefix, excluded) in cases {
            let scope = Scope::new(prefix.into(), excluded.iter().map(|it| it.to_vec()).collect());
            let ranges = scope.unwrap().ranges();
            for key in keys {
                let is_in =
                    key.starts_with(prefix) && !excluded.iter().any(|it| key.starts_with(it));
                let found = ranges.iter().filter(|range| range.contains(key)).count();
                assert_eq!(found, usize::from(is_in), "{key:?} {ranges:?}");
            }
        }
    }
}
