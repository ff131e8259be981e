//! A number of keys, for messages.

use std::fmt;

use etcdtool_client::base::printable;

/// A key count, with the first key as an example for messages.
#[derive(Clone, Debug, Default)]
pub struct CountedKeys {
    pub count: u64,
    first: Vec<u8>,
}

impl CountedKeys {
    pub fn add(&mut self, key: &[u8]) {
        if self.count == 0 {
            self.first = key.to_vec();
        }
        self.count += 1;
    }

    /// The warning that these keys of a file lack the selected prefix.
    pub fn left_out_warning(&self, file: &str) -> String {
        format!(
            "--prefix leaves out {self} in {file}: check the prefix and, for a tree, the indentation"
        )
    }
}

impl fmt::Display for CountedKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let first = printable(&self.first);
        match self.count {
            1 => write!(f, "1 key ('{first}')"),
            count => write!(f, "{count} keys (first '{first}')"),
        }
    }
}
