use super::*;

const FULL: &str = "mod(\"a\") > \"0\"\r\n\n  put a \"b c\" \nget a\n\ndel a\n\n";

type Lines<'a> = Vec<(usize, &'a str)>;

fn parse(text: &str, source: ScriptInput) -> Result<Script, SyntaxError> {
    let mut reader = Reader::new(source);
    for line in text.split_inclusive('\n') {
        reader.push(line)?;
    }
    reader.finish()
}

/// The number of conditions, and the numbered requests.
fn shape(script: &Script) -> (usize, Lines<'_>, Lines<'_>) {
    fn lines(lines: &[Line]) -> Lines<'_> {
        let numbered = lines.iter().map(|line| (line.number, line.text.as_str()));
        numbered.collect()
    }
    let Script { compares, success, failure } = script;
    (compares.len(), lines(success), lines(failure))
}

#[test]
fn sections_are_read_in_both_modes() {
    for source in [ScriptInput::Stdin, ScriptInput::File] {
        let script = parse(FULL, source).unwrap();
        let success = vec![(3, "put a \"b c\""), (4, "get a")];
        assert_eq!(shape(&script), (1, success, vec![(6, "del a")]));
        assert_eq!(script.success.first().unwrap().words, [&b"put"[..], b"a", b"b c"]);
    }
}

#[test]
fn etcdctl_mode_requires_the_end_of_each_section() {
    let cases = [
        ("", 1, "compares"),
        ("mod(\"a\") = \"0\"\n", 2, "compares"),
        ("\nput a b\n", 3, "success requests"),
        ("\n\ndel a\n", 4, "failure requests"),
    ];
    for (text, line, section) in cases {
        let error = parse(text, ScriptInput::Stdin).unwrap_err();
        assert_eq!((error.line, error.column), (Some(line), 1), "{text:?}");
        assert!(error.message.ends_with(section), "{error}");
    }
    assert_eq!(parse("\n\n\n", ScriptInput::Stdin), Ok(Script::default()));
}

#[test]
fn end_of_file_ends_the_transaction() {
    for (text, expected) in [
        ("", (0, vec![], vec![])),
        ("\nput a b", (0, vec![(2, "put a b")], vec![])),
        ("\n\ndel a", (0, vec![], vec![(3, "del a")])),
    ] {
        assert_eq!(shape(&parse(text, ScriptInput::File).unwrap()), expected, "{text:?}");
    }
}

#[test]
fn files_can_have_comments_but_no_text_after_the_end() {
    let text = "# first\nmod(\"a\") = 0\n\n  # then\nput a #b\n\n\n\n# end\n";
    let script = parse(text, ScriptInput::File).unwrap();
    assert_eq!(shape(&script), (1, vec![(5, "put a #b")], vec![]));
    let error = parse(&format!("{text}  put a b\n"), ScriptInput::File).unwrap_err();
    assert_eq!((error.line, error.column), (Some(10), 3));
}
