//! Compares the tree with models that have all keys in memory.

use std::collections::BTreeSet;

use proptest::prelude::*;

use super::*;

type Keys = BTreeSet<Vec<u8>>;

fn levels() -> Levels {
    Levels { prefix: Vec::new(), separator: b"/".to_vec() }
}

fn tree() -> Tree {
    Tree::new(levels(), KeyRange::prefix(""))
}

/// Answers as a server: at most `limit` keys from the start or the end of the gap.
fn page(keys: &Keys, wanted: Wanted, limit: usize, revision: i64) -> Page {
    let in_gap = keys.iter().filter(|key| wanted.gap.range.contains(key));
    let in_gap = Vec::from_iter(in_gap.map(Vec::as_slice));
    let skipped = if wanted.from_end { in_gap.len().saturating_sub(limit) } else { 0 };
    let shown = in_gap.iter().copied().skip(skipped).take(limit);
    let has_more = in_gap.len() > skipped + limit;
    Page::new(wanted, &levels(), shown, has_more, revision)
}

fn load(tree: &mut Tree, keys: &Keys, limit: usize) {
    while let Some(wanted) = tree.wanted(0..usize::MAX) {
        tree.expect_page();
        tree.fill(page(keys, wanted, limit, 1));
    }
}

fn names(tree: &Tree) -> Vec<String> {
    let name = |row: &Row| String::from_utf8_lossy(&row.name).into_owned();
    let shown = tree.rows().iter().map(|row| match row.kind {
        Kind::Gap(_) => format!("[{}", name(row)),
        _ => name(row),
    });
    shown.collect()
}

fn keys(names: &str) -> Keys {
    names.split_whitespace().map(|it| it.into()).collect()
}

#[test]
fn directories_open_and_close() {
    let keys = keys("a a/ a/1 a/b/c b");
    let mut tree = tree();
    load(&mut tree, &keys, 2);
    assert_eq!(names(&tree), ["a", "a/", "b"]);
    tree.select(1);
    assert!(tree.open() && !tree.open());
    load(&mut tree, &keys, 2);
    assert_eq!(names(&tree), ["a", "a/", "a/", "a/1", "a/b/", "b"]);
    tree.select(4);
    // First to the directory around it, which is then closed.
    tree.close();
    assert_eq!(tree.selected(), 1);
    tree.close();
    assert_eq!(names(&tree), ["a", "a/", "b"]);
}

#[test]
fn selection_stays_on_its_row() {
    let keys = keys("a b c d e f");
    let mut tree = tree();
    tree.select_last();
    let selected = |tree: &Tree| names(tree)[tree.selected()].clone();
    let wanted = tree.wanted(0..9).unwrap();
    assert!(wanted.from_end);
    tree.expect_page();
    tree.fill(page(&keys, wanted, 2, 1));
    assert_eq!(names(&tree), ["[\0", "e", "f"]);
    assert_eq!(selected(&tree), "f");
    tree.select(1);
    load(&mut tree, &keys, 2);
    assert_eq!(selected(&tree), "e");
    let change = |key: &str, is_deletion| TreeChange { key: key.into(), is_deletion, revision: 2 };
    tree.apply(change("aa", false));
    tree.apply(change("a", true));
    assert_eq!(selected(&tree), "e");
    tree.apply(change("e", true));
    assert_eq!(selected(&tree), "f");
    tree.apply(change("f", true));
    assert_eq!(selected(&tree), "d");
}

#[test]
fn steps_wait_at_a_gap() {
    let keys = keys("a/1 a/2 a/3 b");
    let mut tree = tree();
    load(&mut tree, &keys, 9);
    tree.open();
    assert_eq!(tree.step(3), 2);
    assert_eq!((tree.selected(), tree.step(1)), (1, 1));
    load(&mut tree, &keys, 9);
    assert_eq!(tree.step(2), 0);
    assert_eq!(tree.selected_row().unwrap().name, b"a/3");
    assert_eq!((tree.step(9), tree.selected()), (0, 4));
    assert_eq!((tree.step(-9), tree.selected()), (0, 0));
}

#[test]
fn user_goes_on_in_the_direction_of_the_last_step() {
    let keys = keys("a b c d e f");
    for (from_end, is_upward, expected) in
        [(false, false, "a"), (false, true, "["), (true, false, "["), (true, true, "f")]
    {
        let mut tree = tree();
        let wanted = Wanted { from_end, ..tree.wanted(0..9).unwrap() };
        tree.is_upward = is_upward;
        tree.fill(page(&keys, wanted, 2, 1));
        let selected = &names(&tree)[tree.selected()];
        assert!(selected.starts_with(expected), "{selected}");
    }
}

#[test]
fn changes_during_a_request_are_not_lost() {
    let mut tree = tree();
    tree.expect_page();
    let wanted = tree.wanted(0..9).unwrap();
    for (key, is_deletion, revision) in [("a", true, 8), ("b", false, 9), ("old", true, 3)] {
        tree.apply(TreeChange { key: key.into(), is_deletion, revision });
    }
    tree.fill(page(&keys("a c old"), wanted, 9, 5));
    assert_eq!(names(&tree), ["b", "c", "old"]);
}

#[test]
fn directory_without_keys_is_removed() {
    let mut tree = tree();
    load(&mut tree, &keys("a/b/c d"), 9);
    tree.reveal(b"a/b/c", false);
    load(&mut tree, &keys("a/b/c d"), 9);
    assert_eq!(names(&tree), ["a/b/", "a/b/c", "d"]);
    tree.forget(b"a/b/c");
    assert_eq!(names(&tree), ["d"]);
    assert_eq!(tree.selected(), 0);
}

#[test]
fn chains_follow_the_changes_of_keys() {
    let keys = keys("a/b/c/1 a/b/c/2 d");
    // With short pages, a chain is found when its first directory is opened.
    for (limit, closed) in [(9, "a/b/c/"), (1, "a/")] {
        let mut tree = tree();
        load(&mut tree, &keys, limit);
        assert_eq!(names(&tree), [closed, "d"]);
        tree.open();
        load(&mut tree, &keys, limit);
        let joined = ["a/b/c/", "a/b/c/1", "a/b/c/2", "d"];
        assert_eq!(names(&tree), joined);
        let change = |is_deletion| TreeChange { key: "a/x".into(), is_deletion, revision: 2 };
        tree.apply(change(false));
        assert_eq!(names(&tree), ["a/", "a/b/c/", "a/b/c/1", "a/b/c/2", "a/x", "d"]);
        assert_eq!(tree.selected(), 1);
        tree.apply(change(true));
        assert_eq!(names(&tree), joined);
    }
}

#[test]
fn number_of_rows_is_bounded() {
    let keys: Keys = (0..60_000).map(|n| format!("{n:05}").into()).collect();
    let mut tree = tree();
    for _ in 0..60_000 / 1_000 {
        tree.select(usize::MAX);
        let Some(wanted) = tree.wanted(tree.selected()..usize::MAX) else {
            break;
        };
        tree.expect_page();
        tree.fill(page(&keys, wanted, 1_000, 1));
        assert!(tree.rows().len() <= 20_000);
    }
    tree.select(usize::MAX);
    assert_eq!(tree.selected_row().unwrap().name, b"59999");
    // The first rows are loaded again when they are needed.
    tree.select(0);
    let wanted = tree.wanted(0..1).unwrap();
    tree.expect_page();
    tree.fill(page(&keys, wanted, 1_000, 1));
    assert_eq!(tree.rows()[999].name, b"00999");
}

#[derive(Clone, Debug)]
enum Step {
    Load { limit: usize, nearest_to: usize },
    Open(usize),
    Close(usize),
    Put(Vec<u8>),
    Delete(usize),
    Reveal(usize),
}

fn key() -> impl Strategy<Value = Vec<u8>> {
    prop::collection::vec(prop::sample::select(b"ab/\xff".to_vec()), 1..8)
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        (1..5_usize, 0..20_usize).prop_map(|(limit, nearest_to)| Step::Load { limit, nearest_to }),
        (0..20_usize).prop_map(Step::Open),
        (0..20_usize).prop_map(Step::Close),
        key().prop_map(Step::Put),
        (0..20_usize).prop_map(Step::Delete),
        (0..20_usize).prop_map(Step::Reveal),
    ]
}

proptest! {
    /// Whatever the user and other clients do, all rows are there once the gaps are loaded.
    #[test]
    fn loaded_tree_has_all_keys(mut keys in prop::collection::btree_set(key(), 1..30), steps in prop::collection::vec(step(), 0..30)) {
        let mut tree = tree();
        let mut revision = 1;
        for step in steps {
            revision += 1;
            let nth = |index: usize| keys.iter().nth(index % keys.len().max(1)).cloned();
            match step {
                Step::Load { limit, nearest_to } => {
                    tree.select(nearest_to);
                    if let Some(wanted) = tree.wanted(0..usize::MAX) {
                        tree.expect_page();
                        tree.fill(page(&keys, wanted, limit, revision));
                    }
                }
                Step::Open(index) => { tree.select(index); tree.open(); }
                Step::Close(index) => { tree.select(index); tree.close(); }
                Step::Put(key) => {
                    keys.insert(key.clone());
                    tree.apply(TreeChange { key, is_deletion: false, revision });
                }
                Step::Delete(index) => if let Some(key) = nth(index) {
                    keys.remove(&key);
                    tree.apply(TreeChange { key, is_deletion: true, revision });
                },
                Step::Reveal(index) => if let Some(key) = nth(index) {
                    tree.reveal(&key, false);
                    prop_assert_eq!(&tree.selected_row().unwrap().name, &key);
                },
            }
            prop_assert!(tree.rows().is_sorted_by(|a, b| a.order() < b.order()), "{:?}", names(&tree));
            prop_assert!(tree.selected() < tree.rows().len().max(1));
        }
        load(&mut tree, &keys, 3);
        while let Some(name) = tree.take_doubtful() {
            if !keys.iter().any(|key| key.starts_with(&name)) && tree.index_of(&name, true).is_some() {
                tree.forget(&name);
            }
        }
        load(&mut tree, &keys, 3);
        // Each directory of a chain, and whether it is open.
        let mut directories = Vec::new();
        for (index, row) in tree.rows().iter().enumerate() {
            let parent = tree.parent(index).map(|it| &tree.rows()[it]);
            prop_assert_eq!((row.known, row.depth), parent.map_or((0, 0), |it| (it.name.len(), it.depth + 1)));
            let mut known = row.known;
            while let Some(name) = levels().below(&row.name, known) {
                directories.push((name.to_vec(), name != row.name || row.kind == Kind::Directory { is_open: true }));
                known = name.len();
            }
        }
        let open: BTreeSet<_> = directories.iter().filter(|it| it.1).map(|it| it.0.clone()).collect();
        let mut wanted = BTreeSet::new();
        for key in &keys {
            let mut known = 0;
            loop {
                match levels().below(key, known) {
                    None => { wanted.insert((key.clone(), 2)); break; }
                    Some(directory) => {
                        wanted.insert((directory.to_vec(), 0));
                        if !open.contains(directory) { break; }
                        known = directory.len();
                    }
                }
            }
        }
        let shown = tree.rows().iter().filter(|row| row.kind == Kind::Key).map(|row| (row.name.clone(), 2));
        let mut got = Vec::from_iter(shown.chain(directories.into_iter().map(|it| (it.0, 0))));
        got.sort();
        prop_assert_eq!(got, Vec::from_iter(wanted));
    }
}
