//! Finds completion candidates: context names in the config file, and other names in the cluster or
//! backup that the line selects.

use std::ffi::OsString;
use std::io;
use std::time::Duration;

use clap::{Command as Grammar, FromArgMatches};
use clap_complete::engine::CompletionCandidate;
use etcdtool_client::base::Reporter;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::runtime::block_on;
use etcdtool_client::{Error, Result};

use super::cluster::names;
use super::kube::ObjectLine;
use super::outage::Outage;
use crate::cli::parse::words::{GivenFlag, Word, classify, find, takes_value};
use crate::settings::config::ConfigFile;
use crate::settings::context::{Context, Terminals};
use crate::settings::options::{Candidates, GlobalOptions, not_negative, os_string};
use crate::settings::{Settings, table};

/// The default timeout for each step: the DNS lookup, connecting and logging in, and each request.
const TIMEOUT: Duration = Duration::from_millis(300);

/// An unfinished line: the grammar of its command, and the words after the name of the command.
pub(super) struct UnfinishedLine {
    pub(super) grammar: Grammar,
    pub(super) words: Vec<OsString>,
    /// Whether a word has a value that only the shell could compute.
    pub(super) has_unexpanded: bool,
    pub(super) environment: Environment,
    pub(super) mode: Mode,
}

impl UnfinishedLine {
    /// The candidates that begin with the text.
    pub(super) fn find(&self, wanted: Candidates, typed: &str) -> Vec<CompletionCandidate> {
        let found = self.options().and_then(|options| match wanted {
            Candidates::Contexts => self.contexts(&options),
            // That word might select another cluster, so do not ask the default one.
            _ if self.has_unexpanded => Ok(Vec::new()),
            // The command reads a file, so the cluster's keys would be misleading.
            Candidates::Keys if self.reads_file() => Ok(Vec::new()),
            _ => self.ask_cluster(&options, wanted, typed),
        });
        let mut found = found.unwrap_or_default();
        if wanted == Candidates::Objects {
            found.extend(self.object_line().built_in_kinds(typed));
        }
        found.retain(|it| it.get_value().as_encoded_bytes().starts_with(typed.as_bytes()));
        found
    }

    fn object_line(&self) -> ObjectLine {
        ObjectLine::read(&self.grammar, &self.words)
    }

    /// Whether the line reads keys from a backup.
    fn reads_file(&self) -> bool {
        self.words
            .iter()
            .map(|word| word.to_string_lossy())
            .any(|word| word == "--from" || word.starts_with("--from="))
    }

    /// Parses only the global options, because the rest of the line may be incomplete or wrong.
    fn options(&self) -> Result<GlobalOptions> {
        let mut given = vec![OsString::from(self.mode.program())];
        for word in classify(&self.words, |flag| find(&self.grammar, flag)) {
            let (flag, joined) = match word {
                Word::WithValue(GivenFlag { flag, value, .. }) => (flag, [b"=", value].concat()),
                // The line is unfinished, so the value of the last flag may be missing.
                Word::WithoutValue(flag) if !takes_value(flag) => (flag, Vec::new()),
                _ => continue,
            };
            if flag.is_global_set() {
                let long = flag.get_long().unwrap_or_default();
                given.extend(os_string(&[b"--", long.as_bytes(), &joined].concat()));
            }
        }
        let flags = self.grammar.get_arguments().filter(|it| it.is_global_set());
        let grammar = Grammar::new(self.mode.program()).args(flags.cloned());
        let matches = grammar.args_override_self(true).try_get_matches_from(given);
        let options = matches.and_then(|matches| GlobalOptions::from_arg_matches(&matches));
        options.map_err(|error| Error::usage(error.to_string()))
    }

    fn contexts(&self, options: &GlobalOptions) -> Result<Vec<CompletionCandidate>> {
        let settings = Settings::without_context(options, &self.environment, self.mode)?;
        let file = settings.contexts.file.as_deref().map(ConfigFile::read).transpose()?.flatten();
        let found = file.into_iter().flat_map(|file| file.config.contexts).map(|context| {
            let endpoints = context.text(table::ENDPOINTS);
            CompletionCandidate::new(context.name).help(endpoints.map(Into::into))
        });
        Ok(found.collect())
    }

    /// The completion timeout from the environment. An invalid value is ignored, because completion
    /// cannot print errors.
    fn timeout(&self) -> Duration {
        let given = self.environment.completion_timeout();
        let given = given.and_then(|text| not_negative(text).ok());
        given.filter(|it| !it.is_zero()).unwrap_or(TIMEOUT)
    }

    fn ask_cluster(
        &self,
        options: &GlobalOptions,
        wanted: Candidates,
        typed: &str,
    ) -> Result<Vec<CompletionCandidate>> {
        let mut options = options.clone();
        options.inherit(&self.environment, |_| true)?;
        let settings = Settings::resolve(&options, &self.environment, self.mode)?;
        settings.check_cluster()?;
        // This also skips password commands.
        let mut settings = settings.without_prompt();
        let connection = &mut settings.connection;
        let timeout = self.timeout();
        connection.dial_timeout = timeout;
        connection.command_timeout = timeout;
        connection.retries = Some(0);

        let outage = Outage::of(connection, &self.environment);
        if outage.as_ref().is_some_and(Outage::is_recent) && !self.reads_file() {
            return Ok(Vec::new());
        }

        let reporter = Reporter::new(Box::new(io::sink()), self.mode.program(), true, 0);
        let request = async {
            let discovered = settings.connection.discover(&reporter);
            let discovered = tokio::time::timeout(timeout, discovered).await;
            discovered.unwrap_or_else(|_| Err(Error::new(Kind::Unreachable, "timeout")))?;
            let context = Context::new(
                settings,
                self.environment.clone(),
                reporter.clone(),
                Terminals::default(),
                Box::new(io::empty()),
                Box::new(io::sink()),
            );
            match wanted {
                Candidates::Objects => self.object_line().objects(&context, typed).await,
                Candidates::Namespaces => self.object_line().namespaces(&context).await,
                _ => names(&context, wanted, typed).await,
            }
        };

        let found = block_on(async {
            // Allow more time in total (one second by default), because each request takes a while
            // if there are many keys.
            let whole = timeout.saturating_mul(10) / 3;
            let found = tokio::time::timeout(whole, request).await;
            // Offer nothing after a timeout, because a partial list could complete the word
            // wrongly.
            found.unwrap_or_else(|_| Ok(Vec::new()))
        });

        if let (Err(error), Some(outage)) = (&found, outage)
            && error.kind() == Kind::Unreachable
        {
            outage.record();
        }
        found
    }
}
