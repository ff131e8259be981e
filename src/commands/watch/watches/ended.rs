//! A watch that the server has ended: it continues after a resync, or fails with the reason.

use etcdtool_client::base::error::{Reason, ServerError, Stage};
use etcdtool_client::watch::{Message, WatchNumber};
use etcdtool_client::{Error, Result, denied_keys, identify, refusal};
use etcdtool_keys::watch::Missing;

use super::listing::Listing;
use super::{Canceled, End, Watches};

impl Watches<'_> {
    pub(super) fn watch_ended(&mut self, message: Message) -> Result<Option<End>> {
        let next = message.next_revision;
        let oldest = message.response.compact_revision;
        if oldest > 0 && self.trackers.get(message.watch).is_some_and(|it| it.resync) {
            let missing = Missing { from: next, oldest };
            self.listings.push_back((message.watch, Listing::Resync(missing)));
            return Ok(None);
        }
        // Ignore a failed write here, so that a closed pipe does not hide why the watch has ended.
        let _ = self.flush();
        let reason = match message.failure.as_deref() {
            Some(failure) => failure,
            None if oldest > 0 => "etcdserver: mvcc: required revision has been compacted",
            None => message.response.cancel_reason.as_str(),
        };
        let error = if oldest > 0 {
            self.compacted(next, oldest)
        } else {
            self.refused(message.watch, reason)
        };
        let reason = reason.to_owned();
        Ok(Some(End::Watch(Canceled { error, reason, response: message.response })))
    }

    fn compacted(&self, next: i64, oldest: i64) -> Error {
        let cause = if oldest == next {
            format!("the deletions in revision {next} were compacted")
        } else {
            format!("revision {next} was compacted; the oldest available is {oldest}")
        };
        let restart = if self.has_initial && self.is_tracked() {
            "run the command again with another cursor file".to_owned()
        } else if self.has_initial {
            "run the command again".to_owned()
        } else if self.is_tracked() {
            // Suggest a new file, because --rev has no effect with an existing one. Old members
            // lose part of the oldest revision, so skip that revision if it is the one that failed.
            let first = if oldest == next { oldest + 1 } else { oldest };
            format!("start with another cursor file and --rev {first}")
        } else {
            format!("start with --rev {oldest}")
        };
        let hint = if self.is_filtered {
            restart
        } else {
            // This run has not kept the keys, so the first resync may not know which are gone.
            let force = if self.has_cursor() && self.has_command() {
                ", and then needs --force once"
            } else {
                ""
            };
            format!(
                "add --resync to continue with the changed keys (it may miss these deletions{force}), or {restart}"
            )
        };
        Error::failed("the watch ended")
            .with_headline(format!("the watch ended, because revision {next} has been compacted"))
            .with_reason(Reason::Compacted)
            .cause(Stage::ServerRefusal, self.watcher.endpoint(), cause)
            .hint(hint)
    }

    fn refused(&self, number: WatchNumber, reason: &str) -> Error {
        let ended = "the watch ended";
        let endpoint = self.watcher.endpoint();
        match self.watches.get(number) {
            Some(watch) if identify(reason) == Some(ServerError::PermissionDenied) => {
                let settings = &self.cx.settings().connection;
                denied_keys(ended, endpoint, settings, &watch.request.range)
            }
            _ => refusal(ended, endpoint, reason),
        }
    }
}
