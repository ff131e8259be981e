//! The subject or issuer of a certificate as text, by RFC 4514. `x509_cert` would add 1,500 names of OIDs to the program.

use x509_cert::attr::AttributeTypeAndValue;
use x509_cert::der::{Encode, Tag, Tagged};
use x509_cert::name::Name;

use crate::base::to_hex;

/// The attributes that occur in names. Others are shown by their OID.
const ATTRIBUTES: &[(&str, &str)] = &[
    ("0.9.2342.19200300.100.1.1", "UID"),
    ("0.9.2342.19200300.100.1.3", "MAIL"),
    ("0.9.2342.19200300.100.1.25", "DC"),
    ("1.2.840.113549.1.9.1", "EMAIL"),
    ("1.2.840.113549.1.9.2", "PKCS-9-AT-UNSTRUCTUREDNAME"),
    ("1.2.840.113549.1.9.8", "PKCS-9-AT-UNSTRUCTUREDADDRESS"),
    ("2.5.4.3", "CN"),
    ("2.5.4.4", "SN"),
    ("2.5.4.5", "SERIALNUMBER"),
    ("2.5.4.6", "C"),
    ("2.5.4.7", "L"),
    ("2.5.4.8", "ST"),
    ("2.5.4.9", "STREET"),
    ("2.5.4.10", "O"),
    ("2.5.4.11", "OU"),
    ("2.5.4.12", "TITLE"),
    ("2.5.4.13", "DESCRIPTION"),
    ("2.5.4.15", "BUSINESSCATEGORY"),
    ("2.5.4.16", "POSTALADDRESS"),
    ("2.5.4.17", "POSTALCODE"),
    ("2.5.4.18", "POSTOFFICEBOX"),
    ("2.5.4.19", "PHYSICALDELIVERYOFFICENAME"),
    ("2.5.4.20", "TELEPHONENUMBER"),
    ("2.5.4.41", "NAME"),
    ("2.5.4.42", "GN"),
    ("2.5.4.43", "INITIALS"),
    ("2.5.4.44", "GENERATIONQUALIFIER"),
    ("2.5.4.45", "X500UNIQUEIDENTIFIER"),
    ("2.5.4.46", "DNQUALIFIER"),
    ("2.5.4.51", "HOUSEIDENTIFIER"),
    ("2.5.4.54", "DMDNAME"),
    ("2.5.4.65", "PSEUDONYM"),
    ("2.5.4.72", "ID-AT-ROLE"),
];
const TEXTS: [Tag; 4] = [
    Tag::Utf8String,
    Tag::PrintableString,
    Tag::Ia5String,
    Tag::TeletexString,
];

/// As in `CN=etcd-1,O=example`.
pub(super) fn name_text(name: &Name) -> String {
    let parts = name
        .iter_rdn()
        .map(|part| Vec::from_iter(part.iter().map(attribute)).join("+"));
    let mut parts: Vec<_> = parts.collect();
    parts.reverse();
    parts.join(",")
}

fn attribute(AttributeTypeAndValue { oid, value }: &AttributeTypeAndValue) -> String {
    let oid = oid.to_string();
    if let Some((_, name)) = ATTRIBUTES.iter().find(|(known, _)| *known == oid)
        && TEXTS.contains(&value.tag())
        && let Ok(text) = str::from_utf8(value.value())
    {
        return format!("{name}={}", escaped(text));
    }
    format!("{oid}=#{}", to_hex(&value.to_der().unwrap_or_default()))
}

fn escaped(text: &str) -> String {
    let escape = |(index, character): (usize, char)| {
        let is_special = r#""+,;<>\"#.contains(character)
            || index == 0 && "# ".contains(character)
            || index + 1 == text.len() && character == ' ';
        if character.is_ascii_control() {
            format!("\\{:02x}", u32::from(character))
        } else if is_special {
            format!("\\{character}")
        } else {
            character.to_string()
        }
    };
    text.char_indices().map(escape).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_that_of_x509_cert() {
        let unusual = [
            "CN=a+OU=b,O=é,C=DE",
            r#"CN=\#a# \"\+\,\;\<\>\\\0a\7f\ ,O=\ b"#,
            "1.2.3.4=#0c0161,2.5.4.3=#1e020061,2.5.4.10=#0c01ff,2.5.4.11=#140161",
        ];
        let known = ATTRIBUTES.iter().map(|(oid, _)| format!("{oid}=ab"));
        for text in known.chain(unusual.map(str::to_owned)) {
            let name: Name = text.parse().unwrap();
            assert_eq!(name_text(&name), name.to_string());
        }
    }
}
