//! The revision before a deletion. `kube log` shows the revision of the deletion itself, which lacks the object.

use super::{ObjectReader, Selected, StoredObject};
use crate::base::error::Result;

/// Moves the reader back if its revision has deleted a selected object, or if a named namespace or definition was being deleted.
/// The reader stays where it is if the earlier revision is compacted.
pub async fn go_before(mut reader: ObjectReader, selected: &[Selected]) -> Result<ObjectReader> {
    let asked = reader.revision();
    for part in selected.iter().filter(|_| asked > 1) {
        // An API server writes one key in each revision.
        let after = reader.count(&part.range, asked).await;
        let before = reader.count(&part.range, asked - 1).await;
        if before.is_ok_and(|before| after.is_ok_and(|after| before > after)) {
            reader = reader.at(asked - 1);
        }
    }
    for part in selected.iter().filter(|part| part.range.is_single) {
        let start = reader.revision();
        let mut object = reader.get(&part.range.key).await?;
        while let Some(version) = object.filter(is_losing_objects) {
            reader = reader.at(version.revision - 1);
            object = reader.get(&part.range.key).await.ok().flatten();
            if object
                .as_ref()
                .is_none_or(|it| it.revision >= version.revision)
            {
                reader = reader.at(start);
                break;
            }
        }
    }
    Ok(reader)
}

/// Whether it is a namespace or a definition whose objects are being deleted. It is deleted after them.
pub fn is_losing_objects(object: &StoredObject) -> bool {
    let kinds = ["namespace", "customresourcedefinition.apiextensions.k8s.io"];
    kinds.contains(&object.name.kind.as_str()) && is_terminating(object)
}

pub fn is_terminating(object: &StoredObject) -> bool {
    let content = object.content.as_ref();
    content.is_ok_and(|it| {
        it.pointer("/metadata/deletionTimestamp")
            .is_some_and(|time| !time.is_null())
    })
}
