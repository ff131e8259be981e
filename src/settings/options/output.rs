//! Output formats and colours.

use clap::ValueEnum;

/// Our formats, as named on the command line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum OutputChoice {
    /// Lists are tables on a terminal and plain lines in a pipe
    Auto,
    /// A table
    Table,
    /// A table with all columns and full values, even on a narrow terminal
    Wide,
    /// Lines of text
    Plain,
    /// One JSON document
    Json,
    /// One JSON object per line
    Jsonl,
    /// YAML
    Yaml,
    /// Prometheus text format; only for 'health' and 'backup status'
    #[value(hide = true)]
    Metrics,
    /// Object names, one per line; only for 'kube get'
    #[value(hide = true)]
    Name,
}

/// etcdctl's formats.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum WriteOut {
    /// Lines of text
    Simple,
    /// One field per line
    Fields,
    /// The message as JSON
    Json,
    /// The message as it came over the wire
    Protobuf,
    /// A table
    Table,
}

/// When to colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum ColorChoice {
    /// On a terminal
    Auto,
    /// Even without a terminal
    Always,
    /// Not at all
    Never,
}
