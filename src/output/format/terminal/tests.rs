use std::io::{self, Write};
use std::sync::{Arc, Mutex};

use etcdtool_client::base::Reporter;

use crate::output::format::drawing::LongTable;
use crate::output::format::layout::TableStyle;
use crate::output::format::sink::Notes;
use crate::output::format::{Cell, Sink, Table, table};

/// Standard output and stderr on one screen.
#[derive(Clone, Default)]
struct Screen(Arc<Mutex<Vec<u8>>>);

impl Write for Screen {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().unwrap().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

fn drawn(write: impl FnOnce(&mut Sink) -> io::Result<()>) -> String {
    let screen = Screen::default();
    let mut out = Sink::new(Box::new(screen.clone()), true);
    out.notes = Some(Notes {
        reporter: Reporter::new(Box::new(screen.clone()), "etcdtool", false, 0),
        color: false,
    });
    write(&mut out).and_then(|()| out.flush()).unwrap();
    String::from_utf8(screen.0.lock().unwrap().clone()).unwrap()
}

fn style(columns: usize) -> TableStyle {
    TableStyle { columns: Some(columns), ..TableStyle::default() }
}

fn shown(table: &Table, columns: usize) -> String {
    drawn(|out| table.clone().write(out, style(columns)))
}

fn values(rows: &[(&str, &str)]) -> Table {
    table!(rows, |(key, value)| {
        "KEY" => Cell::key(key.as_bytes()),
        "VALUE" => Cell::value(value.as_bytes()),
    })
}

#[test]
fn hidden_columns_are_announced_unless_they_are_empty() {
    let table = table!("NAME" => "m1", "URL" => "http://a.example", "TERM" => 7, "NOTES" => "");
    let table = table.expendable(["TERM", "URL"]);
    for (columns, expected) in [
        (38, "NAME   URL                TERM   NOTES\nm1     http://a.example      7   -\n"),
        (37, "NAME   URL                TERM\nm1     http://a.example      7\n"),
        (29, "NAME   URL\nm1     http://a.example\nTERM is hidden (-o wide shows all)\n"),
        (22, "NAME   TERM\nm1        7\nURL is hidden (-o wide shows all)\n"),
        (1, "NAME\nm1\nURL and TERM are hidden (-o wide shows all)\n"),
    ] {
        assert_eq!(shown(&table, columns), expected, "{columns}");
    }
}

#[test]
fn wide_hides_and_cuts_nothing() {
    let table = values(&[("a", &"x".repeat(50)), ("b", "\0")]).expendable(["KEY"]);
    let wide = TableStyle { is_wide: true, ..style(20) };
    let expected = format!("KEY   VALUE\na     {}\nb     \"\\x00\"\n", "x".repeat(50));
    assert_eq!(drawn(|out| table.write(out, wide)), expected);
}

#[test]
fn values_are_cut_by_their_width_on_the_screen() {
    let table = values(&[("a", &"日本語".repeat(9)), ("b", "\0\0"), ("c", "")]);
    let expected = "\
KEY   VALUE
a     日本語日本語…
b     (binary, 2 B)
c     (empty)
2 values are cut (-o wide shows all)
";
    assert_eq!(shown(&table, 20), expected);
}

#[test]
fn long_key_moves_only_its_own_row() {
    let long = "a key ".repeat(9) + "end";
    let table = values(&[("a", "1"), (&long, "2"), ("b", "3")]);
    let expected = format!("KEY   VALUE\na     1\n{long}   2\nb     3\n");
    assert_eq!(shown(&table, 40), expected);
}

#[test]
fn members_are_sorted_and_their_errors_follow_the_table() {
    let members = [("c:1", "", "refused"), ("b:1", "m10", ""), ("a:1", "m9", "slow\nfull")];
    let table = table!(members, |(endpoint, name, error)| {
        "ENDPOINT" => endpoint,
        "NAME" => name,
        "ERRORS" => Cell::error(error),
    });
    let expected = "\
NAME   ENDPOINT
m9     a:1
m10    b:1
-      c:1
m9: slow
m9: full
c:1: refused
";
    assert_eq!(shown(&table.of_members(), 80), expected);
}

#[test]
fn essential_cells_of_hidden_columns_move_below_their_row() {
    let table = table!(
        "NAME" => "m1",
        "URL" => Cell::from("http://a.example").essential(true),
        "NEXT" => Cell::command("etcdtool alarm list"),
    );
    let expected = "NAME\nm1\n  URL: http://a.example\n  etcdtool alarm list\n";
    assert_eq!(shown(&table.expendable(["URL"]), 20), expected);
}

#[test]
fn column_that_gets_content_in_later_rows_is_announced() {
    let row = |lease| table!("NAME" => "a-long-name", "LEASE" => lease).expendable(["LEASE"]);
    let screen = drawn(|out| {
        let mut table = LongTable::new(row(""), style(12));
        table.flush(out)?;
        table.add(row("a1"), out)?;
        table.end(out)
    });
    let expected = "NAME\na-long-name\na-long-name\nLEASE is hidden (-o wide shows all)\n";
    assert_eq!(screen, expected);
}

#[test]
fn stream_keeps_a_column_that_is_empty_in_its_first_row() {
    let row = |value| table!("NAME" => "a-long-name", "VALUE" => value);
    let screen = drawn(|out| {
        let mut table = LongTable::new(row(""), style(12));
        table.flush(out)?;
        table.add(row("a1"), out)?;
        table.end(out)
    });
    assert!(screen.ends_with("a-long-name   a1\n"), "{screen}");
}

#[test]
fn empty_table_is_a_sentence() {
    assert_eq!(shown(&values(&[]).if_empty("no keys"), 80), "no keys\n");
}
