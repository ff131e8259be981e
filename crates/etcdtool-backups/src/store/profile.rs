//! A profile of `~/.aws`, as values for the `AWS_*` variables.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use etcdtool_client::base::files::SavedFile;
use etcdtool_client::{Error, Result};

use super::StoreSettings;

/// The settings of a section. A nested one has a name such as `s3.endpoint_url`.
type Section = BTreeMap<String, String>;

const KEY_ID: &str = "aws_access_key_id";

/// Settings with which the AWS CLI gets keys from another source, even if the credentials file has
/// keys.
const BEFORE_KEYS: [(&str, &str); 3] =
    [("role_arn", "a role"), ("sso_session", "SSO"), ("sso_start_url", "SSO")];
/// Settings for key sources that the AWS CLI tries after the credentials file but before the config
/// file.
const AFTER_KEYS: [(&str, &str); 2] =
    [("login_session", "a login"), ("credential_process", "a process")];

struct Profile {
    /// The settings of both files.
    merged: Section,
    /// The one section that the keys come from.
    keys: Section,
    has_keys_in_credentials: bool,
}

impl Profile {
    /// The settings other than keys, each with its variable, its name and its value.
    fn other_settings(&self) -> [(&'static str, &'static str, &str); 5] {
        let get = |key: &str| value(&self.merged, key);
        let is_path_style = match get("s3.addressing_style") {
            "path" => "true",
            "virtual" => "false",
            _ => "",
        };
        [
            ("AWS_DEFAULT_REGION", "region", get("region")),
            ("AWS_ENDPOINT_URL", "endpoint_url", get("s3.endpoint_url")),
            ("AWS_ENDPOINT_URL", "endpoint_url", get("endpoint_url")),
            ("AWS_CA_BUNDLE", "ca_bundle", get("ca_bundle")),
            ("AWS_S3_FORCE_PATH_STYLE", "addressing_style", is_path_style),
        ]
    }
}

fn value<'a>(section: &'a Section, key: &str) -> &'a str {
    section.get(key).map_or("", String::as_str)
}

/// The profile that the variables name.
fn chosen(settings: &StoreSettings) -> Result<Option<String>> {
    match ["AWS_PROFILE", "AWS_DEFAULT_PROFILE"].map(|it| settings.get(it)) {
        // Reject a conflict, because Amazon's own tools disagree on which variable takes
        // precedence.
        [Some(one), Some(other)] if one != other => {
            let error = Error::usage("AWS_PROFILE and AWS_DEFAULT_PROFILE name different profiles");
            Err(error.hint("unset one of them"))
        }
        [one, other] => Ok(one.or(other).map(str::to_owned)),
    }
}

/// Sets the variables that the profile has values for. Nothing is set if there is no default
/// profile.
pub(super) fn apply(settings: &mut StoreSettings) -> Result<()> {
    let chosen = chosen(settings)?;
    let name = chosen.as_deref().unwrap_or("default");
    let Some(profile) = read(settings, name)? else {
        return chosen.map_or(Ok(()), |name| {
            let error = Error::usage(format!("the AWS profile {name} does not exist"));
            Err(error.hint(
                "check AWS_PROFILE or AWS_DEFAULT_PROFILE, ~/.aws/credentials and ~/.aws/config",
            ))
        });
    };

    let refused = |reason: &str| {
        Error::usage(format!("the AWS profile {name} {reason}")).hint(
            "only profiles with access keys are supported; for other profiles, `aws configure export-credentials --format env` prints the variables to set",
        )
    };
    let get = |key: &str| value(&profile.merged, key);
    let later = if profile.has_keys_in_credentials { &[] } else { &AFTER_KEYS[..] };
    let mut unsupported = BEFORE_KEYS.iter().chain(later);
    if let Some((key, source)) = unsupported.find(|it| !get(it.0).is_empty()) {
        let reason = format!("needs {source} ({key}), which is not supported");
        return Err(refused(&reason));
    }

    let source = |key: &str| format!("{key} of the AWS profile {name}");
    // A session token is valid only with its own access key, so overwrite AWS_SESSION_TOKEN even if
    // the profile has no token.
    for key in [KEY_ID, "aws_secret_access_key", "aws_session_token"] {
        let value = value(&profile.keys, key);
        if value.is_empty() && key != "aws_session_token" {
            return Err(refused(&format!("has no {key}")));
        }
        settings.set(&key.to_uppercase(), value, &source(key));
    }

    // Set only unset variables, so that the environment wins. Each of these has the lowest
    // precedence for its setting.
    for (variable, key, value) in profile.other_settings() {
        if settings.get(variable).is_none() {
            settings.set(variable, value, &source(key));
        }
    }
    Ok(())
}

/// A warning if the ignored profile has settings other than keys that [`apply`] would have used.
pub(super) fn ignored(settings: &StoreSettings) -> Option<String> {
    let name = chosen(settings).ok()??;
    let profile = read(settings, &name).ok()??;
    let is_set = |variable: &str| {
        let preferred = match variable {
            "AWS_DEFAULT_REGION" => "AWS_REGION",
            "AWS_ENDPOINT_URL" => "AWS_ENDPOINT_URL_S3",
            other => other,
        };
        settings.get(variable).or(settings.get(preferred)).is_some()
    };
    let mut variables: Vec<_> = profile
        .other_settings()
        .into_iter()
        .filter(|&(variable, _, value)| !value.is_empty() && !is_set(variable))
        .map(|(variable, ..)| variable)
        .collect();
    variables.dedup();
    (!variables.is_empty()).then(|| {
        let variables = variables.join(" and ");
        format!("the AWS profile {name} is ignored, because credentials are set in the environment: also set {variables}")
    })
}

fn read(settings: &StoreSettings, name: &str) -> Result<Option<Profile>> {
    let file = |variable: &str, default: &str| match path(settings, variable, default) {
        Some(path) if path.exists() => parse_aws_profiles(&SavedFile::open(&path)?.text()?, &path),
        // Fail, because without this file's endpoint the backup would go to Amazon. Do not print
        // the value, since it may be the file's content.
        _ if settings.get(variable).is_some() => {
            let error = Error::usage(format!("the file in {variable} does not exist"));
            Err(error.hint("correct the path, or set it to /dev/null to skip the file"))
        }
        _ => Ok(BTreeMap::new()),
    };
    let config = file("AWS_CONFIG_FILE", "~/.aws/config")?;
    let credentials = file("AWS_SHARED_CREDENTIALS_FILE", "~/.aws/credentials")?;

    // A later part takes precedence.
    let parts = [
        if name == "default" { config.get(name) } else { None },
        config.get(&format!("profile {name}")),
        credentials.get(name),
    ];
    let parts: Vec<_> = parts.into_iter().flatten().collect();
    if parts.is_empty() {
        return Ok(None);
    }

    let has_keys = |section: &&Section| !value(section, KEY_ID).is_empty();
    let keys = parts.iter().copied().rfind(has_keys).cloned();
    let mut merged: Section = parts.into_iter().flat_map(Section::clone).collect();
    if let Some(services) = merged.get("services").filter(|it| !it.is_empty()) {
        // A missing section is an error, because without its endpoint the backup would go to
        // Amazon.
        let section = format!("services {services}");
        let missing = || Error::usage(format!("the AWS profile {name} needs [{section}]"));
        let services = config.get(&section).ok_or_else(missing)?.clone();
        merged.extend(services.into_iter().filter(|it| it.0.starts_with("s3.")));
    }

    Ok(Some(Profile {
        merged,
        keys: keys.unwrap_or_default(),
        has_keys_in_credentials: credentials.get(name).filter(has_keys).is_some(),
    }))
}

fn path(settings: &StoreSettings, variable: &str, default: &str) -> Option<PathBuf> {
    let path = settings.get(variable).unwrap_or(default);
    match path.strip_prefix("~/") {
        Some(rest) => Some(settings.home.as_ref()?.join(rest)),
        None => Some(path.into()),
    }
}

/// Parses an AWS config file into sections. Errors do not quote the line, because it may contain a
/// secret.
pub fn parse_aws_profiles(text: &str, path: &Path) -> Result<BTreeMap<String, Section>> {
    let invalid = |line: u64, reason: &str| {
        Error::usage(format!("line {line} of {} {reason}", path.display()))
    };

    let mut sections = BTreeMap::<String, Section>::new();
    let mut section = String::new();
    // The last setting without a value, and its indentation.
    let mut parent: Option<(String, usize)> = None;
    for (number, line) in (1..).zip(text.lines()) {
        let indentation = line.len() - line.trim_start().len();
        let setting = without_comment(line).trim();
        if let Some(rest) = line.trim_start().strip_prefix('[') {
            // Any text may follow a title.
            let (title, _) =
                rest.split_once(']').ok_or_else(|| invalid(number, "is missing the closing ]"))?;
            let title = title.replace(['"', '\''], "");
            section = title.split_whitespace().collect::<Vec<_>>().join(" ");
            sections.entry(section.clone()).or_default();
            parent = None;
        } else if let Some((key, value)) = setting.split_once(['=', ':']) {
            let mut key = key.trim().to_lowercase();
            let value = value.trim();
            match &parent {
                Some((parent, outer)) if indentation > *outer => key = format!("{parent}.{key}"),
                _ => parent = value.is_empty().then(|| (key.clone(), indentation)),
            }
            let section = sections.entry(section.clone()).or_default();
            section.insert(key, value.to_owned());
        } else if !setting.is_empty() && indentation == 0 {
            return Err(invalid(number, "is neither [SECTION] nor NAME = VALUE"));
        }
    }

    // All sections of a file inherit from this one. Nested settings are inherited as a whole.
    let defaults = sections.remove("DEFAULT").unwrap_or_default();
    for section in sections.values_mut() {
        let mut inherited = defaults.clone();
        inherited.retain(|key, _| !section.contains_key(key.split('.').next().unwrap_or(key)));
        section.extend(inherited);
    }
    Ok(sections)
}

/// Strips a comment, which starts at the beginning of the line or after whitespace.
fn without_comment(line: &str) -> &str {
    let mut starts = line.match_indices(['#', ';']);
    let before = starts.find_map(|(index, _)| {
        let before = line.get(..index)?;
        (before.is_empty() || before.ends_with([' ', '\t'])).then_some(before)
    });
    before.unwrap_or(line)
}
