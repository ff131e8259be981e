//! CSV whose first row names the columns. The delimiter is detected.

use std::io::{self, BufRead};
use std::str::FromStr;

use etcdtool_client::base::files::{Peeked, peek};
use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::printable;

use super::error::HAS_NUL;
use super::input::check_encoding;
use super::jsonl::lease_id;
use super::lines::MAX_LINE;
use super::{FileWarning, Reader, Record, RecordError};

/// How many bytes to inspect when detecting the delimiter.
const SAMPLE: usize = 1 << 12;

const DELIMITERS: [u8; 3] = *b",;\t";

/// How many rows are searched for a header that is not the first row.
const ROWS_TO_SEARCH: usize = 10;

/// A column changes what a row means if a word of its name begins like this, so only `--columns`
/// may ignore it.
const MEANINGFUL: [&str; 3] = ["ttl", "lease", "encoding"];

/// The names of the columns in the first row; by default `key`, `value` and `lease`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ColumnNames([String; 3]);

impl Default for ColumnNames {
    fn default() -> Self {
        Self(["key", "value", "lease"].map(str::to_owned))
    }
}

impl FromStr for ColumnNames {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let mut names = Self::default();
        let Self([key, value, lease]) = &mut names;
        for part in text.split(',') {
            let (column, name) = part.split_once('=').unwrap_or_default();
            let column = match column.trim() {
                "key" => &mut *key,
                "value" => &mut *value,
                "lease" => &mut *lease,
                _ => return Err("expected key=NAME,value=NAME"),
            };
            if name.trim().is_empty() {
                return Err("a column needs a name: key=NAME,value=NAME");
            }
            name.trim().clone_into(column);
        }
        Ok(names)
    }
}

pub(super) struct Csv<R> {
    rows: Rows<Peeked<R>>,
    columns: Columns,
    is_binary: bool,
}

struct Columns {
    key: usize,
    value: usize,
    lease: Option<usize>,
    /// Whether each column has a name. Cells in unnamed columns must be empty, because they can be
    /// the rest of a value that lacks its quotes.
    are_named: Vec<bool>,
    /// The number of unnamed columns before the first named one. pandas and R write row numbers
    /// there.
    leading: usize,
    /// The error for a filled cell in a leading column; `None` if those columns are ignored.
    leading_error: Option<String>,
    /// The names of the columns that are ignored although the user has selected none.
    ignored: Vec<String>,
}

impl<R: BufRead> Csv<R> {
    pub(super) fn open(
        input: R,
        names: Option<&ColumnNames>,
        is_binary: bool,
    ) -> Result<Self, RecordError> {
        let peeked = peek(input, SAMPLE);
        let (start, mut input) = peeked.map_err(|error| RecordError::unreadable(1, error))?;
        let (delimiter, length) = delimiter(&start, names);
        input.consume(length);
        let mut rows = Rows { allows_nul: is_binary, ..Rows::new(input, delimiter) };
        let first = rows.next()?.unwrap_or_default();
        let line = first.line.max(1);
        let file_error = |reason| RecordError::file(line, reason);
        if !is_binary {
            for cell in &first.cells {
                check_encoding("first row", cell).map_err(file_error)?;
            }
        }
        let columns = match Columns::find(&first, names) {
            Ok(columns) => columns,
            Err(reason) => {
                return Err(file_error(later_header(&mut rows, names).unwrap_or(reason)));
            }
        };
        rows.skips_blanks = first.has_blanks;
        Ok(Self { rows, columns, is_binary })
    }

    fn record(&self, row: &Row) -> Result<Record, String> {
        let cell = |column: usize| row.cells.get(column).map(Vec::as_slice);
        let key = cell(self.columns.key).unwrap_or_default();
        if key.is_empty() {
            return Err("its key is empty".to_owned());
        }
        let value = cell(self.columns.value).ok_or("it has no value")?;
        self.columns.check_unnamed(row)?;
        if !self.is_binary {
            check_encoding("key", key)?;
            check_encoding("value", value)?;
        }
        let lease = self.columns.lease.and_then(cell);
        let lease = match lease.unwrap_or_default().trim_ascii() {
            b"" => 0,
            lease => lease_id(&String::from_utf8_lossy(lease))?,
        };
        Ok(Record {
            key: key.to_vec(),
            value: value.to_vec(),
            lease,
            line: row.line,
            ..Record::default()
        })
    }
}

/// The error for a file with a title above its header. The title is not skipped, because those rows
/// could be records.
fn later_header(rows: &mut Rows<impl BufRead>, names: Option<&ColumnNames>) -> Option<String> {
    let line = header_line(rows, ROWS_TO_SEARCH - 1, names)?;
    Some(format!(
        "this row comes before the header on line {line}: delete the rows above the header, or move them below it if they are records"
    ))
}

/// The line of the first of `count` rows that names the key and value columns.
fn header_line(
    rows: &mut Rows<impl BufRead>,
    count: usize,
    names: Option<&ColumnNames>,
) -> Option<u64> {
    let ColumnNames([key, value, _]) = names.cloned().unwrap_or_default();
    for _ in 0..count {
        let row = rows.next().ok()??;
        let has = |name| row.cells.iter().any(|cell| is_title(&printable(cell.trim_ascii()), name));
        if has(&key) && has(&value) {
            return Some(row.line);
        }
    }
    None
}

fn is_title(title: &str, name: &str) -> bool {
    title.to_lowercase() == name.to_lowercase()
}

/// Whether a word of the title begins with one of [`MEANINGFUL`], as in `leaseId` and `keyTTL`, but
/// not in `Release`.
fn is_meaningful(title: &str) -> bool {
    let mut previous = ' ';
    for (offset, letter) in title.char_indices() {
        let rest = title.get(offset..).unwrap_or_default();
        let is_before_lower_case = rest.chars().nth(1).is_some_and(char::is_lowercase);
        let begins_word = !previous.is_alphabetic()
            || letter.is_uppercase() && (previous.is_lowercase() || is_before_lower_case);
        let begins_with = |word: &str| {
            rest.get(..word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word))
        };
        if begins_word && MEANINGFUL.into_iter().any(begins_with) {
            return true;
        }
        previous = letter;
    }
    false
}

impl<R: BufRead + Send> Reader for Csv<R> {
    fn next(&mut self) -> Result<Option<Record>, RecordError> {
        let Some(row) = self.rows.next()? else {
            return Ok(None);
        };
        // An unquoted comma moves the rest of a value into an ignored column. Only the number of
        // cells shows that, and only if all rows are complete, so any other number ends the file.
        let expected = self.columns.are_named.len();
        if !self.columns.ignored.is_empty() && row.cells.len() != expected {
            let reason = format!(
                "this row does not have {expected} cells like the first row: is a quote or an empty cell missing?"
            );
            return Err(RecordError::file(row.line, reason));
        }
        let record = self.record(&row);
        record.map(Some).map_err(|reason| RecordError::record(row.line, reason))
    }

    fn warning(&self) -> Option<FileWarning> {
        let ignored = &self.columns.ignored;
        (!ignored.is_empty()).then(|| FileWarning::IgnoredColumns(ignored.join(", ")))
    }
}

impl Columns {
    /// Finds the columns by the first row. Without `names`, a further column is an error if it
    /// is [`MEANINGFUL`].
    fn find(first: &Row, names: Option<&ColumnNames>) -> Result<Self, String> {
        let titles: Vec<_> = first.cells.iter().map(|cell| printable(cell.trim_ascii())).collect();
        let ColumnNames(expected) = names.cloned().unwrap_or_default();
        let [key, value, lease] = expected.each_ref().map(|name| {
            let mut found = (0..).zip(&titles).filter(|(_, title)| is_title(title, name));
            match (found.next(), found.next()) {
                (_, Some(_)) => Err(format!("the first row has the column {name} twice")),
                (found, None) => Ok(found.map(|(index, _)| index)),
            }
        });
        let key = key?;
        let value = value?;
        let lease = lease?;

        let known = [key, value, lease];
        let mut ignored = Vec::new();
        for (index, title) in titles.iter().enumerate() {
            if names.is_none() && !title.is_empty() && !known.contains(&Some(index)) {
                ignored.push(title.to_string());
            }
        }
        let column = |found: Option<usize>, name| if found.is_some() { name } else { "NAME" };
        let select = format!(
            "select columns with --columns key={},value={}",
            column(key, "key"),
            column(value, "value")
        );

        // Do not show the row, because it can be a record with a secret.
        let (Some(key), Some(value)) = (key, value) else {
            let [key_name, value_name, lease_name] = &expected;
            let missing = if key.is_none() { key_name } else { value_name };
            let advice = if names.is_none() && known == [None; 3] && !titles.is_empty() {
                "if this is a record, insert the row key,value before it; otherwise "
            } else {
                ""
            };
            return Err(format!(
                "expected the columns {key_name}, {value_name} and optionally {lease_name}, but the first row has no column {missing}: {advice}{select}"
            ));
        };
        if let Some(title) = ignored.iter().find(|title| is_meaningful(title)) {
            return Err(format!(
                "the column {} may specify when a key expires or how a value is encoded, but import cannot apply it: to ignore it, {select}",
                quote(title.as_bytes())
            ));
        }

        let leading_error = format!("it has text in a column without a name: {select}");
        Ok(Self {
            key,
            value,
            lease,
            are_named: titles.iter().map(|title| !title.is_empty()).collect(),
            leading: titles.iter().take_while(|title| title.is_empty()).count(),
            leading_error: names.is_none().then_some(leading_error),
            ignored,
        })
    }

    /// Fails if the row has text in a column without a name, unless that column is ignored.
    fn check_unnamed(&self, row: &Row) -> Result<(), String> {
        for (index, cell) in row.cells.iter().enumerate() {
            if self.are_named.get(index) == Some(&true) || cell.trim_ascii().is_empty() {
                continue;
            }
            if index >= self.leading {
                return Err("it has more cells than the first row: is a quote missing?".to_owned());
            }
            if let Some(error) = &self.leading_error {
                return Err(error.clone());
            }
        }
        Ok(())
    }
}

/// Reads rows. A quote that is unclosed or misplaced is an error, because it would shift all cells
/// after it.
struct Rows<R> {
    input: io::Bytes<R>,
    delimiter: u8,
    /// Whether blanks after a delimiter are skipped.
    skips_blanks: bool,
    allows_nul: bool,
    /// The line of the next byte.
    line: u64,
    previous: u8,
}

#[derive(Default)]
struct Row {
    /// The first line of the row.
    line: u64,
    cells: Vec<Vec<u8>>,
    has_quotes: bool,
    /// Whether a blank follows a delimiter.
    has_blanks: bool,
}

/// The parser's state within a cell.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CellState {
    Start,
    Unquoted,
    Quoted,
    /// Just after a quote, which either closes the cell or starts an escaped quote (`""`).
    AfterQuote,
}

impl<R: BufRead> Rows<R> {
    fn new(input: R, delimiter: u8) -> Self {
        Self {
            input: input.bytes(),
            delimiter,
            skips_blanks: true,
            allows_nul: true,
            line: 1,
            previous: 0,
        }
    }

    /// The next row that is not blank.
    fn next(&mut self) -> Result<Option<Row>, RecordError> {
        while let Some(row) = self.read()? {
            let is_blank = |cell: &Vec<u8>| cell.trim_ascii().is_empty();
            if row.has_quotes || !row.cells.iter().all(is_blank) {
                return Ok(Some(row));
            }
        }
        Ok(None)
    }

    fn read(&mut self) -> Result<Option<Row>, RecordError> {
        let mut row = Row { line: self.line, ..Row::default() };
        let mut cell = Vec::new();
        let mut state = CellState::Start;
        let mut length = 0;
        while let Some(byte) = self.input.next() {
            let byte = byte.map_err(|error| RecordError::unreadable(self.line, error))?;
            if byte == 0 && !self.allows_nul {
                return Err(RecordError::file(self.line, HAS_NUL));
            }
            // CR, LF and CRLF each end a line.
            if byte == b'\r' || byte == b'\n' && self.previous != b'\r' {
                self.line += 1;
            }
            self.previous = byte;

            state = match (state, byte) {
                (CellState::Quoted, b'"') => CellState::AfterQuote,
                (CellState::Start, b'"') => {
                    row.has_quotes = true;
                    CellState::Quoted
                }
                (CellState::Start, b' ') if self.skips_blanks && !row.cells.is_empty() => {
                    row.has_blanks = true;
                    CellState::Start
                }
                (CellState::Quoted, _) | (CellState::AfterQuote, b'"') => {
                    cell.push(byte);
                    CellState::Quoted
                }
                (_, b'\r' | b'\n') => {
                    row.cells.push(cell);
                    return Ok(Some(row));
                }
                _ if byte == self.delimiter => {
                    row.cells.push(std::mem::take(&mut cell));
                    length += size_of::<Vec<u8>>();
                    CellState::Start
                }
                (CellState::AfterQuote, _) => return Err(misplaced_quote(row.line)),
                (_, b'"') if cell.trim_ascii().is_empty() => return Err(misplaced_quote(row.line)),
                _ => {
                    cell.push(byte);
                    CellState::Unquoted
                }
            };

            length += 1;
            if length > MAX_LINE {
                let limit = MAX_LINE >> 20;
                let reason = format!("this row is longer than {limit} MiB: is a quote missing?");
                return Err(RecordError::file(row.line, reason));
            }
        }

        if state == CellState::Quoted {
            return Err(misplaced_quote(row.line));
        }
        let is_row = state != CellState::Start || !row.cells.is_empty();
        row.cells.push(cell);
        Ok(is_row.then_some(row))
    }
}

fn misplaced_quote(line: u64) -> RecordError {
    let reason = "a quote in this row is unclosed or misplaced: quotes go around a whole cell, and a quote inside a cell must be doubled";
    RecordError::file(line, reason)
}

/// Returns the delimiter, and the length of the `sep=` line if the file starts with one. Otherwise
/// it is the delimiter under which the header is found first, or else the first unquoted one.
fn delimiter(start: &[u8], names: Option<&ColumnNames>) -> (u8, usize) {
    let first = start.split(|byte| matches!(byte, b'\r' | b'\n')).next().unwrap_or_default();
    let unquoted = first.strip_prefix(b"\"").and_then(|rest| rest.strip_suffix(b"\""));
    if let [b's' | b'S', b'e' | b'E', b'p' | b'P', b'=', delimiter] = unquoted.unwrap_or(first) {
        return (*delimiter, first.len());
    }
    let headers = DELIMITERS.into_iter().filter_map(|delimiter| {
        let line = header_line(&mut Rows::new(start, delimiter), ROWS_TO_SEARCH, names)?;
        Some((line, delimiter))
    });
    if let Some((_, delimiter)) = headers.min() {
        return (delimiter, 0);
    }
    let mut is_quoted = false;
    let mut delimiters = start.iter().filter(|byte| {
        is_quoted ^= **byte == b'"';
        !is_quoted && DELIMITERS.contains(byte)
    });
    (delimiters.next().copied().unwrap_or(b','), 0)
}
