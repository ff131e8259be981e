//! An open session with its log-in.

use tokio::time::Instant;

use super::login::Token;
use super::session::Session;

#[derive(Clone)]
pub(super) struct OpenSession {
    pub(super) session: Session,
    pub(super) since: Instant,
    pub(super) token: Token,
}
