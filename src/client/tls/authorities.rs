//! Finds the authorities behind a server's certificate, for their dates.

use tokio_rustls::rustls::pki_types::CertificateDer;

use super::{Certificate, Tls, files};

impl Tls {
    /// The intermediates of `chain`, which starts with the server's certificate, and then its root in `--cacert`.
    /// Of several certificates that fit, the one that expires last is returned.
    pub fn authorities_of(&self, chain: &[CertificateDer<'_>]) -> Vec<Certificate> {
        let roots = self.settings.cacert.as_deref().map(files::certificates);
        let roots = roots.and_then(Result::ok).unwrap_or_default();
        let Some((mut last, intermediates)) = chain.split_first() else {
            return Vec::new();
        };
        let mut path = Vec::new();
        while !roots.contains(last) {
            let issuer = issuer_of(last, &roots).or_else(|| issuer_of(last, intermediates));
            match issuer {
                Some(issuer) if !path.contains(&issuer) => last = issuer,
                _ => break,
            }
            path.push(last);
        }
        path.into_iter().map(Certificate::from).collect()
    }
}

fn issuer_of<'a>(
    certificate: &CertificateDer<'_>,
    candidates: &'a [CertificateDer<'a>],
) -> Option<&'a CertificateDer<'a>> {
    let issuer = Certificate::from(certificate).contents.ok()?.issuer;
    let fitting = candidates.iter().filter_map(|candidate| {
        let fields = Certificate::from(candidate).contents.ok()?;
        (fields.subject == issuer).then(|| (fields.not_after.unix(), candidate))
    });
    Some(fitting.max_by_key(|(end, _)| *end)?.1)
}
