//! Commands that write a file name what it had before, or keep it.

use std::path::Path;

use super::{Folder, SERVERS};
use crate::support::{Program, Terminal, run, tool, words};

fn write(line: &str, file: &Path, flags: &str) -> Program {
    let line = words(line).chain([file.to_str().unwrap()]);
    tool(SERVERS.newest(), line.chain(words(flags)))
}

#[test]
fn replaced_files_are_named() {
    let server = SERVERS.newest();
    // With a single key, `export --jobs 2` would write one file.
    run(server, "put replaced/1 x").expect(0);
    run(server, "put replaced/2 x").expect(0);
    let folder = Folder::new();
    let [backup, keys, parts] = ["backup.db", "keys.jsonl.zst", "keys"].map(|it| folder.path(it));
    let first_part = folder.path("keys.1-of-2");
    write("snapshot save", &backup, "").run().expect(0);
    let salvage = format!("snapshot salvage {}", backup.display());
    for (line, file, replaced, content) in [
        ("snapshot save", &backup, &backup, "snapshot of m1 at revision "),
        ("export", &keys, &keys, "export of cluster "),
        ("export --jobs 2", &parts, &first_part, "export of cluster "),
        (&salvage, &keys, &keys, "export at revision "),
        (
            "health --sample 0 --save",
            &folder.path("health"),
            &folder.path("health"),
            " kB, written 2",
        ),
    ] {
        // A health check can have findings.
        let written = write(line, file, "").run();
        let before = std::fs::read(replaced).unwrap_or_else(|error| panic!("{error}: {written}"));
        let kept = write(line, file, "--no-overwrite").run().expect(5);
        assert!(kept.stderr_text().contains("exists, and was not replaced"), "{kept}");
        let mut terminal = Terminal::start(write(line, file, ""));
        let question = terminal.wait_for("? [y/N] ");
        assert!(question.contains(content), "{question}");
        terminal.type_line("n");
        assert_eq!(terminal.end().1, 5);
        assert!(std::fs::read(replaced).unwrap() == before, "{line}");
        let shown = write(line, file, "").run();
        let expected = format!("replacing {}: ", replaced.display());
        let stderr = shown.stderr_text();
        assert!(stderr.contains(&expected) && stderr.contains(content), "{shown}");
        let mut terminal = Terminal::start(write(line, file, "--yes"));
        terminal.wait_for("replacing ");
        assert_ne!(terminal.end().1, 5);
        std::fs::remove_file(replaced).unwrap();
        if line != "snapshot save" {
            continue;
        }
        write(line, file, "--no-overwrite").run().expect(0);
    }
}

/// Without its database, a member does not start again.
#[test]
fn sources_snapshots_and_databases_of_members_are_not_replaced() {
    let folder = Folder::new();
    let [backup, data] = ["backup.db", "m1"].map(|it| folder.path(it));
    write("snapshot save", &backup, "").run().expect(0);
    let database = data.join("member/snap/db");
    std::fs::create_dir_all(database.parent().unwrap()).unwrap();
    std::fs::copy(&backup, &database).unwrap();
    let before = std::fs::read(&backup).unwrap();
    let [of_backup, of_data] = [&backup, &data].map(|it| format!("export --from {}", it.display()));
    let salvage = format!("snapshot salvage {}", backup.display());
    for (line, file, reason) in [
        (&*salvage, &backup, "this command reads from it"),
        (&of_backup, &backup, "this command reads from it"),
        (&of_data, &database, "this command reads from it"),
        ("export", &backup, "it is a snapshot"),
        ("auth export", &backup, "it is a snapshot"),
        ("export", &database, "it is a member's database"),
        ("snapshot save", &database, "it is a member's database"),
    ] {
        let refused = write(line, file, "--yes").run().expect(2);
        assert!(refused.stderr_text().contains(reason), "{refused}");
        assert!(std::fs::read(file).unwrap() == before, "{line}");
    }
}
