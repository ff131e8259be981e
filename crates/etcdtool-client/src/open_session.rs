//! An open session with its log-in.

use tokio::time::Instant;

use crate::login::Token;
use crate::session::Session;

#[derive(Clone)]
pub(super) struct OpenSession {
    pub(super) session: Session,
    pub(super) since: Instant,
    pub(super) token: Token,
}
