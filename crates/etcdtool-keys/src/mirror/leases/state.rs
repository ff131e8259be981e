//! What a checkpoint records about the leases of the copies.

use serde::{Deserialize, Serialize};

use super::LeaseHandling;

#[derive(Clone, Copy, Debug, Default, Deserialize, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(in crate::mirror) enum LeaseState {
    /// Even the copies of leased keys are permanent. Checkpoints of 1.x have this state.
    #[default]
    Dropped,
    /// No original has a lease.
    Unused,
    /// The copies of leased keys have counterparts, and can have expired.
    Expiring,
    /// A change between `Dropped` and `Expiring` is incomplete.
    Mixed,
}

impl LeaseState {
    /// The state of a run that resumes from a checkpoint with this state.
    pub(in crate::mirror) fn resumed(self, handling: LeaseHandling) -> Self {
        match (self, handling) {
            (Self::Dropped, LeaseHandling::Keep { .. }) | (Self::Expiring, LeaseHandling::Drop) => {
                Self::Mixed
            }
            (Self::Unused, LeaseHandling::Drop) => Self::Dropped,
            _ => self,
        }
    }

    /// The state after a comparison or a repair has checked all copies.
    pub(super) fn checked(handling: LeaseHandling, has_leases: bool) -> Self {
        match handling {
            LeaseHandling::Drop => Self::Dropped,
            LeaseHandling::Keep { .. } if has_leases => Self::Expiring,
            LeaseHandling::Keep { .. } => Self::Unused,
        }
    }

    pub(in crate::mirror) fn needs_repair(self) -> bool {
        matches!(self, Self::Expiring | Self::Mixed)
    }
}
