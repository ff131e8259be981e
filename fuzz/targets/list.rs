//! Values separated by commas.

use etcdtool_client::base::golang::list;

pub(super) fn run(bytes: &[u8]) {
    let items = list::items(&String::from_utf8_lossy(bytes));
    let quoted = items.iter().map(|item| item.replace('"', "\"\""));
    let quoted: Vec<_> = quoted.map(|item| format!("\"{item}\"")).collect();
    assert_eq!(list::items(&quoted.join(",")), items);
}
