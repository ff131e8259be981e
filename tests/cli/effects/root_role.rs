//! An administrator who takes the root role from itself.

use super::Site;
use crate::support::{drop_in, words};

#[test]
fn own_root_role_is_never_lost_silently() {
    let site = Site::start(&["--auth"]);
    site.write("auth.yaml", "roles: {}\nusers:\n  ann:\n    roles: []\n");
    site.run("user add bob:secret --role root").expect(0);

    let warning = "running as that user";
    for (line, code, message) in [
        ("auth apply auth.yaml --prune", 5, warning),
        ("user revoke-role ann root", 0, warning),
        ("user delete ann --dry-run", 0, warning),
        ("user delete ann", 0, warning),
        ("user delete bob", 0, ""),
    ] {
        site.run("user delete ann");
        site.run("user add ann:secret --role root").expect(0);
        site.expect(&format!("{line} --user ann:secret"), code, message);
    }

    let delete = drop_in(&site.cluster, words("user delete ann")).without_env("ETCDCTL_PASSWORD");
    assert_eq!(delete.env("ETCDCTL_USER", "ann:secret").run().expect(0).stderr_text(), "");
}
