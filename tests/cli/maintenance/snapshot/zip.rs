//! Zip archives with several files.

use std::io::Write;

use flate2::write::DeflateEncoder;

/// How a program writes the files of an archive.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ZipStyle {
    /// As Go and the Finder do: the checksum and the sizes follow the data.
    Streamed,
    /// The same with sizes of 8 bytes.
    Streamed64,
    /// Without compression, and with the sizes in an extra field.
    Stored64,
}

pub(crate) fn zipped(style: ZipStyle, files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = Vec::new();
    for (name, content) in files {
        let mut crc = flate2::Crc::new();
        crc.update(content);
        let (crc, size) = (crc.sum().to_le_bytes(), (content.len() as u64).to_le_bytes());
        let (length, name) = ([name.len() as u8, 0], name.as_bytes());
        if let ZipStyle::Stored64 = style {
            let header: [&[u8]; 5] =
                [b"PK\x03\x04\x2d\0\0\0\0\0\0\0\0\0", &crc, &[0xFF; 8], &length, &[20, 0]];
            archive.extend(header.concat());
            archive.extend([name, &[1, 0, 16, 0], &size, &size, content].concat());
            continue;
        }
        let mut deflated = DeflateEncoder::new(Vec::new(), flate2::Compression::fast());
        deflated.write_all(content).unwrap();
        let deflated = deflated.finish().unwrap();
        let header: [&[u8]; 4] =
            [b"PK\x03\x04\x14\0\x08\0\x08\0\0\0\0\0", &[0; 12], &length, &[0, 0]];
        archive.extend(header.concat());
        archive.extend([name, &deflated, b"PK\x07\x08", &crc].concat());
        let width = if let ZipStyle::Streamed = style { 4 } else { 8 };
        archive.extend(&(deflated.len() as u64).to_le_bytes()[..width]);
        archive.extend(&size[..width]);
    }
    // The list of files, which is not needed.
    archive.extend(b"PK\x01\x02");
    archive
}
