//! `txn`: the position of mistakes, and refusals of the server.

use crate::support::{
    Servers, Transcript, drop_in, file, put, run, scratch, stderr_of, stdout_of, tool,
    txn_from_file, txn_from_stdin, words,
};

static SERVERS: Servers = Servers::new();

#[test]
fn txn_mistakes_have_line_and_column() {
    let server = SERVERS.newest();
    let mut transcript = Transcript::default();
    for text in [
        "val(\"a\" = \"x\"\n",
        "vql(\"a\") = \"x\"\n",
        "ver(\"a\") = \"x\"\n",
        "\n  put \"a b\n\n\n",
        "\nput a\n\n\n",
        "\nput a b --nope\n\n\n",
        "\nwatch a\n\n\n",
        "\nput a b --if-absent\n\n\n",
        "ver(\"é世\") ~ 1\n",
        "\nput a b\n",
        "",
    ] {
        let finished = txn_from_stdin(server, text);
        assert_eq!(finished.code, 2, "{finished}");
        transcript.record(&format!("txn <<< {text:?}"), &finished);
    }
    let long = format!("{{\"compare\": [{}{{\"key\": \"a\"}}]}}", " ".repeat(200));
    for json in [
        "{\"compare\": [{\"key\": \"a\", \"target\": \"value\", \"operator\": \"=\"}]}",
        "{\"success\": [\n  {\"put\": {\"key\": \"a\", \"valu\": \"x\"}}]}",
        "{\"success\": [{}]}",
        "{\"nope\": 1}",
        "{",
        &long,
    ] {
        let finished = txn_from_file(server, &file("wrong.json", json), "").expect(2);
        let place = file("wrong.json", "").display().to_string();
        transcript.record(&format!("txn --file <<< {json:?}"), &finished);
        assert!(finished.stderr_text().contains(&place), "{finished}");
    }
    let place = scratch().to_str().unwrap();
    insta::assert_snapshot!(transcript.text().replace(place, "[tmp]"), @r#"
        $ etcdtool txn <<< "val(\"a\" = \"x\"\n"
        code: 2
        --- stdout
        --- stderr
        error: line 1, column 9: expected ")"

        $ etcdtool txn <<< "vql(\"a\") = \"x\"\n"
        code: 2
        --- stdout
        --- stderr
        error: line 1, column 1: unknown target: expected version, create, mod, value or lease

        $ etcdtool txn <<< "ver(\"a\") = \"x\"\n"
        code: 2
        --- stdout
        --- stderr
        error: line 1, column 12: expected a number

        $ etcdtool txn <<< "\n  put \"a b\n\n\n"
        code: 2
        --- stdout
        --- stderr
        error: line 2, column 7: this quote is never closed

        $ etcdtool txn <<< "\nput a\n\n\n"
        code: 2
        --- stdout
        --- stderr
        error: line 2: put has no value

        $ etcdtool txn <<< "\nput a b --nope\n\n\n"
        code: 2
        --- stdout
        --- stderr
        error: line 2: unknown flag --nope

        $ etcdtool txn <<< "\nwatch a\n\n\n"
        code: 2
        --- stdout
        --- stderr
        error: line 2: unknown command 'watch'
          hint: this line is in the second part: write the conditions, the requests for success and the requests for failure without labels, and end each of these parts with one blank line, even if the part is empty

        $ etcdtool txn <<< "\nput a b --if-absent\n\n\n"
        code: 2
        --- stdout
        --- stderr
        error: line 2: conditions belong in the first part

        $ etcdtool txn <<< "ver(\"é世\") ~ 1\n"
        code: 2
        --- stdout
        --- stderr
        error: line 1, column 11: expected =, !=, < or >

        $ etcdtool txn <<< "\nput a b\n"
        code: 2
        --- stdout
        --- stderr
        error: line 3, column 1: the input ends before the blank line that ends the success requests
          hint: end each of the three parts with a blank line, even if the part is empty

        $ etcdtool txn <<< ""
        code: 2
        --- stdout
        --- stderr
        error: line 1, column 1: the input ends before the blank line that ends the compares
          hint: end each of the three parts with a blank line, even if the part is empty

        $ etcdtool txn --file <<< "{\"compare\": [{\"key\": \"a\", \"target\": \"value\", \"operator\": \"=\"}]}"
        code: 2
        --- stdout
        --- stderr
        error: line 1, column 61: missing field `value`
          cause: in the file [tmp]/wrong.json

        $ etcdtool txn --file <<< "{\"success\": [\n  {\"put\": {\"key\": \"a\", \"valu\": \"x\"}}]}"
        code: 2
        --- stdout
        --- stderr
        error: line 2, column 29: unknown field `valu`, expected one of `key`, `key_base64`, `value`, `value_base64`, `lease`, `prev_kv`, `ignore_value`, `ignore_lease`
          cause: in the file [tmp]/wrong.json

        $ etcdtool txn --file <<< "{\"success\": [{}]}"
        code: 2
        --- stdout
        --- stderr
        error: line 1, column 15: expected one of put, get and delete
          cause: in the file [tmp]/wrong.json

        $ etcdtool txn --file <<< "{\"nope\": 1}"
        code: 2
        --- stdout
        --- stderr
        error: line 1, column 7: unknown field `nope`, expected one of `compare`, `success`, `failure`
          cause: in the file [tmp]/wrong.json

        $ etcdtool txn --file <<< "{"
        code: 2
        --- stdout
        --- stderr
        error: line 1, column 1: EOF while parsing an object
          cause: in the file [tmp]/wrong.json

        $ etcdtool txn --file <<< "{\"compare\": [                                                                                                                                                                                                        {\"key\": \"a\"}]}"
        code: 2
        --- stdout
        --- stderr
        error: line 1, column 225: missing field `target`
          cause: in the file [tmp]/wrong.json
        "#);
    let structured =
        tool(server, words("txn -o json")).stdin("val(\"a\" = \"x\"\n").run().expect(2);
    assert!(structured.stderr_text().contains("line 1, column 9"), "{structured}");
}

/// A blank line too much moves requests to the next part.
#[test]
fn requests_that_can_never_run_are_refused() {
    let server = SERVERS.newest();
    for (text, reason) in [
        ("\nput never/a 1\n\nput never/b 2\n\n", "there is no condition"),
        ("\n\nput never/a 1\n\n", "there is no condition"),
    ] {
        let refused = tool(server, ["txn"]).stdin(text).run().expect(2);
        assert!(refused.stderr_text().contains(reason), "{refused}");
    }
    run(server, "get never/ --prefix --exit-code").expect(4);
}

#[test]
fn misread_text_is_a_usage_error_on_stdin_and_in_a_file() {
    let server = SERVERS.newest();
    put(server, "misread/m", "kept");
    for (text, reason) in [
        ("\ndel misread/a misread/z\n\n\n", "or add --range"),
        ("\ndel misread/ –prefix\n\n\n", "line 2: '–prefix' has a typographic dash"),
        ("ver(\"none\") > 0\n\n\nput misread/m 1\n\n\n", "run if a condition fails"),
        ("\nput misread/m 1\n\n\nput misread/n 2\n", "after the third"),
        ("\nput misread/m 1", "ends"),
        ("", "ends"),
    ] {
        let in_file = txn_from_file(server, &file("misread.txn", text), "");
        for refused in [txn_from_stdin(server, text), in_file] {
            assert!(refused.code == 2 && refused.stderr_text().contains(reason), "{refused}");
        }
    }
    assert_eq!(stdout_of(server, "get misread/ --prefix"), "misread/m\nkept\n");

    // Requests that are only in the third part are fine without a surplus blank line.
    let third = "ver(\"none\") > 0\n\n\nput misread/n 1\n\n";
    txn_from_stdin(server, third).expect(5);
    txn_from_file(server, &file("misread.txn", third), "").expect(5);

    let range = file("misread.txn", "\ndel misread/a misread/z\n");
    let warning = stderr_of(drop_in(server, ["txn", "--file", range.to_str().unwrap()]), 0);
    assert!(warning.starts_with("warning: line 2: del with two keys"), "{warning}");
    assert_eq!(stdout_of(server, "get misread/ --prefix"), "");
}

#[test]
#[ignore = "slow: size"]
fn json_with_too_many_requests_is_refused() {
    let requests = r#"{"get":{"key":"a"}},"#.repeat(1_000_001);
    let txn = tool(SERVERS.newest(), words("txn --file -"));
    let error = stderr_of(txn.stdin(format!(r#"{{"success":[{requests}"#)), 2);
    assert!(error.contains("the list has more than 1000000 items"), "{error}");
}

/// A script that generates requests may have none.
#[test]
fn empty_transaction_succeeds_with_a_warning() {
    let done = txn_from_stdin(SERVERS.newest(), "\n\n\n").expect(0);
    assert_eq!(done.stdout_text(), "SUCCESS\n");
    assert_eq!(done.stderr_text(), "warning: the transaction is empty\n");

    let quiet = txn_from_file(SERVERS.newest(), &file("empty-transaction", "\n"), "--quiet");
    assert_eq!(quiet.expect(0).stderr_text(), done.stderr_text());
}

#[test]
fn txn_refused_by_the_server_has_a_hint() {
    let server = SERVERS.newest();
    txn_from_stdin(server, "\nput lost x --lease=123456\n\n\n").expect(4);
    txn_from_stdin(server, "\nput twice x\nput twice y\n\n\n").expect(1);
    let many: String = (0..200).map(|n| format!("put many/{n} x\n")).collect();
    let refused = txn_from_stdin(server, &format!("\n{many}\n\n")).expect(1);
    assert!(refused.stderr_text().contains("the limit is the servers' --max-txn-ops"), "{refused}");
}
