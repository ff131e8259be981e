//! Shows rows as they arrive.

use etcd_client::proto::PbResponseHeader;
use etcdtool_client::Result;

use super::rows::{Row, Rows};
use crate::output::{Printer, ShowList};

pub(crate) struct ShowRows<'a, R: Row> {
    rows: Rows<R>,
    list: ShowList<'a, Rows<R>>,
}

impl<'a, R: Row> ShowRows<'a, R> {
    pub(crate) fn new(style: R::Style, printer: &'a mut Printer) -> Result<Self> {
        Ok(Self { rows: Rows::new(style), list: printer.list()? })
    }

    /// Shows the rows as a table, even if no format was requested.
    pub(crate) fn as_table(style: R::Style, printer: &'a mut Printer) -> Result<Self> {
        Ok(Self { rows: Rows::new(style), list: printer.table_list()? })
    }

    pub(crate) fn begin(&mut self, header: PbResponseHeader) -> Result<()> {
        self.rows.header = Some(header).into();
        self.list.begin(&self.rows)
    }

    pub(crate) fn row(&mut self, row: R) -> Result<()> {
        self.list.item(&self.rows, &row)
    }

    pub(crate) fn end(self) -> Result<()> {
        self.list.end(&self.rows)
    }
}
