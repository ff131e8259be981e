//! `--set`, `--set-env` and `--set-file`, which set single keys after all sources.
//!
//! No error shows any part of an argument of `--set-env` or `--set-file`. After a slip such as
//! `--set-env password=$PASSWORD` or `--set-env "$TOKEN"`, either side of `=` can be the secret.

use std::ffi::OsString;
use std::fs::File;
use std::io::Read;

use clap::Args;
use etcdtool_client::base::error::system_reason;
use etcdtool_client::base::{printable, readable_size};
use etcdtool_client::{Error, Result};
use etcdtool_keys::apply::{Scope, value_of_file};
use etcdtool_keys::records::{MAX_LINE, Record, WrongContent};

use super::ApplyArgs;
use crate::settings::context::Context;
use crate::settings::options::{bytes_of, os_string};

#[derive(Args, Clone)]
#[group(skip)]
pub(super) struct SingleKeys {
    /// Set the key NAME under --prefix, after all sources; can be repeated
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<OsString>,
    /// Like --set, but read a secret from an environment variable
    #[arg(long, value_name = "NAME=VARIABLE")]
    set_env: Vec<OsString>,
    /// Like --set, but read a secret from a file or a pipe
    #[arg(long, value_name = "NAME=PATH")]
    set_file: Vec<OsString>,
}

impl std::fmt::Debug for SingleKeys {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("SingleKeys").finish_non_exhaustive()
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Flag {
    Value,
    Variable,
    File,
}

impl Flag {
    fn name(self) -> &'static str {
        match self {
            Self::Value => "--set",
            Self::Variable => "--set-env",
            Self::File => "--set-file",
        }
    }

    /// Refers to a use of the flag by its position, as in "the second --set-env".
    fn use_at(self, index: usize) -> String {
        match ["first", "second", "third", "fourth", "fifth"].get(index) {
            Some(ordinal) => format!("the {ordinal} {}", self.name()),
            None => format!("{} number {}", self.name(), index + 1),
        }
    }

    fn form(self) -> &'static str {
        match self {
            Self::Value => "NAME=VALUE, such as image/tag=v2",
            Self::Variable => "NAME=VARIABLE, such as db/password=DB_PASSWORD",
            Self::File => "NAME=PATH, such as db/password=password.txt",
        }
    }
}

/// One use of a flag.
struct Assignment {
    /// How errors refer to this use.
    subject: String,
    flag: Flag,
    name: Vec<u8>,
    /// The value, the variable's name or the path.
    word: Vec<u8>,
}

impl SingleKeys {
    /// Each use of a flag, with its position among the uses of that flag.
    fn words(&self) -> impl Iterator<Item = (Flag, usize, &OsString)> {
        let flags = [
            (Flag::Value, &self.set),
            (Flag::Variable, &self.set_env),
            (Flag::File, &self.set_file),
        ];
        flags.into_iter().flat_map(|(flag, words)| {
            words.iter().enumerate().map(move |(index, word)| (flag, index, word))
        })
    }

    /// One of the flags, if any is given.
    pub(super) fn given_flag(&self) -> Option<&'static str> {
        self.words().next().map(|(flag, ..)| flag.name())
    }

    /// The keys whose values `--values` must not show.
    pub(super) fn secret_keys(&self, scope: &Scope) -> Result<Vec<Vec<u8>>> {
        let secrets = self.parse(scope)?.into_iter().filter(|it| it.flag != Flag::Value);
        Ok(secrets.map(|secret| [&*scope.prefix, &secret.name].concat()).collect())
    }

    fn parse(&self, scope: &Scope) -> Result<Vec<Assignment>> {
        let mut assignments: Vec<Assignment> = Vec::new();
        for (flag, index, word) in self.words() {
            let word = bytes_of(word);
            let mut parts = word.splitn(2, |byte| *byte == b'=');
            let (Some(name @ [_, ..]), Some(word)) = (parts.next(), parts.next()) else {
                return Err(Error::usage(format!("{} needs {}", flag.use_at(index), flag.form())));
            };
            let subject = match flag {
                Flag::Value => format!("--set '{}'", printable(name)),
                Flag::Variable | Flag::File => flag.use_at(index),
            };
            scope.check_name(&subject, name)?;

            let assignment = Assignment { subject, flag, name: name.to_vec(), word: word.to_vec() };
            if word.is_empty() {
                let error = assignment.error("has an empty value");
                return Err(error.hint("check whether a variable is unset"));
            }
            if flag != Flag::Value
                && let Some(earlier) = assignments.iter().find(|it| it.name == name)
            {
                let error =
                    assignment.error(&format!("sets the same key as {}", earlier.flag.name()));
                return Err(error.hint("set each secret only once"));
            }
            assignments.push(assignment);
        }
        Ok(assignments)
    }
}

/// The names and values of the single keys.
pub(super) fn read(args: &ApplyArgs, scope: &Scope, cx: &Context) -> Result<Vec<Record>> {
    let mut records = Vec::new();
    for assignment in args.single_keys.parse(scope)? {
        let value = match assignment.flag {
            Flag::Value => assignment.word,
            Flag::Variable => assignment.read_variable(cx)?,
            Flag::File => assignment.read_file(args, cx)?,
        };
        records.push(Record { key: assignment.name, value, ..Record::default() });
    }
    Ok(records)
}

impl Assignment {
    fn error(&self, problem: &str) -> Error {
        Error::usage(format!("{} {problem}", self.subject))
    }

    fn read_variable(&self, cx: &Context) -> Result<Vec<u8>> {
        let value = str::from_utf8(&self.word).ok().and_then(|name| cx.environment().named(name));
        value.map(Vec::from).ok_or_else(|| {
            self.error("names a variable that is unset, empty or not UTF-8")
                .hint("write the variable's name without a $, and export it")
        })
    }

    fn read_file(&self, args: &ApplyArgs, cx: &Context) -> Result<Vec<u8>> {
        let unreadable = || self.error("names a file that cannot be read");
        let path = os_string(&self.word).map_err(|_| unreadable())?;
        let mut content = Vec::new();
        File::open(path)
            .and_then(|file| file.take(MAX_LINE as u64 + 1).read_to_end(&mut content))
            .map_err(|error| unreadable().local_cause(system_reason(&error)))?;
        if content.len() > MAX_LINE {
            let limit = readable_size(MAX_LINE as u64);
            return Err(self.error(&format!("names a file that is larger than {limit}")));
        }
        if let Some(flaw) = WrongContent::of(&content) {
            let refusal = flaw.refusal(&format!("the file of {}", self.subject));
            refusal.unless_forced(args.force, cx.reporter())?;
        }

        let value = value_of_file(&content).into_owned();
        if value.is_empty() {
            let error = self.error("names a file that is empty");
            return Err(error.hint("check the program that wrote it"));
        }
        Ok(if args.keep_newline { content } else { value })
    }
}
