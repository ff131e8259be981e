//! A pipe gets the tables and sentences of a terminal, with nothing hidden or cut.

use super::screens::{CONFIG, screen, server_with_data};
use crate::support::{Cluster, file, free_url, newest, run, stdout_of, tool, words};

/// The words of each line, without borders.
fn cells(table: &str) -> Vec<Vec<&str>> {
    let lines = table.lines().filter(|line| !line.starts_with(['┌', '╞', '└']));
    lines.map(|line| line.split([' ', '│', '┆']).filter(|it| !it.is_empty()).collect()).collect()
}

#[test]
fn table_in_a_pipe_has_the_cells_of_the_wide_table() {
    let server = server_with_data();
    run(&server, "role add auditor").expect(0);
    run(&server, "user add guest --no-password --role auditor").expect(0);
    let txn = file("piped.txn", "\nget /service/pg/config\nget /nope\n\n\n");
    let txn = format!("txn --file {}", txn.display());
    let hashkv = format!("endpoint hashkv --endpoints {},{}", free_url(), server.endpoints[0]);

    for (line, expected) in [
        ("get /service/pg/ --prefix", &[CONFIG, "CREATED REV", "41d 16h", "(empty)"][..]),
        ("get /service/pg/salt --rev 7", &[r#""\x00\x01\xfe\xff""#]),
        ("ls /service/pg/", &[" REV ", " 4 B"]),
        ("history /service/pg/config", &["REV ", CONFIG]),
        (&txn, &["no conditions; revision 9", CONFIG, "(no such key)"]),
        ("lease list", &["/service/pg/leader"]),
        ("user list", &["auditor"]),
        ("role get auditor", &["no permissions"]),
        ("member list", &["leader"]),
        ("alarm list", &["no alarms"]),
        (&hashkv, &["no hash", "connection refused"]),
    ] {
        let piped =
            |format: &str| run(&server, &format!("{line} -o {format}")).stdout_text().to_owned();
        let (table, wide) = (piped("table"), piped("wide"));
        assert!(expected.iter().all(|text| table.contains(text)), "{line}:\n{table}");
        assert_eq!(table.contains('┌'), line != "alarm list", "{table}");
        assert_eq!(cells(&table), cells(&wide), "{line}");
        if line != hashkv {
            let program = tool(&server, words(line).chain(["-o", "wide", "--quiet"]));
            assert_eq!(wide, screen(program, 40), "{line}");
        }
    }
}

#[test]
fn table_in_the_environment_does_not_change_a_stream_in_a_pipe() {
    let [source, destination] = [(); 2].map(|()| Cluster::start(&newest(), 1, &[]));
    run(&source, "put k/a 1").expect(0);
    let mirror = tool(&source, ["mirror", "--prefix", "k/", "--once", &destination.endpoints[0]]);
    assert!(
        mirror
            .env("ETCDTOOL_OUTPUT", "table")
            .run()
            .expect(0)
            .stdout_text()
            .starts_with("mirrored: 1 written, 0 deleted")
    );
}

#[test]
fn own_commands_print_the_text_of_a_terminal_into_a_pipe() {
    let server = server_with_data();
    let folder = tempfile::tempdir().unwrap();
    let snapshot = folder.path().join("s.db").display().to_string();
    run(&server, &format!("snapshot save {snapshot}")).expect(0);

    for line in [
        &format!("space --keys --from {snapshot}"),
        &format!("snapshot status {snapshot}"),
        "history /service/pg/ --prefix",
        "copy /service/ /copy/ --dry-run",
        "rename /service/ /moved/ --dry-run",
    ] {
        let program = || tool(&server, words(line).chain(["--quiet"]));
        assert_eq!(program().run().expect(0).stdout_text(), screen(program(), 200), "{line}");
    }

    // The narrow terminal on stderr must not make the table in the pipe hide columns.
    let program = tool(&server, ["space"]).started_by(&["sh", "-c", r#""$@" | cat"#, "sh"]);
    assert_eq!(cells(&screen(program, 30))[0], cells(&stdout_of(&server, "space -o wide"))[0]);
}
