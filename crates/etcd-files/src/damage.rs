use std::fmt;

/// Where a file is damaged, and how.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Damage {
    /// Number of the page.
    pub page: Option<u64>,
    /// Name of the bucket.
    pub bucket: Option<String>,
    /// Key of the entry in the bucket.
    pub key: Option<Vec<u8>>,
    /// Description of the problem.
    pub problem: &'static str,
}

impl Damage {
    pub(crate) fn of_file(problem: &'static str) -> Self {
        Self { page: None, bucket: None, key: None, problem }
    }

    pub(crate) fn of_page(page: u64, problem: &'static str) -> Self {
        Self { page: Some(page), ..Self::of_file(problem) }
    }

    pub(crate) fn of_entry(page: u64, bucket: &[u8], key: &[u8], problem: &'static str) -> Self {
        Self { key: Some(key.to_vec()), ..Self::of_page(page, problem).in_bucket(bucket) }
    }

    pub(crate) fn in_bucket(self, bucket: &[u8]) -> Self {
        Self { bucket: Some(bucket.escape_ascii().to_string()), ..self }
    }
}

impl fmt::Display for Damage {
    /// Writes for example `page 7, bucket lease, key 0000000000000012: the value can't be decoded`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut separator = "";
        if let Some(page) = self.page {
            write!(f, "page {page}")?;
            separator = ", ";
        }
        if let Some(bucket) = &self.bucket {
            write!(f, "{separator}bucket {bucket}")?;
            separator = ", ";
        }
        if let Some(key) = &self.key {
            write!(f, "{separator}key ")?;
            if key.iter().all(u8::is_ascii_graphic) {
                write!(f, "{}", key.escape_ascii())?
            } else {
                key.iter().try_for_each(|byte| write!(f, "{byte:02x}"))?
            }
            separator = ", ";
        }
        let separator = if separator.is_empty() { "" } else { ": " };
        write!(f, "{separator}{}", self.problem)
    }
}

impl std::error::Error for Damage {}
