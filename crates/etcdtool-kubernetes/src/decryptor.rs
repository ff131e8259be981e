//! Chooses the hint for an encrypted value by its provider.

use kube_objects::Error as DecodeError;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Decryptor {
    /// A key in the API server's `EncryptionConfiguration`.
    Configuration,
    /// A KMS plugin, which only the API server can call.
    Plugin,
}

impl Decryptor {
    /// The decryptor that the value needs; `None` if the error is not about encryption.
    pub fn needed_for(error: &DecodeError) -> Option<Self> {
        match error {
            DecodeError::Encrypted { provider, .. } if provider == "kms" => Some(Self::Plugin),
            DecodeError::Encrypted { .. } | DecodeError::Decryption(_) => Some(Self::Configuration),
            DecodeError::NotAnObject
            | DecodeError::UnknownKind(_)
            | DecodeError::UnknownCompression(_)
            | DecodeError::Damaged(_) => None,
        }
    }

    pub fn hint(self) -> &'static str {
        match self {
            Self::Configuration => {
                "use --encryption-config to specify the file with the API server's keys"
            }
            Self::Plugin => {
                "only the API server can decrypt values that a KMS plugin encrypted, so read existing objects with kubectl"
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn configuration_is_needed_for_all_providers_except_kms() {
        let encrypted =
            |provider: &str| DecodeError::Encrypted { provider: provider.into(), key: "a".into() };
        for (error, expected) in [
            (encrypted("kms"), Some(Decryptor::Plugin)),
            (encrypted("aescbc"), Some(Decryptor::Configuration)),
            (DecodeError::Decryption("wrong key".into()), Some(Decryptor::Configuration)),
            (DecodeError::NotAnObject, None),
        ] {
            assert_eq!(Decryptor::needed_for(&error), expected, "{error}");
        }
        assert!(Decryptor::Configuration.hint().contains("--encryption-config"));
        assert!(Decryptor::Plugin.hint().contains("kubectl"));
    }
}
