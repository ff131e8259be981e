//! The sources keep to ARCHITECTURE.md: a folder uses only the folders below it in the page's
//! table.

mod loops;

use std::collections::{BTreeSet, HashSet};
use std::fs;
use std::path::{Path, PathBuf};

use crate::support::{
    SourceFile, cargo, entries, files_below, offline, repository, source_file, source_files,
    source_roots, words,
};

/// The folders in the page's table, in its order.
fn documented_folders() -> Vec<String> {
    let page = fs::read_to_string(repository().join("ARCHITECTURE.md")).unwrap();
    let rows = page
        .lines()
        .skip_while(|line| !line.starts_with("| folder |"))
        .skip(2)
        .take_while(|line| line.starts_with('|'));
    rows.map(|row| row.split(['`', '/']).nth(2).unwrap().to_owned()).collect()
}

/// The folders that a file names as `crate::FOLDER`, outside comments and tests.
fn used_folders(file: &SourceFile) -> Vec<&str> {
    if file.name.ends_with("tests.rs") || !file.name.ends_with(".rs") {
        return Vec::new();
    }
    let paths = file.code_lines().flat_map(|line| line.split("crate::").skip(1));
    let names = paths.filter_map(|path| path.split(|c: char| !c.is_ascii_lowercase()).next());
    names.collect()
}

/// The compiler checks this only between crates.
#[test]
fn source_folders_use_only_those_below_them() {
    let documented = documented_folders();
    let (mut found, mut wrong) = (BTreeSet::new(), Vec::new());
    for file in source_files() {
        let below = file.name.strip_prefix("src/");
        let Some((folder, _)) = below.and_then(|name| name.split_once('/')) else {
            continue;
        };
        found.insert(folder.to_owned());
        let above = documented.iter().take_while(|above| *above != folder);
        let used = used_folders(&file);
        let above = above.filter(|above| used.contains(&above.as_str()));
        wrong.extend(above.map(|above| format!("{} uses {above}/", file.name)));
    }
    let documented = BTreeSet::from_iter(documented);
    assert_eq!(documented, found, "the folders in ARCHITECTURE.md");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The groups of the help, and their folders.
const GROUPS: &[(&str, &str)] = &[
    ("Keys", "kv"),
    ("Watches", "watch"),
    ("Leases and locks", "lease"),
    ("Cluster", "cluster"),
    ("Auth", "auth"),
    ("Maintenance", "maintenance"),
    ("Kubernetes", "kube"),
    ("Local", "local"),
];

#[test]
fn commands_are_in_the_folder_of_their_group() {
    let names_in = |folder: &str| {
        let folder = repository().join("src/commands").join(folder);
        let names = entries(&folder);
        let names = names.map(|path| path.file_stem().unwrap().to_str().unwrap().to_owned());
        BTreeSet::from_iter(names.filter(|name| name != "mod" && name != "shared"))
    };
    let folders = GROUPS.iter().map(|(_, folder)| (*folder).to_owned());
    assert_eq!(names_in(""), folders.collect());
    let help = offline(["--help"]).env("COLUMNS", "200").run().expect(0);
    for (group, folder) in GROUPS {
        let lines = help.stdout_text().lines();
        let lines = lines.skip_while(|line| *line != format!("{group}:")).skip(1);
        let commands = lines.map_while(|line| line.split_whitespace().next());
        let mut commands = BTreeSet::from_iter(commands.map(|name| name.replace('-', "_")));
        let mut found = names_in(folder);
        if commands.remove(*folder) {
            // The files of the command itself are in the folder of the group.
            found.retain(|name| commands.contains(name));
        }
        found.retain(|name| name != "help" && name != "bound_to_parent");
        assert_eq!(found, commands, "commands/{folder}/");
    }
}

#[test]
fn only_one_file_decides_by_the_words_of_the_server() {
    let rows = source_file("crates/etcdtool-client/src/connection/refusals.rs").text;
    let texts = rows.lines().filter_map(|row| row.trim().strip_prefix("(\""));
    let texts = Vec::from_iter(texts.filter_map(|row| row.split('"').next()));
    assert!(texts.len() > 30);
    for file in source_files() {
        let searches = file.code().split(".contains(\"").skip(1);
        for searched in searches.filter_map(|rest| rest.split('"').next()) {
            let is_known = searched.contains(' ')
                && searched.len() > 5
                && texts.iter().any(|it| it.contains(searched) || searched.contains(it));
            assert!(
                !is_known || file.name.ends_with("tests.rs"),
                "{}: use ServerError for {searched:?}",
                file.name
            );
        }
    }
}

/// Files outside `cli/`, `etcdctl/` and `etcdutl/` that ask for the name of the program, and why.
#[rustfmt::skip]
const NAME_IS_NEEDED: &[(&str, &str)] = &[
    ("crates/etcdtool-client/src/", "etcdctl has its own variables, prints control characters, makes no further calls, and has other rules for watches"),
    ("crates/etcdtool-keys/src/mirror/make_mirror.rs", "etcdctl neither repeats writes nor looks for a restore"),
    ("crates/etcdtool-keys/src/read/scan/reader.rs", "etcdctl does not count the keys"),
    ("src/commands/kv/shared/kubernetes.rs", "etcdctl replaces any value"),
    ("src/commands/kv/txn/input.rs", "requests are parsed as command lines"),
    ("src/commands/shared/line/", "one grammar with a parameter for both programs"),
    ("src/commands/local/playground.rs", "the settings of a member"),
    ("src/commands/watch/line.rs", "lines are parsed as command lines"),
    ("src/commands/watch/watches/commands.rs", "etcdctl gives a watch's command only variables"),
    ("src/settings/", "one merge of flags, variables and files; only etcdctl's ranks differ"),
];

/// Every other folder of the client may use `base/`, so a use in the other direction would be a
/// loop.
#[test]
fn base_uses_no_other_folder_of_the_client() {
    let files = files_below(&repository().join("crates/etcdtool-client/src/base"));
    assert!(files.len() > 30);
    for file in files {
        let mut used = used_folders(&file);
        used.retain(|folder| !["base", "message"].contains(folder));
        assert!(used.is_empty(), "{} uses {used:?}", file.name);
    }
}

#[test]
fn commands_describe_one_program() {
    let mut found = Vec::new();
    for file in source_files() {
        let (name, code) = (&file.name, file.code());
        let folders = ["src/cli/", "src/etcdctl/", "src/etcdutl/"];
        if folders.iter().any(|it| name.starts_with(it)) || name.ends_with("tests.rs") {
            continue;
        }
        let questions = [
            "is_drop_in()",
            "is_native()",
            "Mode::Etcdctl",
            "Mode::Native",
            "RetryPolicy::Etcdctl",
        ];
        if questions.iter().any(|question| code.contains(question)) {
            found.push(name.clone());
        }
    }
    let is_known = |name: &&String| !NAME_IS_NEEDED.iter().any(|(it, _)| name.starts_with(it));
    let new = Vec::from_iter(found.iter().filter(is_known));
    assert!(new.is_empty(), "{new:?} ask for the name of the program: use src/etcdctl/");
    for (known, _) in NAME_IS_NEEDED {
        let is_used = found.iter().any(|name| name.starts_with(known));
        assert!(is_used, "{known} does not need its exception");
    }
}

/// The files and folders in the table of the rules that can lose data.
fn documented_rules() -> Vec<String> {
    let page = fs::read_to_string(repository().join("docs/reference/SAFETY.md")).unwrap();
    let rows = page.lines().skip_while(|line| !line.starts_with("| rule |"));
    let rows = rows.skip(2).take_while(|line| line.starts_with('|'));
    let paths = rows.flat_map(|row| {
        let cells = Vec::from_iter(row.split('|'));
        let folder = cells[2].trim_matches([' ', '`']);
        let files = cells[3].split('`').skip(1).step_by(2);
        files.map(move |file| format!("{folder}{file}"))
    });
    paths.collect()
}

#[test]
fn rules_that_can_lose_data_need_no_server_and_no_clock() {
    #[rustfmt::skip]
    let forbidden = [
        "Reporter", "Connection", "Connector", "Context", "Storage", "async ", ".await?", "::now()", ".elapsed()", "fs::",
    ];
    let rules = documented_rules();
    assert!(rules.len() >= 7, "{rules:?}");
    let files = source_files();
    for rule in rules {
        assert!(rule.starts_with("crates/"), "{rule}");
        let files = Vec::from_iter(files.iter().filter(|file| file.name.starts_with(&rule)));
        assert!(!files.is_empty(), "{rule} does not exist");
        for file in files.iter().filter(|file| !file.name.ends_with("tests.rs")) {
            for line in file.code_lines() {
                let found = forbidden.iter().find(|word| line.contains(**word));
                assert_eq!(found, None, "{}: {line}", file.name);
            }
        }
    }
}

/// The compiler reports an unused function only if its crate does not export it.
#[test]
#[ignore = "slow, plain: takes several seconds"]
fn exported_functions_are_named_outside_their_crate() {
    let words_below = |root: &Path| {
        let files = files_below(root);
        let lines = files.iter().flat_map(|file| file.text.lines());
        let lines = lines.filter(|line| !line.trim_start().starts_with("//"));
        let words =
            lines.flat_map(|line| line.split(|c: char| !c.is_ascii_alphanumeric() && c != '_'));
        HashSet::<String>::from_iter(words.map(str::to_owned))
    };
    let mut roots = source_roots();
    let internal = roots[1..].to_vec();
    roots.extend(["tests/cli", "benches", "fuzz/targets"].map(|folder| repository().join(folder)));
    let words = Vec::from_iter(roots.iter().map(|root| (root, words_below(root))));
    let mut unused = Vec::new();
    for root in &internal {
        let is_named =
            |name: &str| words.iter().any(|(other, words)| *other != root && words.contains(name));
        for file in files_below(root) {
            let starts = ["pub fn ", "pub async fn ", "pub const fn ", "pub const ", "pub static "];
            let items = file.code_lines().filter_map(|line| {
                starts.iter().find_map(|start| line.trim_start().strip_prefix(start))
            });
            let names = items.filter_map(|item| item.split(['(', '<', ':']).next());
            unused.extend(
                names.filter(|name| !is_named(name)).map(|name| format!("{}: {name}", file.name)),
            );
        }
    }
    assert!(unused.is_empty(), "use pub(crate): {unused:#?}");
}

/// `cargo install --git` refuses a repository with programs in two packages.
#[test]
fn only_one_package_has_programs() {
    fn packages(folder: &Path) -> Vec<PathBuf> {
        let is_searched = |path: &PathBuf| {
            let name = path.file_name().unwrap().to_str().unwrap();
            path.is_dir() && !path.is_symlink() && name != "target" && !name.starts_with('.')
        };
        let below = entries(folder).filter(is_searched);
        let mut found: Vec<_> = below.flat_map(|folder| packages(&folder)).collect();
        found.extend(entries(folder).filter(|path| path.ends_with("Cargo.toml")));
        found
    }
    let has_program = |manifest: &PathBuf| {
        let source = manifest.with_file_name("src");
        let text = std::fs::read_to_string(manifest).unwrap();
        source.join("main.rs").exists() || source.join("bin").exists() || text.contains("[[bin]]")
    };
    let mut found = packages(repository());
    assert!(found.len() > 1);
    found.retain(has_program);
    assert_eq!(found, [repository().join("Cargo.toml")]);
}

/// Otherwise the tests run another program than users, and it is compiled twice.
#[test]
#[ignore = "slow: runs cargo"]
fn tests_add_no_features_to_the_program() {
    let crates = |edges: &str| {
        let line = "tree --locked --prefix none --format {p}:{f} --edges";
        let tree = cargo(words(line).chain([edges]));
        let lines = tree.lines();
        BTreeSet::from_iter(lines.map(|line| line.trim_end_matches(" (*)").to_owned()))
    };
    let (of_program, of_tests) = (crates("normal,build"), crates("normal,build,dev"));
    let changed = Vec::from_iter(of_program.difference(&of_tests));
    assert!(changed.is_empty(), "with more features: {changed:#?}");
}

/// Files outside `base/files/` that read a whole file themselves, and what they read.
#[rustfmt::skip]
const READS_NO_SAVED_TEXT: &[(&str, &str)] = &[
    ("crates/etcdtool-backups/src/", "snapshots, and the files that this program writes beside them"),
    ("crates/etcdtool-client/src/base/process/", "/proc, and the output of a child"),
    ("crates/etcdtool-client/src/dial/dns.rs", "the resolver's settings"),
    ("crates/etcdtool-client/src/connection/login/token_cache/", "its own files"),
    ("crates/etcdtool-client/src/maintenance/metrics.rs", "a member's compressed metrics"),
    ("crates/etcdtool-cluster/src/member_files.rs", "a write-ahead log"),
    ("crates/etcdtool-cluster/src/recovery/machine.rs", "the system's users and groups"),
    ("src/commands/kv/edit/", "a value, which keeps its bytes"),
    ("src/commands/kv/put/mod.rs", "a value, which keeps its bytes"),
    ("crates/etcdtool-keys/src/undo/file.rs", "its own files"),
    ("crates/etcdtool-keys/src/import/", "the first bytes of a stream, which keys/records decodes"),
    ("crates/etcdtool-keys/src/records/directory.rs", "values, which keep their bytes"),
    ("crates/etcdtool-cluster/src/playground/", "its own files"),
    ("src/commands/kv/apply/single_keys.rs", "a value, which is read like a raw file"),
    ("src/commands/maintenance/snapshot/check/boot.rs", "the output of `etcd --version`"),
    ("src/settings/context/stdin.rs", "standard input as bytes"),
];

#[test]
fn one_type_reads_the_text_that_people_save() {
    let readers = ["fs::read(", "read_to_string(", "read_to_end(", "read_at_most("];
    let mut unused = BTreeSet::from_iter(READS_NO_SAVED_TEXT.iter().map(|it| it.0));
    for file in source_files() {
        let (name, code) = (&file.name, file.code());
        let is_exempt =
            name.starts_with("crates/etcdtool-client/src/base/files/") || name.contains("tests");
        if is_exempt || !readers.iter().any(|reader| code.contains(reader)) {
            continue;
        }
        let mut known = READS_NO_SAVED_TEXT.iter().map(|it| it.0);
        // The settings of object stores are saved by people.
        let known = known.find(|it| {
            name.starts_with(it) && !name.starts_with("crates/etcdtool-backups/src/store/")
        });
        unused.remove(known.unwrap_or_else(|| panic!("{name}: use SavedFile")));
    }
    assert!(unused.is_empty(), "{unused:?} need no exception");
}
