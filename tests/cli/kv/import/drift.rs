//! `import --dry-run --exit-code`

use super::{SERVERS, import, state};
use crate::support::{file, put, run};

#[test]
fn exit_code_is_5_exactly_if_a_key_would_change() {
    let server = SERVERS.newest();
    put(server, "drift/a", "1");
    put(server, "drift/b", "1");
    run(server, "put drift/lock holder --ttl 1h").expect(0);
    let before = state(server, "drift/");
    for (text, flags, code) in [
        ("a=1\n", "", 0),
        ("a=1\n", "--prune", 5),
        ("a=1\nb=1\n", "--prune", 0),
        ("a=2\n", "", 5),
        ("a=2\n", "--atomic", 5),
        ("a=2\n", "--if-absent", 0),
        ("c=1\n", "--if-absent", 5),
        ("lock=other\n", "--skip-leased", 0),
        ("a=2\na=1\n", "", 0),
    ] {
        let flags = format!("--add-prefix drift/ --dry-run --exit-code {flags}");
        let preview = import(server, &file("drift.env", text), &flags).expect(code);
        assert!(preview.stdout_text().starts_with("new "), "{preview}");
        assert!(!preview.stderr_text().contains("error"), "{preview}");
    }
    let keys = file("drift.env", "a=2\n");
    import(server, &keys, "--add-prefix drift/ --exit-code").expect(2);
    assert_eq!(state(server, "drift/"), before);

    let undo = file("drift.undo", "");
    import(server, &keys, &format!("--add-prefix drift/ --undo {}", undo.display())).expect(0);
    import(server, &undo, "--dry-run --exit-code").expect(5);
    import(server, &undo, "").expect(0);
    import(server, &undo, "--dry-run --exit-code").expect(0);
}
