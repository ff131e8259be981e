//! A location with the backups of two clusters, and a line that names one of them.

use std::path::PathBuf;

use crate::support::{
    Cluster, Program, binary, folder, newest, offline, put, stderr_of, tool, words,
};

/// A directory with the config file and the location `b`.
struct Site(PathBuf);

impl Site {
    fn run(&self, line: &str) -> Program {
        let program = offline(words(line).map(|it| it.replace("TOOL", binary().to_str().unwrap())));
        program.in_folder(&self.0).env("ETCDTOOL_CONFIG", "config.toml")
    }

    /// Saves a backup, and returns its cluster's ID.
    fn back_up(&self, cluster: &Cluster) -> String {
        let create = tool(cluster, words("backup create b -o json")).in_folder(&self.0);
        create.run().expect(0).json()["backup"]["cluster_id"].as_str().unwrap().to_owned()
    }

    fn count(&self, id: &str) -> usize {
        let names = std::fs::read_dir(self.0.join("b")).unwrap().map(|it| it.unwrap().file_name());
        names.filter(|it| it.to_str().unwrap().ends_with(&format!("{id}.db"))).count()
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn named_cluster_selects_its_own_backups() {
    let site = Site(folder("backup-named"));
    std::fs::create_dir(site.0.join("b")).unwrap();
    let prod = Cluster::start(&newest(), 1, &[]);
    // Reading the ID needs no login.
    let staging = Cluster::start(&newest(), 1, &["--auth"]);
    put(&prod, "origin", "prod");
    for (name, endpoints) in [
        ("prod", prod.endpoint_list()),
        ("staging", staging.endpoint_list()),
        ("dead", "127.0.0.1:1".into()),
    ] {
        site.run(&format!("config set {name} endpoints={endpoints}")).run().expect(0);
    }

    let prod_id = site.back_up(&prod);
    site.back_up(&prod);
    site.run("backup status b --context dead").run().expect(0);
    let other = stderr_of(site.run("backup restore b --data-dir other --context staging"), 5);
    assert!(other.contains(&format!("cluster {prod_id}: its newest backup")), "{other}");
    assert!(other.contains("(responded): it has no good backup"), "{other}");
    site.run("backup restore b --data-dir only --context prod").run().expect(0);

    let listed = site.run("backup list b -o json").run().expect(0).json();
    let name = listed["backups"][0]["name"].as_str().unwrap();
    for backup in [format!("b/{name}.db --data-dir file"), format!("b --at {name} --data-dir name")]
    {
        site.run(&format!("backup restore {backup} --context staging")).run().expect(0);
    }
    let unclear = site.run("backup prune b --keep-last 1").at(&prod);
    unclear.env("ETCDTOOL_CONTEXT", "staging").run().expect(2);

    let staging_id = site.back_up(&staging);
    site.back_up(&staging);
    for command in ["prune b --keep-last 1", "status b", "restore b --data-dir none"] {
        let error = stderr_of(site.run(&format!("backup {command} --context dead")), 5);
        assert!(error.contains(&prod_id) && error.contains(&staging_id), "{error}");
    }
    site.run(&format!("backup status b --context unknown --cluster-id {prod_id}")).run().expect(0);
    assert!(
        stderr_of(site.run("backup list b --context prod"), 0)
            .contains("cannot be used to select backups")
    );

    site.run("backup prune b --keep-last 1").env("ETCDTOOL_CONTEXT", "staging").run().expect(0);
    assert_eq!([site.count(&prod_id), site.count(&staging_id)], [2, 1]);
    let status = site.run("lock l --context prod -- TOOL backup status b -o json").run().expect(0);
    assert_eq!(status.json()["clusters"].as_array().unwrap().len(), 1, "{status}");

    // The cluster that responds may have started empty under an old ID.
    let restore = format!("backup restore b --data-dir new --endpoints {}", prod.endpoint_list());
    let unclear = stderr_of(site.run(&restore), 5);
    assert!(unclear.contains(&format!("cluster {prod_id} (responded): ")), "{unclear}");
    assert!(unclear.contains(&staging_id) && unclear.contains("at revision 2"), "{unclear}");
    site.run(&format!("{restore} --cluster-id {prod_id}")).run().expect(0);
    assert_eq!(site.run("get origin --raw --from new").run().expect(0).stdout_text(), "prod");
}
