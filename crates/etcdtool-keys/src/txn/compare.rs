//! The conditions of a transaction, such as `mod("key") > "0"`.

use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::kv::{Compare, CompareOperator, CompareTarget};

use super::parser::LineParser;
use super::{SyntaxError, parse_decimal, parse_lease};

/// Reads one condition: `TARGET("KEY") OPERATOR "VALUE"`.
///
/// Targets are `version` or `ver`, `create` or `c`, `mod` or `m`, `value` or `val`, and `lease`;
/// operators are `=`, `!=`, `<` and `>`. Key and value are Go strings in double quotes or
/// backquotes. A version or revision is decimal, a lease id hexadecimal as etcd's tools print it.
///
/// Unlike this parser, etcdctl requires spaces around the operator and quotes around numbers, and
/// crashes on a lease or an unknown operator. It also ignores text after the value, which is an
/// error here.
pub fn parse(line: &str) -> Result<Compare, SyntaxError> {
    let mut parser = LineParser::new(line);
    parser.skip_space();
    let target = target(&mut parser)?;
    parser.skip_space();
    parser.expect('(')?;
    parser.skip_space();
    let key = parser.quoted()?;
    parser.skip_space();
    parser.expect(')')?;
    parser.skip_space();
    let operator = operator(&mut parser)?;
    parser.skip_space();
    let target = target.with_value(&mut parser)?;
    parser.skip_space();
    if parser.peek().is_some() {
        return Err(parser.error("expected the end of the line after the value"));
    }
    Ok(Compare { key, operator, target })
}

/// A target without its value.
enum Target {
    Number(fn(i64) -> CompareTarget),
    Value,
    Lease,
}

fn target(parser: &mut LineParser) -> Result<Target, SyntaxError> {
    const TARGETS: &str = "version, create, mod, value or lease";
    let start = *parser;
    match parser.take_while(|c| c != '(' && !c.is_whitespace()) {
        "ver" | "version" => Ok(Target::Number(CompareTarget::Version)),
        "c" | "create" => Ok(Target::Number(CompareTarget::CreateRevision)),
        "m" | "mod" => Ok(Target::Number(CompareTarget::ModRevision)),
        "val" | "value" => Ok(Target::Value),
        "lease" => Ok(Target::Lease),
        "" => Err(start.error(format!("expected {TARGETS}"))),
        _ => Err(start.error(format!("unknown target: expected {TARGETS}"))),
    }
}

fn operator(parser: &mut LineParser) -> Result<CompareOperator, SyntaxError> {
    const OPERATORS: &str = "=, !=, < or >";
    let start = *parser;
    match parser.take_while(|c| matches!(c, '=' | '!' | '<' | '>')) {
        "=" => Ok(CompareOperator::Equal),
        "!=" => Ok(CompareOperator::NotEqual),
        "<" => Ok(CompareOperator::Less),
        ">" => Ok(CompareOperator::Greater),
        "" => Err(start.error(format!("expected {OPERATORS}"))),
        other => Err(start.error(format!("unknown operator {other}: expected {OPERATORS}"))),
    }
}

impl Target {
    fn with_value(self, parser: &mut LineParser) -> Result<CompareTarget, SyntaxError> {
        match self {
            Self::Number(target) => number(parser, parse_decimal).map(target),
            Self::Value => parser.quoted().map(CompareTarget::Value),
            Self::Lease => number(parser, parse_lease).map(CompareTarget::Lease),
        }
    }
}

/// Reads a number, with or without quotes.
fn number(
    parser: &mut LineParser,
    parse: fn(&str) -> Result<i64, String>,
) -> Result<i64, SyntaxError> {
    let start = *parser;
    let number = match parser.peek() {
        None => Err("expected a value".to_owned()),
        Some('"' | '`') => parse(&String::from_utf8_lossy(&parser.quoted()?)),
        Some(_) => parse(parser.take_while(|c| !c.is_whitespace())),
    };
    number.map_err(|message| start.error(message))
}

/// etcdctl's message for an invalid condition; none if etcdctl accepts it or crashes.
pub fn etcdctl_error(line: &str) -> Option<String> {
    let line = line.trim();
    let malformed = format!("malformed comparison: {line}");
    let Some((name, rest)) = line.split_once('(') else {
        return Some(malformed);
    };
    let value = match scan(rest) {
        Ok(value) => value,
        Err((key, operator)) => {
            let key = quote(&key);
            return Some(format!("{malformed}; got {name}({key}) {operator} \"\""));
        }
    };
    match target(&mut LineParser::new(name)) {
        Err(_) => Some(format!("{malformed} (unknown target {name})")),
        Ok(Target::Number(_)) if parse_decimal(&String::from_utf8_lossy(&value)).is_err() => {
            Some(format!("invalid txn compare request: {line}"))
        }
        Ok(_) => None,
    }
}

/// Imitates Go's `Sscanf` with `%q) %s %q`. Returns the value, or on failure the key and operator
/// as far as they were read.
fn scan(rest: &str) -> Result<Vec<u8>, (Vec<u8>, String)> {
    let mut parser = LineParser::new(rest);
    parser.skip_space();
    let key = parser.quoted().map_err(|_| Default::default())?;
    let is_closed = parser.expect(')').is_ok() && parser.peek().is_none_or(char::is_whitespace);
    if !is_closed {
        return Err((key, String::new()));
    }
    parser.skip_space();
    let operator = parser.take_while(|c| !c.is_whitespace());
    parser.skip_space();
    parser.quoted().map_err(|_| (key, operator.to_owned()))
}

#[cfg(test)]
mod tests;
