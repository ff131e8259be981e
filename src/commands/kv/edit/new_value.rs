//! `edit --raw` and `edit --print-value-only`: print the filter's result, as `get` prints a value.

use clap::Args;
use etcd_client::proto::PbKeyValue;
use etcdtool_client::{Error, Result};

use crate::output::Printer;
use crate::output::entry::write_key_value;

#[derive(Args, Clone, Copy, Debug)]
pub(super) struct NewValueOptions {
    /// Print the new value byte for byte, instead of OK
    #[arg(long, requires = "filter")]
    raw: bool,
    /// Print the new value and a newline, instead of OK
    #[arg(long, requires = "filter")]
    print_value_only: bool,
}

impl NewValueOptions {
    pub(super) fn is_requested(self) -> bool {
        self.flag().is_some()
    }

    /// The flag that requests the value.
    pub(super) fn flag(self) -> Option<&'static str> {
        if self.raw { Some("--raw") } else { self.print_value_only.then_some("--print-value-only") }
    }

    /// Refuses formats such as JSON. They never contain the value, because it may be a secret, and
    /// such output often goes to a log.
    pub(super) fn check_format(self, printer: &mut Printer) -> Result<()> {
        if let Some(flag) = self.flag()
            && !printer.requested_format().is_plain()
        {
            return Err(Error::usage(format!("{flag} is for plain output: remove -o and -w")));
        }
        Ok(())
    }

    pub(super) fn print(self, value: &[u8], printer: &mut Printer) -> Result<()> {
        if self.raw {
            printer.allow_controls();
            return printer.raw(value);
        }
        printer.keep_piped_bytes();
        let kv = PbKeyValue { value: value.to_vec(), ..PbKeyValue::default() };
        printer.text(|out| write_key_value(out, &kv, true))
    }
}
