use etcdtool_client::base::golang::integer;

/// Parses a revision; 0 means the current one. Refuses a negative revision, which etcdctl would
/// treat as the current one.
pub fn revision(text: &str) -> Result<i64, String> {
    match integer::parse(text)? {
        revision @ 0.. => Ok(revision),
        _ => Err("revisions start at 1".to_owned()),
    }
}
