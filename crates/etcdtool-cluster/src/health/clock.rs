//! Checks the difference between the members' clocks.
//!
//! A member's time comes from the `Date` header of its metrics response, which has whole seconds.
//! So each clock is known to about a second, and a difference of more than three seconds is always
//! found.

use super::check::Check;
use super::findings::{Finding, Level};
use super::observation::{Member, Observation};

/// The largest tolerated difference, in seconds. etcd logs a warning at the same threshold.
pub(crate) const MAX_CLOCK_DIFFERENCE: f64 = 1.0;

pub(super) fn check(seen: &Observation) -> Vec<Finding> {
    let members = seen.members.as_deref().unwrap_or_default();
    let clocks = members.iter().filter_map(|member| {
        let difference = member.metrics.as_ref().ok()?.clock_difference?;
        Some((member, difference))
    });
    compare(&clocks.collect::<Vec<_>>()).into_iter().collect()
}

/// Compares clocks, each with its lowest and highest possible difference from the clock of this
/// machine.
fn compare(clocks: &[(&Member, [f64; 2])]) -> Option<Finding> {
    if clocks.len() < 2 {
        return None;
    }
    let lower_bounds = || clocks.iter().map(|&(member, [lower, _])| (member, lower));
    let upper_bounds = || clocks.iter().map(|&(member, [_, upper])| (member, upper));
    let by_bound = |one: &(&Member, f64), other: &(&Member, f64)| one.1.total_cmp(&other.1);
    let (ahead, least) = lower_bounds().max_by(by_bound)?;
    let (behind, most) = upper_bounds().min_by(by_bound)?;
    if least - most > MAX_CLOCK_DIFFERENCE {
        let ahead = ahead.shown_name();
        let behind = behind.shown_name();
        let message =
            format!("{ahead}'s clock is at least {:.0} s ahead of {behind}'s", least - most);
        return Some(Finding::new(Level::Warn, Check::Clock, message));
    }
    let (_, highest) = upper_bounds().max_by(by_bound)?;
    let (_, lowest) = lower_bounds().min_by(by_bound)?;
    let limit = highest - lowest;
    let message = format!("the members' clocks differ by less than {limit:.1} s");
    Some(Finding::new(Level::Ok, Check::Clock, message))
}
