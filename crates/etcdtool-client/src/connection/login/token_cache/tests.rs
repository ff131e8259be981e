use super::*;

fn purpose() -> Purpose<'static> {
    Purpose { user: "root", endpoints: vec!["a:1", "b:2"], tls: Vec::new() }
}

fn cache() -> (tempfile::TempDir, TokenCache) {
    let folder = tempfile::tempdir().unwrap();
    let cache = TokenCache::new(folder.path().join("etcdtool/tokens"));
    (folder, cache)
}

fn read(file: &TokenFile) -> Option<String> {
    use secrecy::ExposeSecret;
    let token = file.read().unwrap()?;
    Some(token.expose_secret().to_owned())
}

#[test]
fn each_purpose_has_its_own_token() {
    let (_folder, cache) = cache();
    let name = |purpose: Purpose<'_>| cache.file(&purpose, "p".into()).path;
    let same = Purpose { endpoints: vec!["b:2", "a:1"], ..purpose() };
    assert_eq!(name(same), name(purpose()));
    let others = [
        Purpose { user: "guest", ..purpose() },
        Purpose { endpoints: vec!["a:1"], ..purpose() },
        Purpose { endpoints: vec!["a:1b:2"], ..purpose() },
        Purpose { tls: vec!["ca.pem".to_owned()], ..purpose() },
        Purpose { tls: vec![String::new()], ..purpose() },
    ];
    for other in others {
        assert_ne!(name(other), name(purpose()));
    }
}

#[test]
fn renamed_or_changed_files_are_ignored() {
    let (_folder, cache) = cache();
    let file = cache.file(&purpose(), "p".into());
    file.write(&"a.1".into()).unwrap();
    let good = fs::read(&file.path).unwrap();
    assert!(!good.windows(3).any(|part| part == b"a.1"));
    let other = Purpose { user: "guest", ..purpose() };
    let other = cache.file(&other, "p".into());
    fs::copy(&file.path, &other.path).unwrap();
    assert_eq!(read(&other), None);
    // One byte of each part: magic, salt, time, token, tag.
    for place in [0, 16, 39, 40, good.len() - 1] {
        let mut bad = good.clone();
        bad[place] ^= 1;
        fs::write(&file.path, bad).unwrap();
        assert_eq!(read(&file), None, "{place}");
    }
    for length in [0, 15, 16, 32, 40, good.len() - 1] {
        fs::write(&file.path, &good[..length]).unwrap();
        assert_eq!(read(&file), None, "{length}");
    }
    fs::write(&file.path, good).unwrap();
    assert!(read(&file).is_some());
}

#[test]
fn writing_removes_old_tokens() {
    let (_folder, cache) = cache();
    let file = cache.file(&purpose(), "p".into());
    file.write(&"a.1".into()).unwrap();
    let old = cache.folder.join("old.token");
    let foreign = cache.folder.join("notes");
    for path in [&old, &foreign] {
        let made = fs::File::create(path).unwrap();
        made.set_modified(SystemTime::now() - MAX_AGE).unwrap();
    }
    file.write(&"b.2".into()).unwrap();
    assert_eq!((old.exists(), foreign.exists()), (false, true));
    assert_eq!(read(&file).as_deref(), Some("b.2"));
    assert_eq!(cache.forget().unwrap(), 1);
    assert!(foreign.exists());
}
