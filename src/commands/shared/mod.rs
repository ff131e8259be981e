//! Code shared by several command groups.

pub mod checked;
pub mod detail;
pub(crate) mod git_bash;
pub mod likely_mistake;
pub mod line;
pub mod lost_response;
pub mod overwrite;
pub mod screen;
pub mod wrap;
