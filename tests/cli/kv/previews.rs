//! A preview says what the run will do.

mod messages;
mod prompts;
mod table;

use std::collections::BTreeMap;

use etcd_client::{GetOptions, PutOptions};
use tempfile::TempDir;

use crate::support::{
    Cluster, Finished, Program, Servers, Terminal, block_on, connections, tool, words,
};

static SOURCES: Servers = Servers::new();
static DESTINATIONS: Servers = Servers::new();

/// The value and the lease of each key. A name begins with the index of its cluster.
type Keys = BTreeMap<(usize, String), (String, i64)>;

/// The keys below one prefix in two clusters, and a folder in which commands run.
struct Site {
    clusters: [&'static Cluster; 2],
    prefix: String,
    /// A lease that exists in both clusters.
    lease: i64,
    /// The source's revision after the first keys were written.
    revision: i64,
    folder: TempDir,
}

impl Site {
    /// Writes the same keys to both clusters. `with_leases` gives some of them a lease, so that a
    /// copy of `src/` to `dst/` creates a key with a lease, attaches one, and removes one.
    fn new(prefix: &str, with_leases: bool) -> Self {
        let clusters = [SOURCES.newest(), DESTINATIONS.newest()];
        let lease = fastrand::i64(1..);
        let keys = [
            ("src/a", "1", true),
            ("src/b", "2", true),
            ("src/c", "3", false),
            ("src/d", "4", false),
            ("dst/b", "old", false),
            ("dst/c", "old", true),
            ("dst/d", "4", false),
            ("dst/e", "old", true),
        ];

        let mut revision = 0;
        for cluster in clusters.into_iter().rev() {
            block_on(async {
                let connection = connections(cluster, 1).remove(0);
                etcdtool_client::lease::grant_lease(&connection, 3600, lease).await.unwrap();
                let mut kv = connection.kv().await.unwrap();
                for (key, value, has_lease) in keys {
                    let lease = if with_leases && has_lease { lease } else { 0 };
                    let options = Some(PutOptions::new().with_lease(lease));
                    let put = kv.put(format!("{prefix}{key}"), value, options).await.unwrap();
                    revision = put.header().unwrap().revision();
                }
            });
        }
        let folder = tempfile::tempdir().unwrap();
        Self { clusters, prefix: prefix.to_owned(), lease, revision, folder }
    }

    /// Replaces `@` with the prefix, and `LEASE`, `REVISION` and `DESTINATION` with their values.
    fn expand(&self, text: &str) -> String {
        text.replace('@', &self.prefix)
            .replace("LEASE", &format!("{:016x}", self.lease))
            .replace("REVISION", &self.revision.to_string())
            .replace("DESTINATION", &self.clusters[1].endpoints[0])
    }

    fn tool(&self, line: &str) -> Program {
        tool(self.clusters[0], words(&self.expand(line))).in_folder(self.folder.path())
    }

    fn run(&self, line: &str) -> Finished {
        self.tool(line).run()
    }

    /// Runs commands that are separated by semicolons.
    fn prepare(&self, lines: &str) {
        for line in lines.split_terminator(';') {
            self.run(line).expect(0);
        }
    }

    fn write(&self, file: &str, text: &str) {
        std::fs::write(self.folder.path().join(file), self.expand(text)).unwrap();
    }

    /// The terminal's output before the prompt, which is then declined.
    fn before_prompt(&self, line: &str, prompt: &str) -> String {
        let mut terminal = Terminal::start(self.tool(line).with_columns(500));
        let shown = terminal.wait_for(&format!("{prompt} [y/N] "));
        terminal.type_line("n");
        assert_eq!(terminal.end().1, 5);
        shown
    }

    fn keys(&self) -> Keys {
        let mut keys = Keys::new();
        for (index, cluster) in self.clusters.into_iter().enumerate() {
            let found = block_on(async {
                let mut kv = connections(cluster, 1).remove(0).kv().await.unwrap();
                kv.get(&*self.prefix, Some(GetOptions::new().with_prefix())).await.unwrap()
            });
            for kv in found.kvs() {
                let state = (kv.value_str().unwrap().to_owned(), kv.lease());
                keys.insert((index, kv.key_str().unwrap().to_owned()), state);
            }
        }
        keys
    }
}
