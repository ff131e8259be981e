use crate::defragment::write_database;
use crate::leaf::EntryKind;
use crate::protobuf::Message;
use crate::tree_writer::TreeWriter;
use crate::{Error, MappedFile, Revision};

const PAGE_SIZE: u64 = 4096;

/// A database with these keys, values and leases, all of revision 1, in a temporary file without a name.
pub fn temporary_database(
    keys: impl IntoIterator<Item = (Vec<u8>, Vec<u8>, i64)>,
) -> Result<MappedFile, Error> {
    let records = (0..).zip(keys).map(|(sub, (key, value, lease))| {
        let record = Message::default().bytes(1, &key).number(3, 1);
        let record = record.bytes(5, &value).number(6, lease.cast_unsigned());
        (Revision { main: 1, sub }.encode(), record.0)
    });
    let records: Vec<_> = records.collect();
    let mut file = tempfile::tempfile()?;
    write_database(&mut file, PAGE_SIZE, |pages| {
        let mut tree = TreeWriter::new(EntryKind::Value);
        for (revision, record) in &records {
            tree.add(revision, record, pages)?;
        }
        Ok(vec![(&b"key"[..], tree.finish_bucket(pages)?)])
    })?;
    Ok(MappedFile::of_temporary(file)?)
}
