//! Git Bash on Windows takes an argument such as `/a` for a path, and passes
//! `C:/Program Files/Git/a` instead.

use etcdtool_client::base::printable;

use crate::settings::context::Context;

/// Warns on Windows if a key that the command writes looks like a converted path.
pub(crate) fn warn_if_converted(key: &[u8], cx: &Context) {
    if cfg!(windows)
        && let Some(warning) = warning(key)
    {
        cx.reporter().warn(&warning);
    }
}

fn warning(key: &[u8]) -> Option<String> {
    match key {
        [drive, b':', b'/', ..] if drive.is_ascii_uppercase() => Some(format!(
            "the key '{}' looks like a path converted by Git Bash: set MSYS_NO_PATHCONV=1 to keep a leading /",
            printable(key)
        )),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_converted_paths_get_a_warning() {
        for key in ["C:/Program Files/Git/a", "A:/"] {
            assert!(warning(key.as_bytes()).unwrap().contains("MSYS_NO_PATHCONV"));
        }
        for key in ["/a", "a:/b", r"C:\a", "app:/a", ""] {
            assert_eq!(warning(key.as_bytes()), None, "{key}");
        }
    }
}
