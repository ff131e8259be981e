//! Writes Prometheus's text format.

use std::fmt::{Display, Write};

/// Metrics whose names have a common prefix.
pub struct MetricsText {
    prefix: &'static str,
    /// The full name of the current metric family.
    family: String,
    text: String,
}

impl MetricsText {
    pub fn new(prefix: &'static str) -> Self {
        Self { prefix, family: String::new(), text: String::new() }
    }

    /// Begins a metric: a counter if its name ends with `_total`, else a gauge.
    pub fn family(&mut self, name: &str, help: &str) -> &mut Self {
        let kind = if name.ends_with("_total") { "counter" } else { "gauge" };
        let name = format!("{}{name}", self.prefix);
        let _ = writeln!(self.text, "# HELP {name} {help}\n# TYPE {name} {kind}");
        self.family = name;
        self
    }

    /// Adds a value to the last family.
    pub fn sample(&mut self, labels: &[(&str, &str)], value: impl Display) -> &mut Self {
        let labels: Vec<_> = labels
            .iter()
            .map(|(name, text)| {
                let text = text.replace('\\', r"\\").replace('"', "\\\"");
                format!("{name}=\"{}\"", text.replace('\n', r"\n"))
            })
            .collect();
        let _ = match labels.join(",").as_str() {
            "" => writeln!(self.text, "{} {value}", self.family),
            labels => writeln!(self.text, "{}{{{labels}}} {value}", self.family),
        };
        self
    }

    /// Adds a metric with one value and no labels.
    pub fn single(&mut self, name: &str, help: &str, value: impl Display) -> &mut Self {
        self.family(name, help).sample(&[], value)
    }

    pub fn finish(self) -> String {
        self.text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_have_types_and_labels_are_escaped() {
        let mut text = MetricsText::new("tool_");
        text.single("runs_total", "Runs.", 2);
        text.family("up", "Up.").sample(&[("a", "\\\"\n"), ("b", "")], 0.5);
        let expected = r#"# HELP tool_runs_total Runs.
# TYPE tool_runs_total counter
tool_runs_total 2
# HELP tool_up Up.
# TYPE tool_up gauge
tool_up{a="\\\"\n",b=""} 0.5
"#;
        assert_eq!(text.finish(), expected);
    }
}
