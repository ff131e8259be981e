//! Answers of the commands for members.

mod added;
mod downgrade;
mod members;
mod moved;
mod plan;

pub use added::MemberAddOutput;
pub use downgrade::{DowngradeAction, DowngradeOutput};
pub use members::{MemberChange, MemberChangeOutput, MemberListOutput};
pub use moved::{Leader, MoveLeaderOutput};
pub use plan::PlanDocument;
