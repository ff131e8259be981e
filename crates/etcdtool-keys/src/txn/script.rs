//! Parses line-based transactions: conditions, then success requests, then failure requests.

use etcdtool_client::kv::Compare;

use super::words::MAX_WORDS;
use super::{SyntaxError, compare, words};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScriptInput {
    /// Standard input: every section must end with a blank line, and the third blank line ends the
    /// transaction.
    Stdin,
    /// The end of the file ends the transaction, and lines that begin with `#` are comments.
    File,
}

/// The section of the next line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScriptSection {
    Compares,
    Success,
    Failure,
    Done,
}

impl ScriptSection {
    /// etcdctl's prompt.
    pub fn prompt(self) -> Option<&'static str> {
        match self {
            Self::Compares => Some("compares:"),
            Self::Success => Some("success requests (get, put, del):"),
            Self::Failure => Some("failure requests (get, put, del):"),
            Self::Done => None,
        }
    }

    fn next(self) -> Self {
        match self {
            Self::Compares => Self::Success,
            Self::Success => Self::Failure,
            Self::Failure | Self::Done => Self::Done,
        }
    }

    fn name(self) -> &'static str {
        match self {
            Self::Compares => "compares",
            Self::Success => "success requests",
            Self::Failure => "failure requests",
            Self::Done => "transaction",
        }
    }
}

/// A request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// From 1.
    pub number: usize,
    /// The line without surrounding white space.
    pub text: String,
    /// The request's words; never empty.
    pub words: Vec<Vec<u8>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Script {
    pub compares: Vec<Compare>,
    pub success: Vec<Line>,
    pub failure: Vec<Line>,
}

/// Reads a transaction line by line.
#[derive(Clone, Debug)]
pub struct Reader {
    source: ScriptInput,
    step: ScriptSection,
    lines: usize,
    /// The number of words so far; a condition counts as one.
    words: usize,
    script: Script,
}

impl Reader {
    pub fn new(source: ScriptInput) -> Self {
        Self {
            source,
            step: ScriptSection::Compares,
            lines: 0,
            words: 0,
            script: Script::default(),
        }
    }

    pub fn step(&self) -> ScriptSection {
        self.step
    }

    /// Adds a line, and returns the section of the next one. After an error the line can be entered
    /// again.
    pub fn push(&mut self, line: &str) -> Result<ScriptSection, SyntaxError> {
        self.lines += 1;
        let content = line.trim();
        if content.is_empty() {
            self.step = self.step.next();
        } else if self.source == ScriptInput::Stdin || !content.starts_with('#') {
            self.push_content(content).map_err(|error| error.within(line, self.lines))?;
        }
        Ok(self.step)
    }

    fn push_content(&mut self, text: &str) -> Result<(), SyntaxError> {
        let requests = match self.step {
            ScriptSection::Compares => {
                self.script.compares.push(compare::parse(text)?);
                return self.count_words(1);
            }
            ScriptSection::Success => &mut self.script.success,
            ScriptSection::Failure => &mut self.script.failure,
            ScriptSection::Done => {
                return Err(mistake("expected nothing after the failure requests"));
            }
        };
        let words = words::split(text)?;
        let count = words.len();
        requests.push(Line { number: self.lines, text: text.to_owned(), words });
        self.count_words(count)
    }

    fn count_words(&mut self, count: usize) -> Result<(), SyntaxError> {
        self.words += count;
        if self.words > MAX_WORDS {
            return Err(mistake(&format!("the transaction has more than {MAX_WORDS} words")));
        }
        Ok(())
    }

    pub fn finish(self) -> Result<Script, SyntaxError> {
        if self.source == ScriptInput::File || self.step == ScriptSection::Done {
            return Ok(self.script);
        }
        let message =
            format!("the input ends before the blank line that ends the {}", self.step.name());
        Err(mistake(&message).within("", self.lines + 1))
    }
}

fn mistake(message: &str) -> SyntaxError {
    SyntaxError { line: None, column: 1, message: message.to_owned() }
}

#[cfg(test)]
mod tests;
