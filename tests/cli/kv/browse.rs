//! `browse` in terminals of three sizes, on real servers.

mod changes;
mod counts;
mod finding;
mod live;

use rustix::process::Signal;

use crate::support::{
    Cluster, Program, Screen, Servers, newest, offline_line, put, run, stdout_of, tool, words,
};

static SERVERS: Servers = Servers::new();

/// Rows and columns.
const SIZES: [(u16, u16); 3] = [(24, 80), (40, 120), (12, 40)];

fn browse(server: &Cluster, line: &str) -> Program {
    tool(server, words(&format!("browse {line}")))
}

/// The screen from this command on.
fn start(server: &Cluster, line: &str) -> Screen {
    Screen::start(browse(server, line))
}

/// Writes keys such as `PREFIX00007` with values such as `v7`.
fn import(server: &Cluster, prefix: &str, count: usize) {
    let lines: String = (0..count)
        .map(|n| format!("{{\"key\":\"{prefix}{n:05}\",\"value\":\"v{n}\"}}\n"))
        .collect();
    let import = tool(server, words("import - --format jsonl --yes"));
    import.stdin(&*lines).run().expect(0);
}

/// The status, with the space after it.
const LIVE: &str = "live     ";
const UP: &str = "\x1b[A";
const LEFT: &str = "\x1b[D";
const END: &str = "\x1b[F";

#[test]
fn tree_and_values_fit_into_each_terminal() {
    SERVERS.each(|server| {
        put(server, "fit/a/json", r#"{"port":8080,"tls":null}"#);
        put(server, "fit/b", "plain");
        for (rows, columns) in SIZES {
            let mut screen = Screen::with_size(browse(server, "fit/"), rows, columns);
            screen.wait_for("▸ a/");
            screen.press("\r");
            // The pane beside the tree lists the name, too.
            let shown = screen.wait_for("│   json");
            assert!(shown.contains("▾ a/"), "{shown}");
            screen.press("j\r");
            let shown = screen.wait_for("\"port\": 8080,");
            assert!(shown.contains("JSON, 24 B"), "{shown}");
            screen.press("\x1b");
            screen.wait_for("▾ a/");
            screen.press("q");
            assert_eq!(screen.end(), 0);
        }
    });
}

#[test]
fn long_levels_are_loaded_on_the_way() {
    SERVERS.each(|server| {
        import(server, "many/", 3_000);
        let mut screen = start(server, "many/");
        screen.wait_for("00000");
        screen.press(END);
        screen.wait_for("v2999");
        // The rows above the last ones are loaded, too.
        for value in ["v2979", "v2959", "v2939"] {
            screen.press(&UP.repeat(20));
            screen.wait_for(value);
        }
        screen.press("g");
        screen.wait_for("v0");
        screen.press("/2718\r");
        screen.wait_for("v2718");
        screen.press("q");
        assert_eq!(screen.end(), 0);
    });
}

#[test]
fn lease_shows_its_remaining_time() {
    let server = SERVERS.newest();
    run(server, "put leased/leader pg-1 --ttl 3000").expect(0);
    let mut screen = start(server, "leased/");
    screen.wait_for("expires in 4");
    screen.press("q");
    assert_eq!(screen.end(), 0);
}

#[test]
fn wide_window_has_previews_and_json_has_colors() {
    let server = SERVERS.newest();
    put(server, "wide/a", r#"{"port":8080}"#);
    tool(server, ["put", "wide/b", "first\n  second"]).run().expect(0);
    put(server, "wide/c", r#"{"apiVersion":"v1","kind":"Secret","data":{"a":"cHc="}}"#);
    let program = browse(server, "wide/ --color always");
    let mut screen = Screen::with_size(program, 50, 200);
    screen.wait_for("b   first second");
    let shown = screen.wait_for("c   Secret, 55 B");
    assert!(!shown.contains("cHc"), "{shown}");
    assert_ne!(screen.color_of("\"port\": "), screen.color_of(": 8080"));
    put(server, "wide/b", "changed");
    screen.wait_for("b ● changed");
    screen.press("q");
    assert_eq!(screen.end(), 0);
}

#[test]
fn backup_is_shown_without_a_server() {
    let server = SERVERS.newest();
    put(server, "file/a", "saved");
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("backup.db");
    let path = path.to_str().unwrap();
    tool(server, ["snapshot", "save", path]).run().expect(0);
    let program = offline_line(&format!("browse file/ --from {path}"));
    let mut screen = Screen::start(program);
    let shown = screen.wait_for("saved");
    assert!(shown.contains("backup.db"), "{shown}");
    screen.press("q");
    assert_eq!(screen.end(), 0);
}

#[test]
fn control_characters_are_escaped() {
    let server = SERVERS.newest();
    let key = "esc/\x1b]0;owned\x07";
    let written = tool(server, ["put", key, "\x1b[2Jgone\r\x07"]).run();
    written.expect(0);
    let mut screen = start(server, "esc/");
    let shown = screen.wait_for("\\x1b[2Jgone\\r\\a");
    assert!(shown.contains("\\x1b]0;owned\\a"), "{shown}");
    screen.press("q");
    assert_eq!(screen.end(), 0);
}

#[test]
fn terminal_is_restored_in_each_case() {
    let server = SERVERS.newest();
    put(server, "end/a", "1");
    let mut screen = start(server, "end/");
    screen.wait_for("live");
    screen.press_control('c');
    assert_eq!(screen.end(), 130);
    for (signal, code) in [(Signal::TERM, 143), (Signal::HUP, 129)] {
        let mut screen = start(server, "end/");
        screen.wait_for("live");
        screen.signal(signal);
        assert_eq!(screen.end(), code);
    }
    // The first request fails.
    let dead = offline_line("browse --endpoints 127.0.0.1:1 --dial-timeout 100ms");
    assert_eq!(Screen::start(dead).end(), 3);
}

#[test]
fn terminal_is_needed() {
    let refused = run(SERVERS.newest(), "browse").expect(2);
    for command in ["`etcdtool ls`", "`etcdtool tree`", "`etcdtool get`"] {
        assert!(refused.stderr_text().contains(command), "{refused}");
    }
}

#[test]
fn user_sees_the_keys_of_the_own_roles() {
    let cluster = Cluster::start(&newest(), 1, &["--auth"]);
    for line in [
        "put mine/a visible",
        "put other/b hidden",
        "put shared/a/1 x",
        "put shared/b/1 x",
        "put shared/other x",
        "role add reader",
        "role grant-permission reader read shared/a/ --prefix",
        "role grant-permission reader read shared/b/ --prefix",
        "role grant-permission reader read mine/ --prefix",
    ] {
        run(&cluster, line).expect(0);
    }
    let add = tool(&cluster, words("user add guest --new-password-stdin"));
    add.stdin("pw").run().expect(0);
    run(&cluster, "user grant-role guest reader").expect(0);
    let guest = |line: &str| {
        let program = tool(&cluster, words(&format!("browse {line} --user guest")));
        Screen::start(program.env("ETCDTOOL_PASSWORD", "pw"))
    };
    let mut screen = guest("mine/");
    screen.wait_for("visible");
    screen.press("q");
    assert_eq!(screen.end(), 0);
    let mut screen = guest("");
    let shown = screen.wait_for("mine/");
    assert!(!shown.contains("other"), "{shown}");
    screen.wait_for("3 keys readable");
    screen.press("lj");
    screen.wait_for("visible");
    screen.press("jl");
    let shown = screen.wait_for("│ ▸ b/");
    assert!(shown.contains("│ ▸ a/") && !shown.contains("other"), "{shown}");
    screen.press("q");
    assert_eq!(screen.end(), 0);
    assert_eq!(guest("other/").end(), 7);
}

#[test]
fn help_and_directories_by_keys() {
    let server = SERVERS.newest();
    put(server, "keys/a/b", "1");
    put(server, "keys/c", "1");
    let mut screen = start(server, "keys/");
    screen.wait_for("1 key with this prefix");
    screen.press("?");
    for text in ["search in the value", "undo your last change", "●  changed"] {
        screen.wait_for(text);
    }
    screen.press("?");
    screen.wait_for("▸ a/");
    screen.press("l");
    screen.wait_for("▾ a/");
    screen.press(LEFT);
    screen.wait_for("▸ a/");
    screen.press("q");
    assert_eq!(screen.end(), 0);
}

#[test]
fn prompts_have_the_editing_keys_of_a_shell() {
    let server = SERVERS.newest();
    put(server, "line/a", "blue");
    let mut screen = start(server, "line/");
    screen.wait_for("blue");
    screen.press("sone two/é/");
    // Ctrl-W, Ctrl-H, Ctrl-A and Ctrl-E.
    for (keys, text) in [
        ("\x17x", "one two/x"),
        ("\x08y", "one two/y"),
        ("\x01<", "<one two/y"),
        ("\x05\x17\x17>", "<one >"),
    ] {
        screen.press(keys);
        screen.wait_for(&format!("Search in the value: {text}"));
    }
}

#[test]
fn copying_claims_only_that_the_text_was_sent_and_ctrl_l_redraws() {
    let server = SERVERS.newest();
    put(server, "copy/a", "blue");
    let mut screen = start(server, "copy/");
    screen.wait_for("blue");
    screen.press("Y");
    screen.wait_for("sent 4 B to the terminal's clipboard");
    screen.overwrite("\x1b[10;5Hnoise");
    screen.wait_for("noise");
    screen.press_control('l');
    screen.wait_until("a clean screen", |shown| !shown.contains("noise") && shown.contains("blue"));
}

/// The question is answered with the keys after it.
#[test]
fn keys_are_deleted_after_a_question() {
    let server = SERVERS.newest();
    for key in ["gone/a", "gone/b/1", "gone/b/2"] {
        put(server, key, "x");
    }
    let mut screen = start(server, "gone/");
    screen.wait_for("version 1");
    screen.press("d");
    screen.wait_for("Delete 'gone/a'? [y/N]");
    screen.press("\r");
    screen.wait_for("not confirmed");
    // Another client changes the key after the question.
    screen.press("d");
    screen.wait_for("Delete 'gone/a'? [y/N]");
    put(server, "gone/a", "new");
    screen.press("y\r");
    screen.wait_for("not deleted");
    screen.press("j");
    screen.wait_for("2 keys with this prefix");
    screen.press("d");
    screen.wait_for("Delete 2 keys with the prefix 'gone/b/'? [y/N]");
    put(server, "gone/b/3", "unseen");
    screen.wait_for("3 keys with this prefix");
    screen.press("y\r");
    screen.wait_for("nothing was deleted");
    screen.press("d");
    screen.wait_for("Delete 3 keys with the prefix 'gone/b/'? [y/N]");
    screen.press("y\r");
    screen.wait_for("deleted 3 keys");
    screen.wait_for_loss("▸ b/");
    screen.press("q");
    assert_eq!(screen.end(), 0);
    assert_eq!(stdout_of(server, "get gone/ --prefix --keys-only"), "gone/a\n");
}

#[test]
fn editor_has_the_terminal_until_it_ends() {
    let server = SERVERS.newest();
    put(server, "edit/text", "before");
    // The editor reads a line from the terminal, which browse must not take.
    let script = "read -r line; printf %s \"$line\" > \"$1\"";
    let folder = tempfile::tempdir().unwrap();
    let editor = folder.path().join("editor");
    std::fs::write(&editor, format!("echo editor ready\n{script}\n")).unwrap();
    let editor = format!("sh {}", editor.display());
    let program = browse(server, "edit/");
    let mut screen = Screen::start(program.env("EDITOR", editor));
    screen.wait_for("before");
    screen.press("e");
    screen.wait_for("editor ready");
    assert!(screen.is_restored());
    screen.press("after\n");
    let shown = screen.wait_for("Write this value? [y/N]");
    assert!(shown.contains("-before") && shown.contains("+after"), "{shown}");
    screen.press("y\r");
    screen.wait_for("edited 'edit/text'; u undoes it");
    screen.press("h");
    screen.wait_for("2 changes");
    screen.press("q");
    assert_eq!(screen.end(), 0);
    assert_eq!(stdout_of(server, "get edit/text --raw"), "after");
}

#[test]
fn protected_context_is_confirmed_by_its_name() {
    let server = SERVERS.newest();
    put(server, "prod/a", "kept");
    let folder = tempfile::tempdir().unwrap();
    let config = folder.path().join("config.toml");
    let endpoints = server.endpoint_list();
    let text = format!("[contexts.live]\nendpoints = ['{endpoints}']\nprotected = true\n");
    std::fs::write(&config, text).unwrap();
    let program = offline_line("browse prod/ --context live");
    let mut screen = Screen::start(program.env("ETCDTOOL_CONFIG", &config));
    let shown = screen.wait_for("kept");
    assert!(shown.contains("context live"), "{shown}");
    screen.press("dy\r");
    screen.wait_for("The context 'live' is protected. Type its name:");
    screen.press("dev\r");
    screen.wait_for("nothing was changed");
    screen.press("dy\r");
    screen.wait_for("Type its name:");
    screen.press("live\r");
    screen.wait_for("no keys");
    screen.press("q");
    assert_eq!(screen.end(), 0);
}

#[test]
fn wrapped_json_keeps_its_indentation() {
    let server = SERVERS.newest();
    let value = format!(r#"{{"a":{{"b":"{}"}}}}"#, "x".repeat(100));
    put(server, "indent/a", &value);
    let mut screen = start(server, "indent/");
    screen.wait_for("JSON");
    screen.press("f");
    let (first, rest) = ("x".repeat(70), "x".repeat(30));
    let expected = [format!("    \"b\": \"{first}"), format!("      {rest}\"")];
    screen.wait_until("indented lines", |shown| {
        let lines = shown.replace(&expected[0], &format!("{}\n", expected[0]));
        let has = |wanted: &String| lines.lines().any(|line| line.trim_end() == wanted);
        expected.iter().all(has)
    });
}

#[test]
fn tiny_terminals_are_survived() {
    let server = SERVERS.newest();
    put(server, "tiny/a/界", r#"{"a":{"b":"界界界"}}"#);
    put(server, "tiny/b", "1");
    for (rows, columns) in [(2, 2), (3, 9), (5, 20)] {
        let mut screen = Screen::with_size(browse(server, "tiny/"), 24, 80);
        screen.wait_for("▸ a/");
        screen.press("lj");
        screen.wait_for("JSON");
        screen.resize_terminal(rows, columns);
        screen.press("sb\rnN?j\t/a\rq");
        assert_eq!(screen.end(), 0);
    }
}
