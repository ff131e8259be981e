//! Sentences that contain suggested commands. `suggestion.rs` shows how to use them.

use std::borrow::Cow;
use std::cell::RefCell;
use std::fmt::{self, Display, Write};
use std::ops::Range;

use super::suggestion::{ConnectionFlags, Suggestion};
use super::wrap::Rendered;

/// Like `format!`, but returns a [`Message`].
///
/// Each `{}` takes a [`Suggestion`], another `Message` or a string. Other values are named in the
/// braces: `{count}`.
#[macro_export]
macro_rules! message {
    ($template:literal $(, $part:expr)* $(,)?) => {{
        let builder = $crate::base::MessageBuilder::default();
        builder.build(format_args!($template $(, builder.part($part))*))
    }};
}

/// The text of a hint, a warning or a finding, with the commands that it suggests.
///
/// The commands are stored separately instead of being found by searching the text, because the
/// text can contain arbitrary keys.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    /// The whole text, with each command as it reads without connection flags.
    text: String,
    /// The commands with their ranges in `text`, in ascending order.
    commands: Vec<(Range<usize>, Suggestion)>,
}

impl Message {
    /// The text to print: each command has the connection flags that it needs.
    pub fn render(&self, flags: &ConnectionFlags) -> String {
        self.render_with(flags, str::to_owned).text
    }

    /// Like [`Message::render`], but keeps the ranges of the commands, for wrapping. `escape`
    /// converts each command and each text between them, so that the ranges stay correct.
    pub fn render_with(
        &self,
        flags: &ConnectionFlags,
        escape: impl Fn(&str) -> String,
    ) -> Rendered {
        let mut text = String::new();
        let mut commands = Vec::new();
        let mut done = 0;
        for (range, command) in &self.commands {
            text += &escape(self.text.get(done..range.start).unwrap_or_default());
            let start = text.len();
            text += &escape(&command.render(flags));
            commands.push(start..text.len());
            done = range.end;
        }
        text += &escape(self.text.get(done..).unwrap_or_default());
        Rendered { text, commands }
    }

    /// The text without connection flags. Print it only if none of its commands needs a cluster.
    pub fn without_flags(&self) -> &str {
        &self.text
    }

    pub fn push(&mut self, part: impl Into<Self>) {
        let part = part.into();
        let offset = self.text.len();
        self.text += &part.text;
        let shifted = |(range, command): (Range<usize>, _)| {
            (range.start + offset..range.end + offset, command)
        };
        self.commands.extend(part.commands.into_iter().map(shifted));
    }

    pub fn join(parts: impl IntoIterator<Item = impl Into<Self>>, separator: &str) -> Self {
        let mut joined = Self::default();
        for (index, part) in parts.into_iter().enumerate() {
            joined.push(if index == 0 { "" } else { separator });
            joined.push(part);
        }
        joined
    }
}

impl From<String> for Message {
    fn from(text: String) -> Self {
        let commands = Vec::new();
        Self { text, commands }
    }
}

impl From<&str> for Message {
    fn from(text: &str) -> Self {
        text.to_owned().into()
    }
}

impl From<&String> for Message {
    fn from(text: &String) -> Self {
        text.clone().into()
    }
}

impl From<Cow<'_, str>> for Message {
    fn from(text: Cow<'_, str>) -> Self {
        text.into_owned().into()
    }
}

impl From<Suggestion> for Message {
    fn from(command: Suggestion) -> Self {
        let text = command.render(&ConnectionFlags::default());
        let commands = vec![(0..text.len(), command)];
        Self { text, commands }
    }
}

impl From<&Suggestion> for Message {
    fn from(command: &Suggestion) -> Self {
        command.clone().into()
    }
}

impl From<&Self> for Message {
    fn from(message: &Self) -> Self {
        message.clone()
    }
}

/// Text that the `Reporter` prints: a [`Message`] or a string.
pub trait Render {
    fn rendered(&self, flags: &ConnectionFlags) -> Cow<'_, str>;

    fn to_message(&self) -> Message;
}

impl Render for Message {
    fn rendered(&self, flags: &ConnectionFlags) -> Cow<'_, str> {
        self.render(flags).into()
    }

    fn to_message(&self) -> Message {
        self.clone()
    }
}

impl<T: AsRef<str> + ?Sized> Render for T {
    fn rendered(&self, _: &ConnectionFlags) -> Cow<'_, str> {
        self.as_ref().into()
    }

    fn to_message(&self) -> Message {
        Message::from(self.as_ref().to_owned())
    }
}

/// The state of one `message!`. The formatter writes text and parts in their order, and both append
/// to the message.
#[derive(Default)]
pub struct MessageBuilder(RefCell<Message>);

impl MessageBuilder {
    pub fn part(&self, part: impl Into<Message>) -> impl Display {
        Part(self, part.into())
    }

    pub fn build(&self, arguments: fmt::Arguments<'_>) -> Message {
        let mut writer = self;
        // Appending to a string does not fail.
        let _ = writer.write_fmt(arguments);
        self.0.take()
    }
}

struct Part<'a>(&'a MessageBuilder, Message);

impl Display for Part<'_> {
    fn fmt(&self, _: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(builder, part) = self;
        builder.0.borrow_mut().push(part);
        Ok(())
    }
}

impl Write for &MessageBuilder {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.0.borrow_mut().text += text;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::FlagRole;

    fn flags() -> ConnectionFlags {
        let mut flags = ConnectionFlags::default();
        flags.push(FlagRole::Cluster, "context", "prod");
        flags
    }

    #[test]
    fn commands_keep_their_flags_within_other_messages() {
        let (member, used) = ("é1", 93);
        let first = message!("{member}: run `{}`", Suggestion::on_cluster("defrag"));
        let help = Suggestion::local("help space");
        let both = message!("{used:>3}%; {}, {} `{}`", &first, "or see", help);
        assert_eq!(
            both.without_flags(),
            " 93%; é1: run `etcdtool defrag`, or see `etcdtool help space`"
        );
        assert_eq!(
            Message::join([both, first], ". ").render(&flags()),
            " 93%; é1: run `etcdtool --context prod defrag`, or see `etcdtool help space`. é1: run `etcdtool --context prod defrag`"
        );
    }

    #[cfg(unix)]
    #[test]
    fn command_stays_on_one_line_whatever_its_key_is() {
        for key in ["run `make all` now", "a` b", "it's ` é '", "` `"] {
            let get = Suggestion::on_cluster("get").operand(key);
            let command = get.render(&flags());
            let hint = message!("a\tb: `{}` or {} reads it", &get, &get);
            let rendered = hint.render_with(&flags(), |part| part.replace('\t', "<tab>"));
            let expected = format!("a<tab>b:\n  `{command}`\n  or\n  {command}\n  reads it");
            let wrapped = rendered.wrap(20);
            let lines: Vec<_> = wrapped.lines().map(str::trim_start).collect();
            assert_eq!(lines.join("\n  "), expected);
        }
    }

    #[test]
    fn key_that_looks_like_a_command_is_unchanged() {
        let key = "`etcdtool defrag` {}";
        let hint = message!("{key}: `{}`", Suggestion::on_cluster("defrag"));
        assert_eq!(hint.render(&flags()), "`etcdtool defrag` {}: `etcdtool --context prod defrag`");
    }
}
