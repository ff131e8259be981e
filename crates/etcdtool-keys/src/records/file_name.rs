//! Which keys a file below a directory can stand for.

/// The longest file name that common file systems accept, in bytes.
const MAX_PART: usize = 255;

/// Checks that `name`, a key without its prefix, can be the path of a file that the format `files`
/// reads. The error is the reason why it cannot.
pub(crate) fn check_file_name(name: &[u8]) -> Result<(), &'static str> {
    check_path(name)?;
    if name.split(|byte| *byte == b'/').any(|part| part.starts_with(b".")) {
        return Err("it has a path component that begins with a dot");
    }
    Ok(())
}

/// Like [`check_file_name`], but allows a dot at the beginning of a part.
pub(crate) fn check_path(name: &[u8]) -> Result<(), &'static str> {
    if name.contains(&0) {
        return Err("it has a NUL byte");
    }
    if cfg!(windows) && !is_windows_name(name) {
        return Err("Windows does not allow it as a file name");
    }
    for part in name.split(|byte| *byte == b'/') {
        if part.is_empty() {
            return Err("it has an empty path component");
        }
        if part.len() > MAX_PART {
            return Err("it has a path component longer than 255 bytes");
        }
    }
    Ok(())
}

/// Whether Windows keeps the name as it is. It reads a backslash as a separator and a colon as a
/// drive or a stream, and drops a dot or a space at the end of a part.
fn is_windows_name(name: &[u8]) -> bool {
    let Ok(name) = std::str::from_utf8(name) else {
        return false;
    };
    !name.contains(|letter| letter < ' ' || r#"\:*?"<>|"#.contains(letter))
        && !name.split('/').any(|part| part.ends_with(['.', ' ']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_paths_that_are_read_back_are_accepted() {
        for name in ["a", "a/b.json", "a b/ü", "a..b", "-", &"x".repeat(255)] {
            assert_eq!(check_file_name(name.as_bytes()), Ok(()), "{name}");
        }
        let long = "x".repeat(256);
        for name in ["", "/a", "a/", "a//b", ".", "..", "a/../b", ".git/HEAD", "a/.b", "a\0", &long]
        {
            assert!(check_file_name(name.as_bytes()).is_err(), "{name}");
        }
    }

    #[test]
    fn windows_names_cannot_leave_their_directory() {
        assert!(is_windows_name("a b/ü.json".as_bytes()));
        for name in [&b"a\\b"[..], b"c:a", b"a./b", b"a ", b"a\n", b"a?", b"\xff"] {
            assert!(!is_windows_name(name), "{name:?}");
        }
    }
}
