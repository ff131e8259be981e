//! `import` of snapshots.

use super::SERVERS;
use crate::support::{Cluster, Servers, put, run, stderr_of, stdout_of, tool, words};

/// The clusters that lose keys.
static OTHERS: Servers = Servers::new();

fn import(server: &Cluster, file: &str, flags: &str) -> crate::support::Program {
    tool(server, ["import", file].into_iter().chain(words(flags)))
}

#[test]
fn import_brings_keys_back_from_a_snapshot() {
    OTHERS.each(|server| {
        for key in ["snap/a/1", "snap/a/2", "snap/b/1"] {
            put(server, key, "old");
        }
        let binary = tool(server, ["put", "snap/a/3"]).stdin(b"\0\xFF\n".to_vec());
        binary.run().expect(0);
        let folder = tempfile::tempdir().unwrap();
        let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
        let (plain, compressed) = (path("backup.db"), path("backup.db.zst"));
        tool(server, ["snapshot", "save", &plain]).run().expect(0);
        let bytes = std::fs::read(&plain).unwrap();
        std::fs::write(&compressed, zstd::encode_all(&*bytes, 0).unwrap()).unwrap();
        for file in [&plain, &compressed] {
            run(server, "del snap/ --prefix --yes").expect(0);
            put(server, "snap/a/1", "new");
            let preview = import(server, file, "--prefix snap/a/ --dry-run -o json");
            let preview = preview.run().expect(0).json();
            assert_eq!((&preview["new"], &preview["changed"]), (&2.into(), &1.into()));
            let imported = import(server, file, "--prefix snap/a/ --if-absent").run().expect(0);
            assert!(imported.stdout_text().starts_with("imported 2 keys "), "{imported}");
            assert_eq!(
                stdout_of(server, "get snap/ --prefix --keys-only"),
                "snap/a/1\nsnap/a/2\nsnap/a/3\n"
            );
            assert_eq!(stdout_of(server, "get snap/a/1 --raw"), "new");
            assert_eq!(run(server, "get snap/a/3 --raw").expect(0).stdout, b"\0\xFF\n");
        }
        // A damaged one is refused before anything is written.
        let mut damaged = bytes;
        let middle = damaged.len() / 2;
        damaged[middle] ^= 0xFF;
        std::fs::write(&plain, damaged).unwrap();
        run(server, "del snap/ --prefix --yes").expect(0);
        import(server, &plain, "--prefix snap/").run().expect(6);
        assert_eq!(stdout_of(server, "count snap/ --prefix"), "0\n");
    });
}

#[test]
fn prefix_selects_keys_of_every_format() {
    let server = SERVERS.newest();
    let text = "{\"key\":\"chosen/a\",\"value\":\"1\"}\n{\"key\":\"left/a\",\"value\":\"1\"}\n";
    let program = import(server, "-", "--prefix chosen/ --strip-prefix chosen/ --add-prefix now/");
    program.stdin(text).run().expect(0);
    assert_eq!(stdout_of(server, "get now/ --prefix"), "now/a\n1\n");
    assert_eq!(stdout_of(server, "count left/ --prefix"), "0\n");
    let snapshot = [&[0; 16][..], &[0xed, 0xda, 0x0c, 0xed], &[0; 100]].concat();
    let error = stderr_of(import(server, "-", "").stdin(snapshot), 1);
    assert!(error.contains("pass the file name"), "{error}");
}
