use etcdtool_client::base::golang::integer;

/// A revision; 0 is the current one. etcdctl takes a negative one for the current one, too.
pub fn revision(text: &str) -> Result<i64, String> {
    match integer::parse(text)? {
        revision @ 0.. => Ok(revision),
        _ => Err("revisions count from 1".to_owned()),
    }
}
