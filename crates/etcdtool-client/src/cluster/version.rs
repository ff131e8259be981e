//! Versions of members.

/// The leading numbers of a version: 3, 7 and 0 for 3.7.0-rc.1; none if the text is not a version.
pub fn version_numbers(version: &str) -> Vec<u32> {
    version.split(['.', '-']).map(str::parse).map_while(Result::ok).collect()
}

/// Whether a version has a fix. `fixed_since` lists the first patch of each minor version with the
/// fix, in order; older minor versions lack it.
pub fn has_fix(version: &str, fixed_since: &[[u32; 3]]) -> bool {
    let [major, minor, patch, ..] = version_numbers(version)[..] else {
        return false;
    };
    let latest_fix = fixed_since
        .iter()
        .rfind(|&&[fix_major, fix_minor, _]| (fix_major, fix_minor) <= (major, minor));
    latest_fix.is_some_and(|fix| [major, minor, patch] >= *fix)
}
