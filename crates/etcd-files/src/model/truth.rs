//! Truth values and numbers that are only partly known.

use std::ops::Not;

/// Whether a statement holds. The variants are ordered from false to true.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Truth {
    /// It is false.
    No,
    /// It is unknown, and assumed to be false.
    Unlikely,
    /// It is unknown, and assumed to be true.
    Likely,
    /// It is true.
    Yes,
}

impl Truth {
    /// Whether the statement is true, or assumed to be.
    pub fn is_likely(self) -> bool {
        self >= Self::Likely
    }

    /// Whether both statements hold, which is as likely as the weaker one.
    pub(super) fn and(self, other: Self) -> Self {
        self.min(other)
    }

    /// Whether either statement holds, which is as likely as the stronger one.
    pub(super) fn or(self, other: Self) -> Self {
        self.max(other)
    }

    /// Whether all statements hold; `Yes` if there are none.
    pub(super) fn all(statements: impl Iterator<Item = Self>) -> Self {
        statements.fold(Self::Yes, Self::and)
    }

    /// Whether any statement holds; `No` if there are none.
    pub(super) fn any(statements: impl Iterator<Item = Self>) -> Self {
        statements.fold(Self::No, Self::or)
    }

    /// Combines the results of two possible cases. If they differ, the result is uncertain and
    /// leans towards `self`.
    pub(super) fn or_perhaps(self, other: Self) -> Self {
        if self == other { self } else { self.clamp(Self::Unlikely, Self::Likely) }
    }

    /// The result of `if self { then } else { otherwise }`.
    pub(super) fn select(self, then: Self, otherwise: Self) -> Self {
        match self {
            Self::Yes => then,
            Self::Likely => then.or_perhaps(otherwise),
            Self::Unlikely => otherwise.or_perhaps(then),
            Self::No => otherwise,
        }
    }

    /// The possible cases, the more likely one first.
    pub(super) fn cases(self) -> &'static [bool] {
        match self {
            Self::Yes => &[true],
            Self::Likely => &[true, false],
            Self::Unlikely => &[false, true],
            Self::No => &[false],
        }
    }
}

impl From<bool> for Truth {
    fn from(holds: bool) -> Self {
        if holds { Self::Yes } else { Self::No }
    }
}

impl Not for Truth {
    type Output = Self;

    fn not(self) -> Self {
        match self {
            Self::Yes => Self::No,
            Self::Likely => Self::Unlikely,
            Self::Unlikely => Self::Likely,
            Self::No => Self::Yes,
        }
    }
}

/// The bounds of a number, both inclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Span {
    pub(super) min: i64,
    pub(super) max: i64,
}

impl Span {
    pub(super) const POSITIVE: Self = Self::new(1, i64::MAX);

    pub(super) const fn new(min: i64, max: i64) -> Self {
        Self { min, max }
    }

    pub(super) fn exactly(number: i64) -> Self {
        Self::new(number, number)
    }

    /// The number, if it is known.
    pub(super) fn exact(self) -> Option<i64> {
        (self.min == self.max).then_some(self.min)
    }

    pub(super) fn contains(self, number: i64) -> bool {
        (self.min..=self.max).contains(&number)
    }

    /// Adds 1 if the statement holds. If that is uncertain, only the upper bound grows.
    pub(super) fn count(self, holds: Truth) -> Self {
        Self::new(
            self.min.saturating_add((holds == Truth::Yes).into()),
            self.max.saturating_add((holds != Truth::No).into()),
        )
    }

    pub(super) fn union(self, other: Self) -> Self {
        Self::new(self.min.min(other.min), self.max.max(other.max))
    }

    /// The part of the span from `min` to `max`; `None` if it is empty.
    pub(super) fn within(self, min: i64, max: i64) -> Option<Self> {
        Some(Self::new(self.min.max(min), self.max.min(max))).filter(|it| it.min <= it.max)
    }

    /// Narrows the span to the numbers that pass a comparison with `operand`. `accepts` is for
    /// less, equal and greater.
    pub(super) fn accepted(self, accepts: [bool; 3], operand: i64) -> Option<Self> {
        let [less, equal, greater] = accepts;
        let below = match operand.checked_sub(1) {
            Some(max) if less => self.within(i64::MIN, max),
            _ => None,
        };
        let at = if equal { self.within(operand, operand) } else { None };
        let above = match operand.checked_add(1) {
            Some(min) if greater => self.within(min, i64::MAX),
            _ => None,
        };
        // A span cannot have a hole, so the result of `!=` can still include the operand.
        [below, at, above].into_iter().flatten().reduce(Self::union)
    }
}
