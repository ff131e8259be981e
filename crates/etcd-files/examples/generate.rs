//! Writes a snapshot of any size, for measurements: `generate FILE KEYS CHANGES SIZE`.
//!
//! The keys are changed in turns, in random order, to values of SIZE bytes.

use std::error::Error;
use std::fs::File;
use std::io::{self, BufWriter, Seek, Write};

use etcd_files::MappedFile;
use fastrand::Rng;
use ring::digest::{SHA256, digest};

const PAGE: usize = 4096;
const BRANCH: u16 = 1;
const LEAF: u16 = 2;
const META: u16 = 4;

/// A key with its value, or with the number of a page below it.
type Entry = (Vec<u8>, Vec<u8>);

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<_> = std::env::args().skip(1).collect();
    let [path, keys, changes, size] = &arguments[..] else {
        return Err("usage: generate FILE KEYS CHANGES SIZE".into());
    };
    let (keys, changes): (u64, u64) = (keys.parse()?, changes.parse()?);
    let size = size.parse()?;
    let mut random = Rng::with_seed(1);
    let records = (0..changes).map(|number| {
        let value: Vec<u8> =
            std::iter::repeat_with(|| random.alphanumeric() as u8).take(size).collect();
        record(number, keys, &value)
    });

    let file = File::options().read(true).write(true).create(true).truncate(true).open(path)?;
    let mut pages = Pages { out: BufWriter::with_capacity(1 << 20, &file), next: 2 };
    pages.out.write_all(&[0; 2 * PAGE])?;
    let root = pages.write_tree(records)?;
    let empty = pages.write(LEAF, 0, &[])?;
    // etcdutl needs both buckets.
    let buckets = [("key", root), ("meta", empty)].map(|(name, root)| {
        let value = [root.to_ne_bytes(), [0; 8]].concat();
        (name.as_bytes().to_vec(), value)
    });
    let root = pages.write(LEAF, 1, &buckets)?;
    let count = pages.next;
    pages.out.rewind()?;
    for id in 0..2 {
        pages.out.write_all(&meta(id, root, count))?;
    }
    pages.out.flush()?;
    drop(pages);
    let checksum = digest(&SHA256, &MappedFile::open(path)?);
    (&file).seek(io::SeekFrom::End(0))?;
    Ok((&file).write_all(checksum.as_ref())?)
}

/// The change with this number, from 0, as etcd stores it.
fn record(number: u64, keys: u64, value: &[u8]) -> Entry {
    // Multiplication by an odd number leads to different keys.
    let key = (number % keys).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    let key = format!("/keys/{key:016x}");
    let (main, version) = (number + 2, number / keys + 1);
    let revision = [&main.to_be_bytes()[..], b"_", &[0; 8]].concat();
    let mut message = vec![10, key.len() as u8];
    message.extend(key.as_bytes());
    for (field, number) in [(16, number % keys + 2), (24, main), (32, version)] {
        message.push(field);
        varint(number, &mut message);
    }
    message.push(42);
    varint(value.len() as u64, &mut message);
    message.extend(value);
    (revision, message)
}

fn varint(mut number: u64, message: &mut Vec<u8>) {
    while number >= 0x80 {
        message.push(number as u8 | 0x80);
        number >>= 7;
    }
    message.push(number as u8);
}

struct Pages<'a> {
    out: BufWriter<&'a File>,
    next: u64,
}

impl Pages<'_> {
    /// Writes the entries and the branches above them. Returns the number of the root.
    fn write_tree(&mut self, entries: impl Iterator<Item = Entry>) -> io::Result<u64> {
        let mut level = self.write_level(LEAF, entries)?;
        while level.len() > 1 {
            level = self.write_level(BRANCH, level.into_iter())?;
        }
        let root = level.first().and_then(|(_, page)| page.first_chunk());
        Ok(root.map_or(0, |page| u64::from_ne_bytes(*page)))
    }

    /// Returns the entries for the level above.
    fn write_level(
        &mut self,
        kind: u16,
        entries: impl Iterator<Item = Entry>,
    ) -> io::Result<Vec<Entry>> {
        let (mut above, mut page, mut size) = (Vec::new(), Vec::new(), 16);
        let mut finish = |page: &mut Vec<Entry>| -> io::Result<()> {
            let id = self.write(kind, 0, page)?;
            let first = page.drain(..).next();
            above.extend(first.map(|(key, _)| (key, id.to_ne_bytes().to_vec())));
            Ok(())
        };
        for (key, value) in entries {
            let length = 16 + key.len() + if kind == LEAF { value.len() } else { 0 };
            if size + length > PAGE && page.len() > 1 {
                finish(&mut page)?;
                size = 16;
            }
            size += length;
            page.push((key, value));
        }
        finish(&mut page)?;
        Ok(above)
    }

    fn write(&mut self, kind: u16, flags: u32, entries: &[Entry]) -> io::Result<u64> {
        let id = self.next;
        let (mut elements, mut content) = (Vec::new(), Vec::<u8>::new());
        for (index, (key, value)) in entries.iter().enumerate() {
            let position = (entries.len() - index) * 16 + content.len();
            let (position, size) = (position as u32, key.len() as u32);
            content.extend(key);
            if kind == LEAF {
                let numbers = [flags, position, size, value.len() as u32];
                elements.extend(numbers.map(u32::to_ne_bytes).concat());
                content.extend(value);
            } else {
                elements.extend([position, size].map(u32::to_ne_bytes).concat());
                elements.extend(value);
            }
        }
        let span = (16 + elements.len() + content.len()).div_ceil(PAGE);
        let mut page = header(id, kind, entries.len(), span);
        page.extend(elements);
        page.extend(content);
        page.resize(span * PAGE, 0);
        self.out.write_all(&page)?;
        self.next += span as u64;
        Ok(id)
    }
}

fn header(id: u64, kind: u16, count: usize, span: usize) -> Vec<u8> {
    let numbers = [kind, count as u16].map(u16::to_ne_bytes).concat();
    let overflow = (span as u32 - 1).to_ne_bytes();
    [&id.to_ne_bytes()[..], &numbers, &overflow].concat()
}

/// A page that describes a transaction.
fn meta(id: u64, root: u64, count: u64) -> Vec<u8> {
    let mut page = header(id, META, 0, 1);
    page.extend([0xED0C_DAED, 2, PAGE as u32, 0].map(u32::to_ne_bytes).concat());
    page.extend([root, 0, u64::MAX, count, id].map(u64::to_ne_bytes).concat());
    let add = |hash: u64, byte: &u8| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01B3);
    let hash = page.iter().skip(16).fold(0xCBF2_9CE4_8422_2325, add);
    page.extend(hash.to_ne_bytes());
    page.resize(PAGE, 0);
    page
}
