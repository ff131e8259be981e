use std::io::{BufReader, Write};

use proptest::collection::vec;
use proptest::prelude::*;

use super::*;

fn header() -> Header {
    Header {
        cluster_id: 0xcdf8_181e_3227_7a64,
        revision: 12,
        server_version: Some("3.7.3".to_owned()),
        tool_version: "0.1.0".to_owned(),
        range: Range { key: b"a".to_vec(), end: Some(b"b\xff".to_vec()) },
        leases: true,
        part: None,
        filtered: false,
    }
}

fn written(records: &[Record]) -> Vec<u8> {
    let mut writer = RecordWriter::begin(Vec::new(), &header()).unwrap();
    for record in records {
        writer.pair(record.into()).unwrap();
    }
    let (bytes, written) = writer.end().unwrap();
    assert_eq!(written.bytes, bytes.len() as u64);
    bytes
}

fn read(bytes: &[u8]) -> Result<Vec<Record>, RecordError> {
    Records::open(bytes, &ReadOptions::new(RecordFormat::Jsonl))?.collect()
}

fn record(key: &str, line: u64) -> Record {
    Record { key: key.into(), value: format!("value of {key}").into(), line, ..Record::default() }
}

/// The errors of a file, one per line.
fn errors(text: &str) -> String {
    match Records::open(text.as_bytes(), &ReadOptions::new(RecordFormat::Jsonl)) {
        Err(error) => error.to_string(),
        Ok(records) => {
            let errors = records.filter_map(Result::err);
            let errors: Vec<_> = errors.map(|error| error.to_string()).collect();
            errors.join("\n")
        }
    }
}

#[test]
fn export_format() {
    let mut first = record("a", 2);
    (first.lease, first.create_revision) = (0x1234, 3);
    (first.mod_revision, first.version) = (5, 2);
    let mut second = record("a\n", 3);
    second.value = vec![0xff, 0];
    insta::assert_snapshot!(String::from_utf8(written(&[first, second])).unwrap());
}

#[test]
#[ignore = "full: size"]
fn every_line_that_is_written_can_be_read() {
    let zeros = vec![0; 11 << 20];
    for (key, value) in [(b"a".to_vec(), zeros.clone()), (zeros, b"1".to_vec())] {
        let records = [Record { key, value, line: 2, ..Record::default() }];
        assert!(read(&written(&records)).unwrap() == records);
    }

    let large = Record { value: vec![0xff; 48 << 20], ..record("a", 2) };
    let mut writer = RecordWriter::begin(Vec::new(), &header()).unwrap();
    let error = writer.pair((&large).into()).unwrap_err().to_string();
    assert!(error.starts_with("the line for 'a' is longer than 64 MiB"), "{error}");
}

#[test]
fn truncated_export_is_detected() {
    let whole = written(&[record("a", 2), record("b", 3)]);
    // Without its very last byte, the end of a line, nothing is missing.
    for length in 0..whole.len() - 1 {
        let cut = read(&whole[..length]).unwrap_err();
        let header = whole.iter().position(|&byte| byte == b'\n').unwrap();
        assert!(cut.is_truncated() || (1..header).contains(&length), "{length}: {cut}");
    }
    assert_eq!(read(&whole[..whole.len() - 1]).unwrap().len(), 2);
    let text = String::from_utf8(whole).unwrap();
    let end = text.trim_end().rfind('\n').unwrap();
    insta::assert_snapshot!(errors(&text[..=end]));
}

#[test]
fn unsupported_compression_is_reported_with_a_command() {
    let zipped = |name: &str| [&b"PK\x03\x04"[..], &[0; 26], name.as_bytes()].concat();
    let starts =
        [b"BZh91AY&SY".to_vec(), b"\x04\x22\x4d\x18".to_vec(), zipped("[Content_Types].xml")];
    let explained = starts.map(|start| {
        let error = open_text(&*start, None).err().unwrap();
        let error = [error.explained("my keys"), error.explained(STDIN)];
        error.map(|error| format!("{error}: {}", error.hint_text().unwrap())).join("\n")
    });
    insta::assert_snapshot!(explained.join("\n"));
}

#[test]
fn compression_and_encoding_are_detected() {
    let text = "{\"key\":\"a\",\"value\":\"\u{e9}\"}\r\n";
    let utf_16: Vec<u8> =
        format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let mut gzip = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    gzip.write_all(&utf_16).unwrap();
    let gzip = gzip.finish().unwrap();
    let marked = format!("\u{feff}{text}").into_bytes();
    for saved in [text.as_bytes(), &marked, &utf_16, &gzip] {
        let input = open_text(saved, None).unwrap();
        let records = Records::open(input, &ReadOptions::new(RecordFormat::Jsonl)).unwrap();
        let records: Result<Vec<_>, _> = records.collect();
        assert_eq!(records.unwrap()[0].value, "\u{e9}".as_bytes());
    }
    for length in 3..gzip.len() {
        let input = open_text(&gzip[..length], None).unwrap();
        let records = Records::open(input, &ReadOptions::new(RecordFormat::Jsonl));
        let end = records.and_then(|records| records.collect::<Result<Vec<_>, _>>());
        assert!(end.is_err_and(|error| error.is_truncated()), "{length}");
    }
}

#[test]
fn truncated_compressed_files_are_detected_in_every_format() {
    let (keys, values) = ((0..2_000), (0..2_000).map(|_| fastrand::u64(..)));
    let pairs: Vec<_> = keys.zip(values).collect();
    let text = |line: fn(&(u32, u64)) -> String| pairs.iter().map(line).collect::<String>();
    let csv = text(|(key, value)| format!("{key},{value}\n"));
    for (format, text) in [
        (RecordFormat::Lines, text(|(key, value)| format!("{key}\n{value}\n"))),
        (RecordFormat::Env, text(|(key, value)| format!("A{key}={value}\n"))),
        (RecordFormat::Csv, format!("key,value\n{csv}")),
        (
            RecordFormat::Jsonl,
            text(|(key, value)| format!("{{\"key\":\"{key}\",\"value\":\"{value}\"}}\n")),
        ),
    ] {
        let mut compressed = zstd::Encoder::new(Vec::new(), 0).unwrap();
        for part in text.as_bytes().chunks(10_000) {
            compressed.write_all(part).unwrap();
            compressed.flush().unwrap();
        }
        let compressed = compressed.finish().unwrap();
        let read = |bytes: &[u8]| -> Result<Vec<_>, RecordError> {
            let input = open_text(BufReader::new(bytes), None)?;
            Records::open(input, &ReadOptions::new(format))?.collect()
        };
        assert_eq!(read(&compressed).unwrap().len(), 2_000);
        for length in (4..compressed.len()).rev().step_by(97) {
            let error = read(&compressed[..length]).unwrap_err();
            assert!(error.is_truncated(), "{format:?} {length}: {error}");
        }
        // The second of two compressed files can be truncated, too.
        assert!(read(&[&*compressed, &compressed[..9]].concat()).is_err());
    }
}

#[test]
fn modified_export_is_detected() {
    let text = String::from_utf8(written(&[record("a", 2), record("b", 3)])).unwrap();
    let errors = [
        text.replace("value of a", "value of c"),
        text.replace("\"keys\":2", "\"keys\":3"),
        text.replace(
            "etcdtool-records\",\"format_version\":1",
            "etcdtool-records\",\"format_version\":2",
        ),
        format!("{text}{text}"),
        text.split_once('\n').unwrap().1.to_owned(),
    ]
    .map(|text| self::errors(&text));
    insta::assert_snapshot!(errors.join("\n"));
}

#[test]
fn invalid_lines_are_reported_and_others_read() {
    let text = concat!(
        "{\"key\":\"a\",\"value\":\"1\"}\n",
        "\n",
        "{\"key\":\"b\"}\n",
        "{\"key\":\"\",\"value\":\"1\"}\n",
        "{\"key\":\"c\",\"key_base64\":\"Yw==\",\"value\":\"1\"}\n",
        "{\"key_base64\":\"c\",\"value\":\"1\"}\n",
        "{\"key\":\"d\",\"value\":\"1\",\"leese\":\"12\"}\n",
        "{\"key\":\"d\",\"value\":1}\n",
        "{\"key\":\"d\",\"value\":\"1\",\"lease\":\"xyz\"}\n",
        "nonsense\n",
        "{\"key\":\"e\",\"value\":\"1\",\"lease\":null}",
    );
    let records = Records::open(text.as_bytes(), &ReadOptions::new(RecordFormat::Jsonl)).unwrap();
    let read: Vec<_> = records.filter_map(Result::ok).collect();
    let read: Vec<_> = read.iter().map(|record| (&*record.key, record.line)).collect();
    assert_eq!(read, [(&b"a"[..], 1), (b"e", 11)]);
    insta::assert_snapshot!(errors(text));
}

/// Keys and values of a text in that format, or the error.
fn shown(text: &str, format: RecordFormat) -> String {
    let text = open_text(text.as_bytes(), None).unwrap();
    let records = match Records::open(text, &ReadOptions::new(format)) {
        Ok(records) => records,
        Err(error) => return error.to_string(),
    };
    let lines = records.map(|record| match record {
        Ok(record) => format!(
            "{}: {} = {} {:x}",
            record.line,
            record.key.escape_ascii(),
            record.value.escape_ascii(),
            record.lease
        ),
        Err(error) => error.to_string(),
    });
    lines.collect::<Vec<_>>().join("\n")
}

#[test]
fn lines_format() {
    let shown = |text| shown(text, RecordFormat::Lines);
    assert_eq!(shown(""), "");
    assert_eq!(shown("a\n1\nb\n\nc\n3"), "1: a = 1 0\n3: b =  0\n5: c = 3 0");
    assert_eq!(
        shown("a\n1\n\n2\nb"),
        "1: a = 1 0\nline 3: its key is empty: this format cannot hold values with line breaks\nline 5: the line with its value is missing"
    );
    assert_eq!(shown("a\r\n1\r\nb\r\n2"), "1: a = 1 0\n3: b = 2 0");
    assert_eq!(shown("a\n1\r\n"), "1: a = 1\\r 0");
    assert_eq!(shown("a\r\n1\r\nb\n2"), "1: a = 1 0\n3: b = 2 0");
    for mixed in ["a\r\n1\n", "a\r\n1\r\nb\n2\r\n"] {
        let shown = shown(mixed);
        assert!(shown.contains("CRLF and LF"), "{mixed:?}: {shown}");
    }
}

#[test]
fn env_comment_can_follow_an_empty_value() {
    for (line, value) in [
        ("A= # ask the team", ""),
        ("A=\t\t# it's $OPTIONAL", ""),
        ("export A = # none", ""),
        ("A=#fff", "#fff"),
        ("A=#fff # white", "#fff"),
        ("A= b#c # d", "b#c"),
        ("A= '# b' # c", "# b"),
    ] {
        assert_eq!(shown(line, RecordFormat::Env), format!("1: A = {value} 0"), "{line}");
    }
}

#[test]
fn title_above_the_header_of_a_csv_file_is_refused_with_the_line_of_the_header() {
    let below = |rows| shown(&("Title,\n".repeat(rows) + "\nkey,value\na,1"), RecordFormat::Csv);
    for (rows, line) in [(1, 3), (9, 11)] {
        let start = format!("line 1: this row comes before the header on line {line}:");
        assert!(below(rows).starts_with(&start), "{}", below(rows));
    }
    assert!(below(10).starts_with("line 1: expected the columns"), "{}", below(10));
}

#[test]
fn csv_format() {
    let shown = |text| shown(text, RecordFormat::Csv);
    insta::assert_snapshot!(
        [
            "value,key\n1,a\n\"x\n,y\"\"\",b\n\n3,c\n",
            "\u{feff}key,value,lease\r\na,1,\r\nb,2,12ab\r\nc,3,no\r\n",
            "key,value\na\n,2\nb,2,3\nc,3",
            "key,value\na\"x,1\nb,\"2\"\"\"\nc,\"hal",
            "key,value",
            "key,valeu\na,1",
            "key\na",
            "key,value,key\na,1,2",
            "\n;;\r\n Key ;VALUE;\r\na;1,5;\r\n;;\r\nb;2;;\r\n",
            "key, value\na, 1\n  \nb, \" 2\"\n",
            "sep=|\r\nkey|value\r\na|\"1|;\"\r\n",
            "key\tvalue\ra\t1\rb\t2",
            "key,value,ttl\na,1,60",
            "Name,Setting\na,1",
            "key,value\na, \"x\"",
            "key,value\na,\"hello\nb,\"x\"\n",
            "",
        ]
        .map(shown)
        .join("\n---\n")
    );
}

#[test]
fn csv_columns_have_the_given_names() {
    let table = "Name,Setting,comment\na,1,x\nb,2\n";
    let options = ReadOptions {
        columns: Some("key=name,value=Setting".parse().unwrap()),
        ..ReadOptions::new(RecordFormat::Csv)
    };
    let records = Records::open(table.as_bytes(), &options).unwrap();
    let keys = records.map(|record| record.unwrap().key).collect::<Vec<_>>();
    assert_eq!(keys, [b"a", b"b"]);
    for wrong in ["", "key", "name=key", "key=a,b"] {
        assert!(wrong.parse::<ColumnNames>().is_err(), "{wrong}");
    }
}

#[test]
fn only_leading_csv_columns_may_be_filled_without_a_name() {
    let read = |table: &str, columns: Option<&str>| {
        let columns = columns.map(|it| it.parse().unwrap());
        let options = ReadOptions { columns, ..ReadOptions::new(RecordFormat::Csv) };
        let record = Records::open(table.as_bytes(), &options).unwrap().next().unwrap();
        record.map(|it| it.value).map_err(|error| {
            assert!(error.affects_one_record(), "{table}");
            error.to_string()
        })
    };
    let columns = Some("key=key,value=value");

    for table in [",key,value\n0,a,1\n", "\"\",key,value\n\"1\",a,1\n", ";;key;value\nx;0;a;1\n"] {
        assert_eq!(read(table, columns).unwrap(), b"1", "{table}");
        let error = read(table, None).unwrap_err();
        assert!(error.ends_with("select columns with --columns key=key,value=value"), "{error}");
    }
    assert_eq!(read(",key,value\n,a,1\n", None).unwrap(), b"1");
    for table in ["key,value,\na,1,5\n", ",key,value\n0,a,1,5\n", "key,,value\na,b,1\n"] {
        assert!(read(table, columns).unwrap_err().contains("is a quote missing?"), "{table}");
    }
}

/// The warnings about a file whose format is detected, one per line.
fn warnings(name: &str, text: &str, lists: Lists) -> String {
    let options = ReadOptions { name: name.into(), lists, ..ReadOptions::default() };
    let mut records = Records::open(text.as_bytes(), &options).unwrap();
    assert!(records.all(|record| record.is_ok()), "{text}");
    Vec::from_iter(records.warnings().iter().map(|it| it.text(name))).join("\n")
}

#[test]
fn first_empty_maps_and_lists_are_named() {
    for (name, text, paths) in [
        ("a.yaml", "a:\n  b: 1\n  tls: {}\n", "'a/tls'"),
        ("a.json", r#"{"a":{"b":{}},"c":[1,[]],"d":1}"#, "'a/b', 'c/1'"),
        ("a.toml", "[a]\n[a.b]\n[c]\nd = []\n[[e]]\n", "'a/b', 'c/d', 'e/0'"),
        ("a.yaml", "{a: {}, b: [], c: {}, d: [], e: {}}", "'a', 'b', 'c' and 2 more"),
    ] {
        let warning = warnings(name, text, Lists::Index);
        assert!(warning.contains(&format!(" in {name}: {paths}; write \"\"")), "{warning}");
    }

    for text in ["{}", "a: {b: ''}\nc: '{}'\nd: [[1]]\n"] {
        assert_eq!(warnings("a.yaml", text, Lists::Index), "", "{text}");
    }
    assert_eq!(warnings("a.yaml", "a: []\nb: [{}]\n", Lists::Json), "");
}

#[test]
fn legacy_encoding_must_be_named() {
    use RecordFormat::{Csv, Jsonl, Lines, Tree};
    for (format, saved) in [
        (Lines, &b"a\nZ\xfcrich\n"[..]),
        (Csv, b"key,value\na,Z\xfcrich\n"),
        (Jsonl, b"\n{\"key\":\"a\",\"value\":\"Z\xfcrich\"}\n"),
        (Tree, b"# a\na: Z\xfcrich\n"),
    ] {
        let read = |encoding: Option<&str>| -> Result<Vec<_>, RecordError> {
            let encoding = encoding.map(|name| name.parse().unwrap());
            let options = ReadOptions { encoding, ..ReadOptions::new(format) };
            Records::open(open_text(saved, encoding)?, &options)?.collect()
        };
        let error = read(None).unwrap_err();
        assert_eq!(error.line, 2);
        assert!(error.to_string().contains("--encoding windows-1252"), "{error}");
        assert_eq!(read(Some("latin1")).unwrap()[0].value, "Z\u{fc}rich".as_bytes());
        if matches!(format, Lines | Csv) {
            assert_eq!(read(Some("binary")).unwrap()[0].value, b"Z\xfcrich");
        }
    }
    let binary = Records::open(&b"a\n\0\xfc\n"[..], &ReadOptions::new(Lines));
    assert_eq!(binary.unwrap().next().unwrap().unwrap().value, b"\0\xfc");
}

#[test]
fn tree_format() {
    let shown = |text| shown(text, RecordFormat::Tree);
    insta::assert_snapshot!(
        [
            "a:\n  b: 1.10\n  c: {d: yes, e: \"\"}\nf: |\n  x\n  y\n/g: 007\n",
            "{\"a\": {\"b\": 1e3, \"c\": \"\\ud83d\\ude00 \\\\ud83d \\/ \\u0000\"},\n \"d\": true}",
            "a: !!binary |\n  /w\n  A=\nb: !!str null\nc: {}\n",
            "",
            "a:\n  - 1\n",
            "a: 1\nb: null\n",
            "a: {b: 1}\na/b: 2\n",
            "a: &x 1\nb: *x\n",
            "a: 1\n---\nb: 1\n",
            "a: !other 1\n",
            "just text",
            "? {a: 1}\n: 2\n",
            "\"\": 1",
            "a: 1\nb: \"unclosed",
        ]
        .map(shown)
        .join("\n---\n")
    );
}

proptest! {
    #[test]
    fn written_records_are_read_back(
        contents in vec((vec(any::<u8>(), 1..9), vec(any::<u8>(), 0..9), any::<[i64; 4]>()), 0..6),
    ) {
        let records: Vec<_> = contents.into_iter().zip(2..).map(|((key, value, numbers), line)| {
            let [lease, create_revision, mod_revision, version] = numbers;
            Record { key, value, lease, create_revision, mod_revision, version, line }
        }).collect();
        prop_assert_eq!(read(&written(&records)).unwrap(), records);
    }

    #[test]
    fn header_is_read_back(key in vec(any::<u8>(), 0..5), end in proptest::option::of(vec(any::<u8>(), 0..5))) {
        let header = Header { range: Range { key, end }, ..header() };
        let line = header.to_line().unwrap();
        prop_assert_eq!(Header::parse(&line).unwrap(), Some(header));
    }
}
