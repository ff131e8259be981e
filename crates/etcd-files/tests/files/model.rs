//! The model that applies the requests of a log.

use etcd_files::model::{Model, Truth};
use etcd_files::{Action, Operation, Request};

fn put(key: &[u8]) -> Operation<'_> {
    let (value, lease) = (Some(key), Some(0));
    Operation::Put { key, value, lease }
}

fn apply(model: &mut Model, (user, auth_revision): (&[u8], u64), action: Action<'_>) {
    let request = Request { user, auth_revision, action };
    model.apply(1, &request, true, &mut |_, _| {});
}

fn write(model: &mut Model, operation: Operation<'_>) {
    apply(model, (b"", 0), Action::Write(operation));
}

#[test]
fn writes_without_a_user_are_likely_while_authentication_is_probably_disabled() {
    let mut model = Model::of_new_cluster(true);
    apply(&mut model, (b"", 0), Action::SetAuth(true));
    apply(&mut model, (b"admin", 5), Action::SetAuth(false));
    write(&mut model, put(b"a"));
    apply(&mut model, (b"", 0), Action::SetAuth(true));
    write(&mut model, put(b"b"));
    assert_eq!(model.keys().exists(b"a"), Truth::Likely);
    assert_eq!(model.keys().exists(b"b"), Truth::Unlikely);
}

#[test]
fn a_deletion_covers_earlier_puts_of_its_transaction() {
    let mut model = Model::of_new_cluster(true);
    let delete = Operation::Delete { key: b"b", end: &[0] };
    let txn = Operation::Txn {
        conditions: Vec::new(),
        success: vec![put(b"a"), put(b"b"), delete, put(b"c")],
        failure: Vec::new(),
    };
    write(&mut model, txn);
    let exists = [b"a", b"b", b"c"].map(|key| model.keys().exists(key));
    assert_eq!(exists, [Truth::Yes, Truth::No, Truth::Yes]);
}

/// With a visit of each deleted key, this would take many minutes.
#[test]
fn repeated_deletions_of_a_range_skip_the_deleted_keys() {
    let mut model = Model::of_new_cluster(true);
    for number in 0..50_000 {
        let key = format!("a/{number}");
        write(&mut model, put(key.as_bytes()));
        write(&mut model, Operation::Delete { key: b"a/", end: b"a0" });
        assert_eq!(model.keys().exists(key.as_bytes()), Truth::No);
    }
}
