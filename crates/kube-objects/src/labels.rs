//! Label selectors of kubectl: `app=web,tier!=db,canary,!old,zone in (a,b)`.

use std::str::FromStr;

use serde_json::Value;

/// Conditions that must all hold.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LabelSelector(Vec<Condition>);

#[derive(Clone, Debug, PartialEq, Eq)]
struct Condition {
    label: String,
    /// The values to match, or to exclude if `is_negated`; `None` if only the label's presence is
    /// tested.
    values: Option<Vec<String>>,
    is_negated: bool,
}

impl FromStr for LabelSelector {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut is_in_set = false;
        let parts = text.split(|c| {
            is_in_set = c == '(' || is_in_set && c != ')';
            c == ',' && !is_in_set
        });
        Ok(Self(parts.map(Condition::parse).collect::<Result<_, _>>()?))
    }
}

impl Condition {
    fn parse(text: &str) -> Result<Self, String> {
        let text = text.trim();
        let (label, values, is_negated) = if let Some(set) = parse_set(text) {
            set
        } else if let Some((label, value)) = text.split_once("!=") {
            (label, Some(value), true)
        } else if let Some((label, value)) = text.split_once('=') {
            (label, Some(value.trim_start_matches('=')), false)
        } else if let Some(label) = text.strip_prefix('!') {
            (label, None, true)
        } else {
            (text, None, false)
        };
        let label = label.trim();
        let is_name = |c: char| c.is_ascii_alphanumeric() || "-_./".contains(c);
        if label.is_empty() || !label.chars().all(is_name) {
            return Err(format!(
                "'{text}' must have the form LABEL=VALUE, LABEL!=VALUE, LABEL in (A,B), LABEL notin (A,B), LABEL or !LABEL"
            ));
        }
        Ok(Self {
            label: label.to_owned(),
            values: values.map(|values| values.split(',').map(|it| it.trim().to_owned()).collect()),
            is_negated,
        })
    }
}

/// The label and the values of `LABEL in (A,B)` or `LABEL notin (A,B)`, and whether it is the
/// latter.
fn parse_set(text: &str) -> Option<(&str, Option<&str>, bool)> {
    let (start, values) = text.strip_suffix(')')?.split_once('(')?;
    match start.trim_end().rsplit_once(char::is_whitespace)? {
        (label, "in") => Some((label, Some(values), false)),
        (label, "notin") => Some((label, Some(values), true)),
        _ => None,
    }
}

impl LabelSelector {
    /// Whether the labels of an object fulfil all conditions.
    #[must_use]
    pub fn matches(&self, object: &Value) -> bool {
        let labels = object.get("metadata").and_then(|it| it.get("labels"));
        self.0.iter().all(|condition| {
            let found = labels.and_then(|labels| labels.get(&condition.label));
            let holds = match &condition.values {
                Some(values) => found.is_some_and(|found| values.iter().any(|it| found == it)),
                None => found.is_some(),
            };
            holds != condition.is_negated
        })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn each_condition_must_hold() {
        let object = json!({"metadata": {"labels": {"app": "web", "x/y": ""}}});
        for (selector, expected) in [
            ("app=web", true),
            ("app==web, x/y", true),
            ("app!=web", false),
            ("app,!old,tier!=db", true),
            ("!app", false),
            ("x/y=", true),
            ("app in (db, web),x/y", true),
            ("x/y,app in(db)", false),
            ("app notin (db,web)", false),
            ("tier notin (db),app in (web)", true),
        ] {
            let selector: LabelSelector = selector.parse().unwrap();
            assert_eq!(selector.matches(&object), expected, "{selector:?}");
        }
        for wrong in ["", "app in (a, b", "app of (a)", "in (a)", "=web"] {
            assert!(wrong.parse::<LabelSelector>().is_err(), "{wrong}");
        }
    }
}
