//! An open session with its log-in.

use tokio::time::Instant;

use crate::connection::login::Token;
use crate::connection::session::Session;

#[derive(Clone)]
pub(crate) struct OpenSession {
    pub(crate) session: Session,
    pub(crate) since: Instant,
    pub(crate) token: Token,
}
