use super::*;

fn value(value: &[u8]) -> Option<Pair<'_>> {
    Some(Pair { value, ..Pair::default() })
}

fn all(path: &Path) -> Vec<Undoable> {
    let mut file = UndoFile::open(path).unwrap();
    let mut all = Vec::new();
    while let Some(part) = file.next().unwrap() {
        all.extend(part);
    }
    all
}

#[test]
fn writes_are_returned_last_first_without_an_incomplete_line() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("undo");
    // An existing file must become private.
    std::fs::write(&path, "").unwrap();
    let large = vec![b'x'; 700_000];
    let mut log = UndoLog::open(&path, 0xab).unwrap();
    log.add(b"a", None, value(b"\xff")).unwrap();
    for _ in 0..3 {
        log.add(b"b", None, value(&large)).unwrap();
    }
    log.sync().unwrap();
    drop(log);
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt;
        let mode = path.metadata().unwrap().permissions().mode();
        assert_eq!(mode & 0o077, 0);
    }
    let mut file = File::options().append(true).open(&path).unwrap();
    file.write_all(b"{\"key\":\"c\",\"exi").unwrap();
    assert_eq!(all(&path).len(), 4);

    let old = Pair { value: b"old", lease: 7, ..Pair::default() };
    let mut log = UndoLog::open(&path, 0xab).unwrap();
    log.add(b"\xfe", Some(old), None).unwrap();
    log.sync().unwrap();
    let all = all(&path);
    let keys: Vec<_> = all.iter().map(|it| (&*it.key, it.line)).collect();
    assert_eq!(keys, [(&b"\xfe"[..], 6), (b"b", 5), (b"b", 4), (b"b", 3), (b"a", 2)]);
    assert!(all[0].old.as_ref().unwrap().equals(old));
    assert_eq!(all[0].new, None);
    assert_eq!((&all[4].new, &all[4].old), (&value(b"\xff").map(KeyState::from), &None));
    assert!(UndoFile::is_undo_file(&path));
}

#[test]
fn only_undo_files_of_the_same_cluster_are_continued() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("undo");
    std::fs::write(&path, "mine\n").unwrap();
    let mode = || std::fs::metadata(&path).unwrap().permissions();
    let before = mode();
    assert!(UndoLog::open(&path, 1).is_err() && !UndoFile::is_undo_file(&path));
    assert_eq!(std::fs::read(&path).unwrap(), b"mine\n");
    assert_eq!(mode(), before);
    std::fs::remove_file(&path).unwrap();
    // An import was killed before it wrote the header.
    File::create(&path).unwrap();
    let log = UndoLog::open(&path, 1).unwrap();
    assert!(UndoFile::is_undo_file(&path));
    assert!(UndoLog::open(&path, 1).is_err());
    drop(log);
    UndoLog::open(&path, 1).unwrap();
    assert!(UndoLog::open(&path, 2).is_err());
}
