//! The sources keep to ARCHITECTURE.md: a folder uses only the folders below it in the page's table.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::fs;
use std::path::{Path, PathBuf};

use crate::support::{
    Program, SourceFile, entries, files_below, offline, repository, source_file, source_files,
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
    rows.map(|row| row.split(['`', '/']).nth(1).unwrap().to_owned())
        .collect()
}

/// The folders that a file names as `crate::FOLDER`, outside comments and tests.
fn used_folders(file: &SourceFile) -> Vec<&str> {
    if file.name.ends_with("tests.rs") || !file.name.ends_with(".rs") {
        return Vec::new();
    }
    let paths = file
        .code_lines()
        .flat_map(|line| line.split("crate::").skip(1));
    let names = paths.filter_map(|path| path.split(|c: char| !c.is_ascii_lowercase()).next());
    names.collect()
}

/// The compiler checks this only between crates.
#[test]
fn source_folders_use_only_those_below_them() {
    let documented = documented_folders();
    let (mut found, mut wrong) = (BTreeSet::new(), Vec::new());
    for file in source_files() {
        let Some((folder, _)) = file.name.split_once('/') else {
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
        let lines = lines
            .skip_while(|line| *line != format!("{group}:"))
            .skip(1);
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
    let rows = source_file("client/refusals.rs").text;
    let texts = rows
        .lines()
        .filter_map(|row| row.trim().strip_prefix("(\""));
    let texts = Vec::from_iter(texts.filter_map(|row| row.split('"').next()));
    assert!(texts.len() > 30);
    for file in source_files() {
        let searches = file.code().split(".contains(\"").skip(1);
        for searched in searches.filter_map(|rest| rest.split('"').next()) {
            let is_known = searched.contains(' ')
                && searched.len() > 5
                && texts
                    .iter()
                    .any(|it| it.contains(searched) || searched.contains(it));
            assert!(
                !is_known || file.name.ends_with("tests.rs"),
                "{}: use ServerError for {searched:?}",
                file.name
            );
        }
    }
}

/// Files outside `cli/`, `etcdctl/` and `etcdutl/` that ask for the name of the program, and why.
const NAME_IS_NEEDED: &[(&str, &str)] = &[
    ("base/env.rs", "each program has variables of its own"),
    ("base/mode.rs", "defines the names"),
    ("base/reporter.rs", "etcdctl prints control characters"),
    (
        "client/",
        "etcdctl makes no further calls, and its watches have other rules",
    ),
    ("keys/scan/reader.rs", "etcdctl does not count the keys"),
    (
        "commands/kv/txn/mod.rs",
        "requests are parsed as command lines",
    ),
    (
        "commands/shared/line/",
        "one grammar with a parameter for both programs",
    ),
    ("commands/local/playground.rs", "the settings of a member"),
    (
        "commands/watch/line.rs",
        "lines are parsed as command lines",
    ),
    (
        "settings/",
        "one merge of flags, variables and files; only etcdctl's ranks differ",
    ),
];

#[test]
fn commands_describe_one_program() {
    let mut found = Vec::new();
    for file in source_files() {
        let (name, code) = (&file.name, file.code());
        let folders = ["cli/", "etcdctl/", "etcdutl/"];
        if folders.iter().any(|it| name.starts_with(it)) || name.ends_with("tests.rs") {
            continue;
        }
        let questions = [
            "is_drop_in()",
            "is_native()",
            "Mode::Etcdctl",
            "Mode::Native",
        ];
        if questions.iter().any(|question| code.contains(question)) {
            found.push(name.clone());
        }
    }
    let is_known = |name: &&String| !NAME_IS_NEEDED.iter().any(|(it, _)| name.starts_with(it));
    let new = Vec::from_iter(found.iter().filter(is_known));
    assert!(
        new.is_empty(),
        "{new:?} ask for the name of the program: use src/etcdctl/"
    );
    for (known, _) in NAME_IS_NEEDED {
        let is_used = found.iter().any(|name| name.starts_with(known));
        assert!(is_used, "{known} does not need its exception");
    }
}

/// The files and folders in the page's table of the rules that can lose data.
fn documented_rules() -> Vec<String> {
    let page = fs::read_to_string(repository().join("ARCHITECTURE.md")).unwrap();
    let rows = page
        .lines()
        .skip_while(|line| !line.starts_with("| rule |"));
    let rows = rows.skip(2).take_while(|line| line.starts_with('|'));
    let cells = rows.map(|row| row.split('|').nth(2).unwrap());
    let paths = cells.flat_map(|cell| cell.split('`').skip(1).step_by(2));
    paths.map(str::to_owned).collect()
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
        assert!(!rule.starts_with("commands/"), "{rule}");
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

/// What the `use` statements of a file import: the paths, and whether they are exported again.
fn imports(file: &SourceFile) -> Vec<(bool, Vec<String>)> {
    let code = Vec::from_iter(file.code_lines()).join(" ");
    let mut found = Vec::new();
    for statement in code.split(';') {
        let Some((before, tree)) = statement.rsplit_once("use ") else {
            continue;
        };
        let is_public = before.trim_end().ends_with("pub") || before.trim_end().ends_with(')');
        let paths = expand(&tree.replace(' ', ""));
        found.extend(paths.into_iter().map(|path| {
            let segments = path.split("::").map(str::to_owned);
            (is_public, segments.filter(|it| it != "self").collect())
        }));
    }
    found
}

/// The paths of a tree such as `a::{b, c::{d, e}}`.
fn expand(tree: &str) -> Vec<String> {
    let Some((prefix, rest)) = tree.split_once('{') else {
        return vec![tree.to_owned()];
    };
    let Some(inside) = rest.strip_suffix('}') else {
        return Vec::new();
    };
    let (mut depth, mut start, mut parts) = (0, 0, Vec::new());
    for (place, c) in inside.char_indices() {
        match c {
            '{' => depth += 1,
            '}' => depth -= 1,
            ',' if depth == 0 => {
                parts.push(&inside[start..place]);
                start = place + 1;
            }
            _ => {}
        }
    }
    parts.push(&inside[start..]);
    let parts = parts.into_iter().filter(|part| !part.is_empty());
    let below = parts.flat_map(expand);
    below.map(|path| format!("{prefix}{path}")).collect()
}

/// The modules of a crate by their paths, with what they import as paths from the root.
type Modules = BTreeMap<Vec<String>, Vec<(bool, Vec<String>)>>;

fn modules(root: &Path) -> Modules {
    let mut modules = Modules::new();
    for file in files_below(root) {
        let name = file.name.strip_suffix(".rs");
        let Some(name) = name.filter(|name| !name.ends_with("tests") && *name != "main") else {
            continue;
        };
        let mut module = Vec::from_iter(name.split('/').map(str::to_owned));
        module.pop_if(|last| last == "mod" || last == "lib");
        modules.insert(module, imports(&file));
    }
    let known = Vec::from_iter(modules.keys().cloned());
    for (module, imports) in &mut modules {
        for (_, path) in imports {
            let levels = path.iter().take_while(|it| *it == "super").count();
            if path[0] == "crate" {
                path.remove(0);
            } else if levels > 0 {
                let base = &module[..module.len().saturating_sub(levels)];
                *path = [base, &path[levels..]].concat();
            } else if known.contains(&[&**module, &path[..1]].concat()) {
                *path = [&**module, path].concat();
            }
        }
    }
    modules
}

/// The module that defines the item, behind all `pub use`.
fn defining<'a>(modules: &'a Modules, path: &[String]) -> Option<&'a Vec<String>> {
    let length = (1..=path.len()).rfind(|&length| modules.contains_key(&path[..length]))?;
    let (module, imports) = modules.get_key_value(&path[..length])?;
    let exported = imports.iter().find(|(is_public, from)| {
        *is_public && path.get(length).is_some() && from.last() == path.get(length)
    });
    match exported {
        Some((_, from)) if from != path => defining(modules, from),
        _ => Some(module),
    }
}

/// A file and the `mod.rs` of its folder count as one: the folder's files share what `mod.rs` defines.
#[test]
fn files_do_not_import_each_other_in_a_loop() {
    let libraries = ["crates/etcd-files/src", "crates/kube-objects/src"];
    let libraries = libraries.map(|folder| repository().join(folder));
    for root in source_roots().iter().chain(&libraries) {
        assert_no_loops(&modules(root));
    }
}

fn assert_no_loops(modules: &Modules) {
    let mut edges = BTreeMap::new();
    for (module, imports) in modules {
        let imported = imports.iter().filter(|(is_public, _)| !is_public);
        let imported = imported.filter_map(|(_, path)| defining(modules, path));
        let is_other = |it: &&Vec<String>| *it != module && !module.starts_with(it);
        edges.insert(module, BTreeSet::from_iter(imported.filter(is_other)));
    }
    // Removes files without imports until there are none: the others are in a loop, or lead to one.
    loop {
        let ends = edges.iter().filter(|(_, imported)| imported.is_empty());
        let ends = BTreeSet::from_iter(ends.map(|(module, _)| *module));
        if ends.is_empty() {
            break;
        }
        edges.retain(|module, _| !ends.contains(module));
        let all = edges.values_mut();
        all.for_each(|imported| imported.retain(|it| !ends.contains(it)));
    }
    // The same from the other side leaves only the loops.
    loop {
        let imported = BTreeSet::from_iter(edges.values().flatten().copied());
        let count = edges.len();
        edges.retain(|module, _| imported.contains(module));
        if edges.len() == count {
            break;
        }
    }
    let name = |module: &Vec<String>| module.join("/");
    let lines = edges.iter().map(|(module, imported)| {
        let imported = Vec::from_iter(imported.iter().map(|it| name(it)));
        format!("{} imports {}", name(module), imported.join(", "))
    });
    let lines = Vec::from_iter(lines);
    assert!(lines.is_empty(), "{}", lines.join("\n"));
}

/// The compiler reports an unused function only if its crate does not export it.
#[test]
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
        let is_named = |name: &str| {
            words
                .iter()
                .any(|(other, words)| *other != root && words.contains(name))
        };
        for file in files_below(root) {
            let starts = [
                "pub fn ",
                "pub async fn ",
                "pub const fn ",
                "pub const ",
                "pub static ",
            ];
            let items = file.code_lines().filter_map(|line| {
                starts
                    .iter()
                    .find_map(|start| line.trim_start().strip_prefix(start))
            });
            let names = items.filter_map(|item| item.split(['(', '<', ':']).next());
            unused.extend(
                names
                    .filter(|name| !is_named(name))
                    .map(|name| format!("{}: {name}", file.name)),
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
fn tests_add_no_features_to_the_program() {
    let crates = |edges: &str| {
        let line = "tree --locked --prefix none --format {p}:{f} --edges";
        let tree = Program::new(env!("CARGO"), words(line).chain([edges]));
        let tree = tree.in_folder(repository()).run().expect(0);
        let lines = tree.stdout_text().lines();
        BTreeSet::from_iter(lines.map(|line| line.trim_end_matches(" (*)").to_owned()))
    };
    let (of_program, of_tests) = (crates("normal,build"), crates("normal,build,dev"));
    let changed = Vec::from_iter(of_program.difference(&of_tests));
    assert!(changed.is_empty(), "with more features: {changed:#?}");
}

/// Files outside `base/files/` that read a whole file themselves, and what they read.
#[rustfmt::skip]
const READS_NO_SAVED_TEXT: &[(&str, &str)] = &[
    ("backups/", "snapshots, and the files that this program writes beside them"),
    ("base/process/", "/proc, and the output of a child"),
    ("client/dial/dns.rs", "the resolver's settings"),
    ("client/login/token_cache/", "its own files"),
    ("cluster/member_files.rs", "a write-ahead log"),
    ("cluster/recovery/machine.rs", "the system's users and groups"),
    ("cluster/upgrade/processes.rs", "/proc"),
    ("commands/kv/edit/", "a value, which keeps its bytes"),
    ("commands/kv/put/mod.rs", "a value, which keeps its bytes"),
    ("keys/import/", "the first bytes of a stream, which keys/records decodes"),
    ("kubernetes/api_server.rs", "/proc"),
    ("playground/", "its own files"),
    ("settings/context.rs", "standard input as bytes"),
];

#[test]
fn one_type_reads_the_text_that_people_save() {
    let readers = [
        "fs::read(",
        "read_to_string(",
        "read_to_end(",
        "read_at_most(",
    ];
    let mut unused = BTreeSet::from_iter(READS_NO_SAVED_TEXT.iter().map(|it| it.0));
    for file in source_files() {
        let (name, code) = (&file.name, file.code());
        let is_exempt = name.starts_with("base/files/") || name.contains("tests");
        if is_exempt || !readers.iter().any(|reader| code.contains(reader)) {
            continue;
        }
        let mut known = READS_NO_SAVED_TEXT.iter().map(|it| it.0);
        // The settings of object stores are saved by people.
        let known = known.find(|it| name.starts_with(it) && !name.starts_with("backups/store/"));
        unused.remove(known.unwrap_or_else(|| panic!("{name}: use SavedFile")));
    }
    assert!(unused.is_empty(), "{unused:?} need no exception");
}
