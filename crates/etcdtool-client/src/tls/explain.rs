//! Explains TLS errors and suggests what to do.

use std::net::IpAddr;
use std::sync::Arc;
use std::{fmt, io};

use tokio_rustls::rustls::pki_types::UnixTime;
use tokio_rustls::rustls::{AlertDescription, CertificateError, Error, OtherError};

use super::certificate::{Certificate, CertificateFields, Timestamp};
use super::{names, words_of};
use crate::base::error::{DialFailure, Stage};
use crate::base::{some_of, time};
use crate::dial::error::{DialError, NOT_ETCD};

const NO_CERTIFICATE: &str = "set the client certificate with --cert and --key";
const NOT_TRUSTED: &str = "use a certificate from the authority in the server's --trusted-ca-file";
const AUTHORITY: &str = "set --cacert to the certificate of the authority that signed it";

const REISSUE: &str =
    "the server needs a new certificate; --insecure-skip-tls-verify connects without checking it";

/// The smallest RSA key that works with every signature algorithm.
const RSA_BITS: usize = 2048;

/// Maximum number of names of a certificate in a message.
const MAX_NAMES: usize = 8;

/// The alerts with which a server refuses the client certificate.
const REFUSED_CERTIFICATE: [AlertDescription; 7] = [
    AlertDescription::UnknownCA,
    AlertDescription::CertificateExpired,
    AlertDescription::CertificateRevoked,
    AlertDescription::BadCertificate,
    AlertDescription::UnsupportedCertificate,
    AlertDescription::CertificateUnknown,
    AlertDescription::AccessDenied,
];

/// Turns a TLS error into a message and a hint; `None` for other errors. `own` is the client
/// certificate.
pub(crate) fn explain(error: &io::Error, own: Option<&Certificate>) -> Option<DialError> {
    let error: &Error = error.get_ref()?.downcast_ref()?;
    let (message, hint) = match error {
        Error::InvalidCertificate(error) => server_certificate(error),
        Error::AlertReceived(alert) => client_certificate(*alert, own),
        Error::InvalidMessage(_) => ("the response is not TLS".to_owned(), Some(NOT_ETCD)),
        Error::PeerIncompatible(_) => incompatible(&error.to_string()),
        other => (words_of(other), None),
    };
    let reason = DialError::new(Stage::Tls, failure_of(error, own), message);
    Some(match hint {
        Some(hint) => reason.hint(hint),
        None => reason,
    })
}

/// Whether the error is about a certificate, or about TLS itself.
fn failure_of(error: &Error, own: Option<&Certificate>) -> DialFailure {
    use AlertDescription as A;
    match error {
        Error::InvalidCertificate(_) | Error::NoCertificatesPresented => DialFailure::Certificate,
        Error::AlertReceived(A::CertificateRequired) => DialFailure::Certificate,
        // TLS 1.2 has no alert of its own for a missing certificate.
        Error::AlertReceived(A::HandshakeFailure) if own.is_none() => DialFailure::Certificate,
        Error::AlertReceived(alert) if REFUSED_CERTIFICATE.contains(alert) => {
            DialFailure::Certificate
        }
        _ => DialFailure::TlsMismatch,
    }
}

/// Whether the server does not seem to use TLS.
pub(crate) fn is_no_tls(error: &io::Error) -> bool {
    let inside = error.get_ref().and_then(|error| error.downcast_ref());
    matches!(inside, None | Some(Error::InvalidMessage(_)))
}

type Explained = (String, Option<&'static str>);

/// A reason that the errors of rustls cannot express.
#[derive(Debug)]
struct Rejection(Explained);

impl fmt::Display for Rejection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.0)
    }
}

impl std::error::Error for Rejection {}

fn refusal(message: String, hint: &'static str) -> Error {
    CertificateError::Other(OtherError(Arc::new(Rejection((message, Some(hint)))))).into()
}

/// Adds the name of the authority that caused a chain error, if any, because rustls does not report
/// which certificate failed.
pub(super) fn with_authority(
    error: Error,
    server: &Certificate,
    authorities: &[Certificate],
) -> Error {
    let Error::InvalidCertificate(reason) = &error else {
        return error;
    };
    let is = |time: &Timestamp, other: &UnixTime| time.unix().unsigned_abs() == other.as_secs();
    let mut authorities = authorities.iter().flat_map(|it| &it.contents);
    let found = authorities.find_map(|it| {
        let fault = match reason {
            CertificateError::ExpiredContext { not_after, .. } if is(&it.not_after, not_after) => {
                format!("expired on {}", it.not_after.day())
            }
            CertificateError::BadSignature => {
                let bits = it.rsa_bits.filter(|bits| *bits < RSA_BITS)?;
                format!("did not sign it in a way that is supported for a {bits}-bit RSA key (PKCS#1 v1.5 with SHA-256 or SHA-512, and at least 1024 bits)")
            }
            CertificateError::Other(other)
                if matches!(other.0.downcast_ref(), Some(webpki::Error::NameConstraintViolation)) =>
            {
                return uncheckable_constraint(server, it);
            }
            _ => return None,
        };
        Some(of_authority(&it.subject, &fault))
    });
    found.unwrap_or(error)
}

/// The error if the authority constrains a type of name that the server has, and that cannot be
/// checked. The name may well be allowed.
fn uncheckable_constraint(server: &Certificate, authority: &CertificateFields) -> Option<Error> {
    let names = &server.contents.as_ref().ok()?.uncheckable_names;
    let name = names.iter().find(|it| authority.uncheckable_constraints.contains(it))?;

    let message = format!(
        "the server's certificate has {name}, which etcdtool cannot check against the name constraints of the authority '{}'",
        authority.subject
    );
    Some(refusal(
        message,
        "use a server certificate with only host names and IP addresses; --insecure-skip-tls-verify connects without checking it",
    ))
}

pub(super) fn of_authority(name: &str, fault: &str) -> Error {
    let message = format!("the server's certificate is from the authority '{name}', which {fault}");
    refusal(
        message,
        "renew that authority's certificate in --cacert or in the server's chain; --insecure-skip-tls-verify connects without checking it",
    )
}

/// Explains a rejected handshake signature, which rustls reports as if it were a certificate's
/// signature.
pub(super) fn of_handshake(error: Error, certificate: &Certificate) -> Error {
    let bits = certificate.contents.as_ref().ok().and_then(|it| it.rsa_bits);
    let message = match (&error, bits.filter(|bits| *bits < RSA_BITS)) {
        (Error::InvalidCertificate(_), Some(bits)) => {
            format!("the server's RSA key has {bits} bits, but the minimum is {RSA_BITS}")
        }
        (Error::InvalidCertificate(CertificateError::BadSignature), None) => {
            "the server did not sign the handshake with its certificate's key".to_owned()
        }
        _ => return error,
    };
    refusal(message, REISSUE)
}

fn server_certificate(error: &CertificateError) -> Explained {
    use CertificateError::{
        BadSignature, ExpiredContext, InvalidPurposeContext, NotValidForNameContext,
        NotValidYetContext, UnknownIssuer,
    };
    if let CertificateError::Other(other) = error
        && let Some(Rejection(explained)) = other.0.downcast_ref()
    {
        return explained.clone();
    }

    let whose = "the server's certificate";
    match error {
        UnknownIssuer => (format!("{whose} is signed by an unknown authority"), Some(AUTHORITY)),
        BadSignature => (
            format!("{whose} is not signed by the trusted authority of that name"),
            Some(AUTHORITY),
        ),
        ExpiredContext { not_after, .. } => (
            format!("{whose} expired on {}", date(*not_after)),
            Some("renew it on the server; --insecure-skip-tls-verify connects without checking it"),
        ),
        NotValidYetContext { not_before, .. } => (
            format!("{whose} is not valid before {}", date(*not_before)),
            Some("check the clock of this machine"),
        ),
        NotValidForNameContext { expected, presented } => (
            format!("{whose} is not for {}, but for {}", names::shown(expected), names(presented)),
            Some("set --tls-server-name to one of its names"),
        ),
        InvalidPurposeContext { .. } => (
            format!("{whose} is not valid for servers"),
            Some("the server needs a certificate for server authentication"),
        ),
        other => (format!("{whose} is not accepted: {}", fault(other)), Some(REISSUE)),
    }
}

/// The rarer faults of a certificate or its chain, for which rustls has no text.
fn fault(error: &CertificateError) -> String {
    use CertificateError as C;
    use webpki::Error as W;
    let inner = match error {
        C::Other(other) => other.0.downcast_ref(),
        _ => None,
    };
    let text = match (error, inner) {
        (C::NotValidForName, _) => "it is for another name",
        (C::BadEncoding | C::Expired, _) => "it is malformed",
        (C::UnsupportedSignatureAlgorithmContext { .. }, _) => {
            "its chain has a signature with SHA-1 or another unsupported algorithm"
        }
        (C::UnsupportedSignatureAlgorithmForPublicKeyContext { .. }, _) => {
            "its signature is not from the trusted authority of that name, or the type of that key is not supported"
        }
        (_, Some(W::UnsupportedCertVersion)) => {
            "it is a version 1 certificate, so it has no subject alternative name"
        }
        (_, Some(W::UnsupportedCriticalExtension)) => {
            "its chain has an unsupported critical extension"
        }
        (_, Some(W::EndEntityUsedAsCa)) => "it is signed by a certificate without CA:TRUE",
        (_, Some(W::PathLenConstraintViolated)) => "its chain is longer than an authority allows",
        (_, Some(W::NameConstraintViolation)) => {
            "it contains a name that its authority is not allowed to sign"
        }
        (_, Some(W::MalformedDnsIdentifier)) => {
            "its authority has name constraints, which are not supported for a name such as *.etcd or 123"
        }
        (_, Some(other)) => return other.to_string(),
        (other, None) => return other.to_string(),
    };
    text.to_owned()
}

/// Explains an alert from the server, which is usually about the client certificate.
fn client_certificate(alert: AlertDescription, own: Option<&Certificate>) -> Explained {
    use AlertDescription as A;
    let own = match (alert, own) {
        // TLS 1.2 has no alert of its own for a missing certificate.
        (A::CertificateRequired, _) | (A::BadCertificate, None) => {
            let message = "the server requires a client certificate".to_owned();
            return (message, Some(NO_CERTIFICATE));
        }
        (A::HandshakeFailure, None) => {
            let message =
                "the server ended the handshake: it probably requires a client certificate";
            return (message.to_owned(), Some(NO_CERTIFICATE));
        }
        (A::ProtocolVersion | A::HandshakeFailure | A::InsufficientSecurity, _) => {
            return incompatible(&format!("{alert:?}"));
        }
        _ if REFUSED_CERTIFICATE.contains(&alert) => own.and_then(|own| own.contents.as_ref().ok()),
        (other, _) => return (format!("the server refused the TLS connection ({other:?})"), None),
    };

    // Many servers send the same alert for every reason, so the certificate itself is read.
    if let Some(fault) = own.and_then(fault_of_own) {
        return fault;
    }

    let signed =
        own.map(|own| format!(", which is signed by '{}'", own.issuer)).unwrap_or_default();
    match alert {
        A::CertificateRevoked => (
            "the server reports that the client certificate is revoked".to_owned(),
            Some("use another certificate"),
        ),
        A::CertificateExpired => (
            "the server reports that the client certificate has expired or is not valid yet"
                .to_owned(),
            Some("compare the clocks of this machine and the server"),
        ),
        A::UnknownCA => {
            (format!("the server does not trust the client certificate{signed}"), Some(NOT_TRUSTED))
        }
        _ => (
            format!("the server does not accept the client certificate{signed}"),
            Some(NOT_TRUSTED),
        ),
    }
}

/// A defect for which every server would refuse this client certificate, if it has one.
fn fault_of_own(own: &CertificateFields) -> Option<Explained> {
    let now = time::now();
    Some(if own.not_after.unix() < now {
        (
            format!("the client certificate expired on {}", own.not_after.day()),
            Some("renew the certificate in --cert"),
        )
    } else if own.not_before.unix() > now {
        (
            format!("the client certificate is not valid before {}", own.not_before.day()),
            Some("check the clock of this machine"),
        )
    } else if !own.is_for_clients {
        (
            "the client certificate is only valid for servers".to_owned(),
            Some(
                "--cert needs a certificate with the extended key usage for client authentication",
            ),
        )
    } else {
        return None;
    })
}

fn incompatible(reason: &str) -> Explained {
    let message = format!("server and client have no TLS version or cipher in common: {reason}");
    (message, Some("TLS 1.2 with an ECDHE cipher is the minimum"))
}

/// Formats a certificate's names for a message. rustls lists them as `DnsName("a.b")` and
/// `IpAddress(127.0.0.1)`.
fn names(presented: &[String]) -> String {
    let bare = presented.iter().map(|name| {
        let inside = name.split_once('(').map_or(name.as_str(), |(_, name)| name);
        let inside = inside.trim_end_matches(')').trim_matches('"');
        match inside.parse::<IpAddr>() {
            Ok(address) => address.to_string(),
            Err(_) => inside.to_owned(),
        }
    });
    let mut names: Vec<String> = bare.filter(|name| !name.is_empty()).collect();
    names.sort_unstable();
    names.dedup();
    match names.len() {
        0 => "no name at all".to_owned(),
        all => some_of(names.iter().take(MAX_NAMES), all),
    }
}

fn date(time: UnixTime) -> String {
    time::date(i64::try_from(time.as_secs()).unwrap_or(i64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_listed_without_their_types() {
        let shown = |presented: &[&str]| {
            let presented: Vec<_> = presented.iter().map(ToString::to_string).collect();
            names(&presented)
        };
        assert_eq!(shown(&[]), "no name at all");
        assert_eq!(shown(&["DnsName(\"\")"]), "no name at all");
        assert_eq!(
            shown(&["IpAddress(0::1)", "DnsName(\"*.a.b\")", "IpAddress(0::1)"]),
            "*.a.b, ::1"
        );
        let many: Vec<_> = (0..10).map(|n| format!("DnsName(\"h{n}\")")).collect();
        assert_eq!(names(&many), "h0, h1, h2, h3, h4, h5, h6, h7 and 2 more");
    }
}
