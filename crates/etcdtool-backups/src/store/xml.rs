//! Looks into the XML responses of stores. Text search is enough, since a `<` in a name or a
//! message is escaped. Elements are matched by their local name, as `object_store` does.

use std::ops::Range;

struct Tag<'a> {
    range: Range<usize>,
    /// The text between the angle brackets.
    text: &'a str,
    /// The name without a namespace prefix.
    name: &'a str,
}

pub(super) struct Element<'a> {
    /// The name and the attributes.
    pub(super) tag: &'a str,
    /// The text up to the next tag, with its references and spaces.
    pub(super) text: &'a str,
}

fn tags(xml: &str) -> impl Iterator<Item = Tag<'_>> {
    xml.match_indices('<').filter_map(|(start, _)| {
        let (text, _) = xml.get(start + 1..)?.split_once(['<', '>'])?;
        let name = text.trim_matches('/').split_whitespace().next()?;
        (!text.starts_with(['?', '!'])).then_some(Tag {
            range: start..start + text.len() + 2,
            text,
            name: name.rsplit(':').next()?,
        })
    })
}

/// The name of the outermost element.
pub(super) fn root(xml: &str) -> &str {
    tags(xml).next().map_or("", |tag| tag.name)
}

/// The first element with this name.
pub(super) fn element<'a>(xml: &'a str, name: &str) -> Option<Element<'a>> {
    let tag = tags(xml).find(|tag| tag.name == name)?;
    let is_self_closing = tag.text.ends_with('/');
    let rest = if is_self_closing { None } else { xml.get(tag.range.end..) };
    Some(Element { tag: tag.text, text: rest.and_then(|it| it.split('<').next()).unwrap_or("") })
}

/// The text of the first element with this name; none if it is empty.
pub(super) fn text<'a>(xml: &'a str, name: &str) -> Option<&'a str> {
    Some(element(xml, name)?.text.trim()).filter(|text| !text.is_empty())
}

/// The document without the elements of this name that `is_dropped` selects. An element without its
/// end is kept.
pub(super) fn without(xml: &str, name: &str, is_dropped: impl Fn(&str) -> bool) -> String {
    let mut kept = String::new();
    let mut copied = 0;
    let mut start = None;
    for tag in tags(xml).filter(|tag| tag.name == name) {
        if !tag.text.starts_with('/') {
            start = Some(tag.range.start);
        } else if let Some(start) = start.take()
            && xml.get(start..tag.range.end).is_some_and(&is_dropped)
        {
            kept.extend(xml.get(copied..start));
            copied = tag.range.end;
        }
    }
    kept.extend(xml.get(copied..));
    kept
}
