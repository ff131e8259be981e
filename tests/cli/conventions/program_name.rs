//! Only the names `etcdctl` and `etcdutl` select a drop-in.

use crate::support::{Program, tool_as, words};

#[test]
fn similar_name_prints_a_warning() {
    let folder = tempfile::tempdir().unwrap();
    for (name, meant) in [("etcdctl-3.7.3", "etcdctl"), ("old-Etcdutl3", "etcdutl")] {
        let link = folder.path().join(name);
        std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_etcdtool"), &link).unwrap();
        let endpoint = format!("unix://{}", folder.path().join("none").display());
        let run =
            |line| Program::new(&link, words(line)).env("ETCDTOOL_ENDPOINTS", &endpoint).run();
        let warning = format!("the program must be named exactly {meant}");
        for line in ["options", "--version", "nope", "get k --retries x"] {
            let done = run(line);
            assert_eq!(done.stderr_text().matches(&warning).count(), 1, "{done}");
        }
        assert_eq!(run("options -q").expect(0).stderr_text(), "");
        let json = run("get -o json").expect(2);
        assert!(json.stderr_text().starts_with("{\"warning\":"), "{json}");
    }
    let exact = tool_as("etcdctl", ["--version"]).run().expect(0);
    assert_eq!(exact.stderr_text(), "");
}
