//! `txn`: reads standard input, with prompts on standard output, and a failed comparison is a
//! success.

use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::{Outcome, exit};
use etcdtool_client::kv::{Operation, TxnRequest};
use etcdtool_keys::txn::compare;
use etcdtool_keys::txn::script::{Line, Reader, ScriptInput, ScriptSection};

use super::kv::{check_bounds, lacks_value, no_value, wait_before_range};
use super::{Failure, Result};
use crate::commands::kv::txn::output::TxnOutput;
use crate::commands::kv::txn::{Request, TxnArgs};
use crate::commands::shared::line;
use crate::output::Printer;
use crate::settings::context::Context;

pub async fn run(args: &TxnArgs, cx: &Context, printer: &mut Printer) -> Result {
    let request = read(args, cx, printer).await?;
    let mut kv = cx.connection().kv().await?;
    let response = kv.txn((&request).into()).await.map_err(etcdtool_client::Error::from)?.0;
    TxnOutput { request, response }.print(printer)?;
    Ok(Outcome::DONE)
}

async fn read(args: &TxnArgs, cx: &Context, printer: &mut Printer) -> Result<TxnRequest> {
    let mut reader = Reader::new(ScriptInput::Stdin);
    let mut prompted = None;
    let mut input = cx.line_reader(cx.request_limit());
    while reader.step() != ScriptSection::Done {
        if args.interactive
            && prompted != Some(reader.step())
            && let Some(prompt) = reader.step().prompt()
        {
            printer.raw(format!("{prompt}\n").as_bytes())?;
        }
        prompted = Some(reader.step());
        let line = input.line()?;
        if !line.ends_with(b"\n") {
            break;
        }
        push(&mut reader, &line)?;
    }
    let script = reader.finish().map_err(|_| invalid("EOF"))?;
    Ok(TxnRequest {
        compares: script.compares.clone(),
        success: operations(&script.success, cx).await?,
        failure: operations(&script.failure, cx).await?,
    })
}

fn push(reader: &mut Reader, line: &[u8]) -> Result<()> {
    let line = str::from_utf8(line).map_err(|_| invalid("the transaction is not UTF-8"))?;
    let is_compare = reader.step() == ScriptSection::Compares;
    let pushed = reader.push(line);
    pushed.map(drop).map_err(|error| {
        let message = if is_compare { compare::etcdctl_error(line) } else { None };
        invalid(message.unwrap_or_else(|| error.to_string()))
    })
}

async fn operations(lines: &[Line], cx: &Context) -> Result<Vec<Operation>> {
    let mut operations = Vec::with_capacity(lines.len());
    for line in lines {
        let request = parse(line)?;
        if let Request::Del(del) = &request {
            wait_before_range(del, cx).await;
        }
        operations.push(request.operation(line, cx.request_limit())?);
    }
    Ok(operations)
}

fn parse(line: &Line) -> Result<Request> {
    let parsed = Request::parse(line, Mode::Etcdctl);
    let request = parsed.map_err(|(words, error)| match line::request_error(&error, &words) {
        Some((message, code)) => Failure::new(message).with_code(code),
        None => invalid(format!("invalid txn request: {}", line.text)),
    })?;
    let checked = request.check(line);
    checked.map_err(|error| Failure::from(error).with_code(exit::etcdctl::INVALID_INPUT))?;
    match &request {
        Request::Put(put) if lacks_value(put) => return Err(no_value()),
        Request::Get(get) => check_bounds(get)?,
        _ => {}
    }
    Ok(request)
}

fn invalid(message: impl Into<String>) -> Failure {
    Failure::new(message).with_code(exit::etcdctl::INVALID_INPUT)
}
