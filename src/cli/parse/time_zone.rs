//! Requires a zone for a time of day in a command that writes. Such a time is read in UTC, while
//! people usually copy it from the machine's clock, so the command would restore another hour.

use clap::ArgMatches;
use etcdtool_client::base::typed_time::TypedTime;
use etcdtool_client::{Error, Result};

use crate::cli::groups::has;
use crate::cli::row::Fact;

/// Fails if `--at` has no zone, and the machine's zone would give another time than UTC.
pub(in crate::cli) fn check(mut matches: &ArgMatches) -> Result<()> {
    let mut names = Vec::new();
    while let Some((name, below)) = matches.subcommand() {
        names.push(name);
        matches = below;
    }

    if let Ok(Some(at)) = matches.try_get_one::<TypedTime>("at")
        && at.is_ambiguous
        && let Some(reading) = &at.warning
        && !has(&names.join(" "), Fact::Reads)
    {
        let hint = "add a time zone, for example '14:02 local', '14:02 UTC' or 14:02+01:00";
        return Err(Error::usage(format!("--at needs a time zone: {reading}")).hint(hint));
    }
    Ok(())
}
