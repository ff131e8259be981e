//! Finds the authorities behind a server's certificate, for messages. Whether they are trusted is
//! not decided here.

use tokio_rustls::rustls::pki_types::CertificateDer;

use super::certificate::Certificate;

/// The chain of issuers above the first certificate in `chain`, up to one of `roots`.
pub(super) fn path(chain: &[CertificateDer<'_>], roots: &[CertificateDer<'_>]) -> Vec<Certificate> {
    let read = |all: &[CertificateDer<'_>]| all.iter().map(Certificate::from).collect::<Vec<_>>();
    let chain = read(chain);
    let roots = read(roots);
    let Some((mut last, intermediates)) = chain.split_first() else {
        return Vec::new();
    };
    let mut path = Vec::new();
    while !roots.contains(last) {
        match issuer_of(last, &roots).or_else(|| issuer_of(last, intermediates)) {
            Some(issuer) if !path.contains(issuer) => last = issuer,
            _ => break,
        }
        path.push(last.clone());
    }
    path
}

/// Finds the certificate's issuer by name and key ID. If several candidates match, picks the one
/// that expires last.
fn issuer_of<'a>(
    certificate: &Certificate,
    candidates: &'a [Certificate],
) -> Option<&'a Certificate> {
    let issued = certificate.contents.as_ref().ok()?;
    let fitting = candidates.iter().filter_map(|candidate| {
        let fields = candidate.contents.as_ref().ok()?;
        let ids = fields.key_id.as_ref().zip(issued.issuer_key_id.as_ref());
        let fits = fields.subject == issued.issuer && ids.is_none_or(|(own, wanted)| own == wanted);
        fits.then(|| (fields.not_after.unix(), candidate))
    });
    Some(fitting.max_by_key(|(end, _)| *end)?.1)
}

#[cfg(test)]
mod tests {
    use rcgen::{
        BasicConstraints, CertificateParams, CertifiedIssuer, DnType, IsCa, KeyPair, date_time_ymd,
    };

    use super::*;

    fn params(name: &str, last_year: i32) -> CertificateParams {
        let mut params = CertificateParams::default();
        params.distinguished_name.push(DnType::CommonName, name);
        params.not_after = date_time_ymd(last_year, 1, 1);
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        params.use_authority_key_identifier_extension = true;
        params
    }

    #[test]
    fn path_ends_at_the_last_root_with_the_right_key() {
        let new_key = || KeyPair::generate().unwrap();
        let old = CertifiedIssuer::self_signed(params("root", 2001), new_key()).unwrap();
        let renewed = params("root", 2100).self_signed(old.key()).unwrap();
        let namesake = params("root", 2200).self_signed(&new_key()).unwrap();
        let middle = CertifiedIssuer::signed_by(params("middle", 2050), new_key(), &old).unwrap();
        let server = params("server", 2040).signed_by(&new_key(), &middle).unwrap();
        let chain = [server.der(), old.der(), middle.der()].map(Clone::clone);
        let roots = [old.der(), renewed.der(), namesake.der()].map(Clone::clone);
        let with_root = |root| [middle.der(), root].map(Certificate::from);
        assert_eq!(path(&chain, &roots), with_root(renewed.der()));
        assert_eq!(path(&chain, &[]), with_root(old.der()));
        assert_eq!(path(&chain, &chain[..1]), []);
    }
}
