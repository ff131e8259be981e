//! Shortens very long lines in messages.

/// Leaves out the middle of a message that quotes a very long line of input. The end stays, because
/// it has the rest of the sentence.
pub fn shortened(message: String) -> String {
    const MAX_LINE: usize = 1_500;
    const KEPT: usize = 200;
    if message.len() <= MAX_LINE {
        return message;
    }
    let shorten = |line: &str| {
        let end = line.char_indices().nth(KEPT).map(|(index, _)| index);
        let rest = line.char_indices().nth_back(KEPT).map(|(index, _)| index);
        match (end, rest) {
            (Some(end), Some(rest)) if end < rest && line.len() > MAX_LINE => {
                format!("{}…{}", line.split_at(end).0, line.split_at(rest).1)
            }
            _ => line.to_owned(),
        }
    };
    message.split_inclusive('\n').map(shorten).collect()
}
