//! The sizes that make a defragmentation worthwhile, for `--if-free` and `--if-size`.

use std::str::FromStr;

use etcd_client::proto::PbStatusResponse;

use crate::quota::Quota;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum MinSpace {
    /// A share of the database for its free space, or of the quota for its size.
    Percent(f64),
    Bytes(f64),
}

impl MinSpace {
    /// Whether the member could free at least this much.
    pub fn is_free(self, status: &PbStatusResponse) -> bool {
        let size = status.db_size as f64;
        let free = size - status.db_size_in_use as f64;
        match self {
            Self::Percent(percent) => free >= size * percent / 100.0,
            Self::Bytes(bytes) => free >= bytes,
        }
    }

    /// The database size in bytes that this stands for. Returns `None` for a share of a quota that
    /// is unknown or unlimited.
    pub fn size(self, quota: Quota) -> Option<f64> {
        match (self, quota) {
            (Self::Bytes(bytes), _) => Some(bytes),
            (Self::Percent(percent), Quota::Bytes(bytes)) => Some(bytes as f64 * percent / 100.0),
            (Self::Percent(_), Quota::Unknown | Quota::Unlimited) => None,
        }
    }
}

impl FromStr for MinSpace {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        const EXPECTED: &str = "expected a percentage such as 20%, or a size such as 500MB or 1GiB";
        let is_unit = |c: char| !c.is_ascii_digit() && c != '.';
        let (number, unit) = text.split_at(text.find(is_unit).unwrap_or(text.len()));
        let number: f64 = number.parse().map_err(|_| EXPECTED)?;
        let factor = match unit.trim_start().to_ascii_lowercase().as_str() {
            "%" if number <= 100.0 => return Ok(Self::Percent(number)),
            "" | "b" => 1.0,
            "k" | "kb" => 1e3,
            "m" | "mb" => 1e6,
            "g" | "gb" => 1e9,
            "ki" | "kib" => 1024.0,
            "mi" | "mib" => 1024.0 * 1024.0,
            "gi" | "gib" => 1024.0 * 1024.0 * 1024.0,
            _ => return Err(EXPECTED),
        };
        Ok(Self::Bytes(number * factor))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn free_space_is_compared_with_a_part_or_a_size() {
        let status = PbStatusResponse {
            db_size: 1_000_000_000,
            db_size_in_use: 800_000_000,
            ..PbStatusResponse::default()
        };
        for (text, is_reached) in [
            ("20%", true),
            ("20.5 %", false),
            ("0", true),
            ("200MB", true),
            ("0.2 gb", true),
            ("200MiB", false),
            ("190Mi", true),
            ("1GiB", false),
        ] {
            let limit: MinSpace = text.parse().unwrap();
            assert_eq!(limit.is_free(&status), is_reached, "{text}");
        }
        for wrong in ["", "%", "-1%", "101%", "1.2.3", "5TBs", "1e3", "half"] {
            assert!(wrong.parse::<MinSpace>().is_err(), "{wrong}");
        }
    }
}
