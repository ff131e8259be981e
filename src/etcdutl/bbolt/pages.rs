//! The pages of a database.

use std::iter::from_fn;

use etcd_files::{Damage, Database, PageKind};

pub(super) const HEADER: &str = "\
ID       TYPE       ITEMS  OVRFLW
======== ========== ====== ======";

/// Returns one line per page, skipping overflow pages.
pub(super) fn list<'a>(
    database: &'a Database<'a>,
) -> Result<impl Iterator<Item = Result<Vec<u8>, Damage>> + use<'a>, Damage> {
    let in_use = database.check()?;
    let mut next = 0;
    Ok(from_fn(move || {
        let id = next;
        if id >= database.page_count() {
            return None;
        }
        next += 1;
        if !in_use.contains(id) {
            return Some(Ok(row(id, "free", "", "")));
        }
        let page = database.page(id);
        Some(page.map(|page| {
            next += page.overflow();
            let overflow = match page.overflow() {
                0 => String::new(),
                pages => pages.to_string(),
            };
            let kind = name(page.kind());
            let entries = page.entry_count().to_string();
            row(id, &kind, &entries, &overflow)
        }))
    }))
}

fn row(id: u64, kind: &str, entries: &str, overflow: &str) -> Vec<u8> {
    format!("{id:<8} {kind:<10} {entries:<6} {overflow:<6}").into_bytes()
}

fn name(kind: PageKind) -> String {
    match kind {
        PageKind::Branch => "branch".to_owned(),
        PageKind::Leaf => "leaf".to_owned(),
        PageKind::Meta => "meta".to_owned(),
        PageKind::Freelist => "freelist".to_owned(),
        PageKind::Unknown(flags) => format!("unknown<{flags:02x}>"),
    }
}

/// Checks the whole database, and that `page` belongs to a bucket unless it is 0. Errors use
/// bbolt's wording where it has one.
pub(super) fn check(database: &Database<'_>, page: u64) -> Result<(), String> {
    let in_use = database.check().map_err(|damage| damage.to_string())?;
    let count = database.page_count();
    if page == 0 {
        return Ok(());
    }
    if !(2..count).contains(&page) {
        return Err(format!("page ID ({page}) out of range [2, {count})"));
    }
    if !in_use.contains(page) {
        return Err(format!("page {page}: reachable freed"));
    }
    let found = database.page(page).map_err(|damage| damage.to_string())?;
    match found.kind() {
        PageKind::Branch | PageKind::Leaf => Ok(()),
        kind => Err(format!("page {page}: invalid type: {}", name(kind))),
    }
}
