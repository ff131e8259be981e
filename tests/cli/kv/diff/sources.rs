//! Each notation of a source.

use super::{OTHERS, SERVERS, save};
use crate::support::{folder, offline, offline_line, revision, run, tool, words};

#[test]
fn changes_since_a_backup_or_a_revision_are_shown() {
    SERVERS.each(|server| {
        run(server, "put since/kept 1").expect(0);
        run(server, "put since/gone 2").expect(0);
        let folder = tempfile::tempdir().unwrap();
        let backup = save(server, folder.path());
        let saved = revision(server, "since/gone");
        run(server, "put since/new 3").expect(0);
        run(server, "del since/gone").expect(0);
        let changes = "- since/gone\n+ since/new\n";
        for old in [&backup, &format!("rev={saved}")] {
            let shown = run(server, &format!("diff {old} --prefix since/")).expect(5);
            assert_eq!(shown.stdout_text(), changes, "{old}");
        }
        let same = format!("diff {backup} rev={saved} --prefix since/");
        run(server, &same).expect(0);
        run(server, &format!("diff {backup} --rev {saved} --prefix since/")).expect(0);

        std::fs::create_dir(folder.path().join("later")).unwrap();
        let later = save(server, &folder.path().join("later"));
        // Files need no cluster.
        let line = format!("diff {backup} {later} --prefix since/");
        let dead = offline_line(&line).env("ETCDTOOL_ENDPOINTS", "127.0.0.1:1");
        assert_eq!(dead.run().expect(5).stdout_text(), changes);
    });
}

#[test]
fn contexts_have_their_own_endpoints_and_credentials() {
    let (server, other) = (SERVERS.newest(), OTHERS.newest());
    run(server, "put context/a 1").expect(0);
    run(other, "put context/a 2").expect(0);
    let home = folder("diff-contexts");
    std::fs::create_dir(home.join("etcdtool")).unwrap();
    let text = format!(
        "[contexts.one]\nendpoints = ['{}']\n[contexts.two]\nendpoints = ['{}']\n",
        server.endpoints[0], other.endpoints[0]
    );
    std::fs::write(home.join("etcdtool/config.toml"), text).unwrap();
    let compare = |line: &str| {
        let compare = offline(words(line)).env("XDG_CONFIG_HOME", &home);
        // The variables of the current cluster don't apply to contexts.
        compare.env("ETCDTOOL_USER", "nobody:x").run()
    };
    let shown = compare("diff @one @two --prefix context/").expect(5);
    assert_eq!(shown.stdout_text(), "~ context/a\n");
    compare("diff @one @one --prefix context/").expect(0);
    // `copy` accepts the notation, too.
    let copy = tool(server, words("copy context/ context/ --to @two"));
    copy.env("XDG_CONFIG_HOME", &home).run().expect(0);
    compare("diff @one @two --prefix context/").expect(0);
}
