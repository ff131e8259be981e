//! What happened to a dial. Code decides by this fact: a stage only says where the dial failed, and
//! a message can be reworded.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DialFailure {
    /// The machine refused the connection, or the Unix socket does not exist.
    NothingListens,
    /// The network has no route to the machine.
    NoRoute,
    /// There was no response in time: the machine is down, or the member is starting or frozen.
    Silent,
    /// Like `Silent`, if the command's timeout has ended the dial during the TLS handshake.
    UnfinishedHandshake,
    /// The server closed the connection without a reason, as a load balancer does if it has picked
    /// a dead member.
    Closed,
    /// One side does not accept the other's certificate, or the server requires one.
    Certificate,
    /// Only one side uses TLS, or the two sides cannot agree on its parameters.
    TlsMismatch,
    /// The name server, the proxy or the tunnel has failed, which shows nothing about the member.
    Intermediary,
    /// Anything else, such as a forbidden address, or a server that is not the wanted member.
    Other,
}

impl DialFailure {
    /// Whether the dial fails as it does for a member that is stopped, starting or frozen.
    pub fn is_down(self) -> bool {
        match self {
            Self::NothingListens
            | Self::NoRoute
            | Self::Silent
            | Self::UnfinishedHandshake
            | Self::Closed => true,
            Self::Certificate | Self::TlsMismatch | Self::Intermediary | Self::Other => false,
        }
    }

    /// Whether one side has rejected the other, so that waiting does not help.
    pub(crate) fn is_rejection(self) -> bool {
        matches!(self, Self::Certificate | Self::TlsMismatch)
    }
}
