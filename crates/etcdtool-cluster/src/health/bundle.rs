//! Saved observations: JSON files that can be judged on another machine.

use std::path::Path;

use etcdtool_client::base::error::Stage;
use etcdtool_client::base::files::{Draft, SavedFile};
use etcdtool_client::{Error, Result};
use serde::{Deserialize, Serialize};

use super::observation::Observation;
use super::unreached;

const FORMAT: &str = "etcdtool-health";
/// Increase this for any change that older versions of etcdtool cannot read.
const FORMAT_VERSION: u32 = 1;

#[derive(Serialize)]
struct Bundle<'a> {
    format: &'a str,
    format_version: u32,
    observation: &'a Observation,
}

/// The fields that are parsed first, because the rest of the file depends on the version.
#[derive(Deserialize)]
struct Head {
    format: String,
    format_version: u32,
}

#[derive(Deserialize)]
struct Content {
    observation: Observation,
}

pub fn save(observation: &Observation, mut draft: Draft) -> Result<()> {
    let bundle = Bundle { format: FORMAT, format_version: FORMAT_VERSION, observation };
    let text = serde_json::to_string_pretty(&bundle)
        .map_err(|error| Error::failed(error.to_string()))?
        + "\n";
    draft.write(text.as_bytes())?;
    draft.finish()
}

pub fn load(file: &Path) -> Result<Observation> {
    let text = SavedFile::open(file)?.text()?;
    let shown = file.display();
    let refused = |message: &str, reason: serde_json::Error| {
        let message = format!("{shown} {message}");
        Error::usage(message).cause(Stage::Settings, None, reason.to_string())
    };
    let head: Head = serde_json::from_str(&text)
        .map_err(|error| refused("is damaged, or was not written by 'health --save'", error))?;
    if head.format != FORMAT {
        let message = format!("{shown} was not written by 'health --save'");
        return Err(Error::usage(message));
    }
    if head.format_version > FORMAT_VERSION {
        let message = format!("{shown} was written by a newer version of etcdtool");
        return Err(Error::usage(message).hint("use that version or a newer one"));
    }
    let mut content: Content =
        serde_json::from_str(&text).map_err(|error| refused("is damaged", error))?;

    // Earlier releases have saved the connections without drawing this conclusion.
    if let Ok(members) = &mut content.observation.members {
        unreached::mark_disconnected(members);
    }
    Ok(content.observation)
}
