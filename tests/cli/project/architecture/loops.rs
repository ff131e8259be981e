//! The files of a crate do not import each other in a loop.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use crate::support::{SourceFile, files_below, repository, source_roots};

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
        let name = file.name.split_once("src/").unwrap().1.strip_suffix(".rs");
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
    let length = (0..=path.len()).rfind(|&length| modules.contains_key(&path[..length]))?;
    let (module, imports) = modules.get_key_value(&path[..length])?;
    let exported = imports.iter().find(|(is_public, from)| {
        *is_public && path.get(length).is_some() && from.last() == path.get(length)
    });
    match exported {
        Some((_, from)) if from != path => defining(modules, from),
        _ => Some(module),
    }
}

/// A file and the `mod.rs` of its folder count as one: the folder's files share what `mod.rs`
/// defines.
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
