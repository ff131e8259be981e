//! The tiers and timeouts of the tests. `scripts/test` runs on a small package of its own.

use std::collections::BTreeSet;
use std::fs;
use std::time::Duration;

use tempfile::TempDir;

use crate::support::{Program, repository, scratch};

/// A package with a copy of the scripts and two test programs.
struct Package(TempDir);

impl Package {
    fn new(unit_tests: &str, cli_tests: &str) -> Self {
        let directory = tempfile::tempdir_in(scratch()).unwrap();
        let setup = r#"mkdir src tests; cp -R "$0/scripts" ."#;
        let setup = Program::new("sh", ["-ec", setup, repository().to_str().unwrap()]);
        setup.in_folder(directory.path()).run().expect(0);

        for (name, text) in [
            ("Cargo.toml", "[package]\nname = 'etcdtool'\nedition = '2024'\n[workspace]\n"),
            ("src/main.rs", &format!("fn main() {{}}\n{unit_tests}")),
            ("tests/cli.rs", cli_tests),
        ] {
            fs::write(directory.path().join(name), text).unwrap();
        }
        Self(directory)
    }

    /// `scripts/test`, with the variables that cargo needs to find the user's toolchain.
    fn test(&self, tier: &str) -> Program {
        let mut program = Program::new(self.0.path().join("scripts/test"), [tier]);
        for name in ["HOME", "CARGO_HOME", "RUSTUP_HOME", "RUSTUP_TOOLCHAIN"] {
            if let Some(value) = std::env::var_os(name) {
                program = program.env(name, value);
            }
        }
        program.in_folder(self.0.path())
    }
}

#[test]
#[ignore = "slow: runs cargo"]
fn each_tier_runs_its_labels_in_every_test_program() {
    let labels = ["none", "needs", "slow", "slow, plain", "slow, timed", "full", "full, timed"];
    let name = |program: &str, label: &str| format!("{program}_{}", label.replace(", ", "_"));
    let [unit_tests, cli_tests] = ["unit", "cli"].map(|program| {
        let mut source = String::new();
        for label in labels {
            if label != "none" {
                source += &format!("#[ignore = \"{label}: a reason\"] ");
            }
            source += &format!("#[test] fn {}() {{}}\n", name(program, label));
        }
        source
    });
    let package = Package::new(&unit_tests, &cli_tests);

    for (tier, labels) in
        [("quick", &labels[..2]), ("slow", &labels[2..5]), ("full", &labels), ("all", &labels)]
    {
        let run = package.test(tier).run().expect(0);

        let passed: BTreeSet<_> = run
            .stdout_text()
            .lines()
            .filter_map(|line| line.strip_prefix("test ")?.strip_suffix(" ... ok"))
            .map(str::to_owned)
            .collect();
        let expected = labels.iter().flat_map(|label| [name("unit", label), name("cli", label)]);
        assert_eq!(passed, expected.collect(), "{run}");
    }
}

#[test]
#[ignore = "slow: runs cargo"]
fn test_that_no_tier_would_run_is_refused() {
    for attribute in ["#[ignore]", r#"#[ignore = "slwo: size"]"#] {
        let package = Package::new(&format!("#[test] {attribute} fn lost() {{}}"), "");
        let refused = package.test("quick").run().expect(1);
        assert!(refused.stderr_text().contains("no tier runs lost"), "{refused}");
    }
}

#[test]
#[ignore = "slow: runs cargo"]
fn skip_is_no_pass_and_needs_a_label() {
    let passes = "#[test] fn passes() {}";
    let skips = r#"#[test] fn skips() { panic!("skipped: needs kine") }"#;
    let refused = Package::new(passes, skips).test("quick").run().expect(1);
    assert!(refused.stderr_text().contains("REASON\"] to skips"), "{refused}");

    let package = Package::new(passes, &format!(r#"#[ignore = "needs: kine"] {skips}"#));
    let skipped = package.test("quick").run().expect(0);
    assert!(skipped.stdout_text().ends_with("1 passed, 0 failed, 1 skipped\n"), "{skipped}");
    package.test("quick").env("ALLOWED_SKIPS", "none").run().expect(1);
    package.test("full").run().expect(1);
}

#[test]
#[ignore = "slow, timed: the test must start before the timeout"]
fn run_that_times_out_names_its_unfinished_tests() {
    let hangs = "#[test] fn hangs() { loop { std::thread::park() } }";
    let package = Package::new("#[test] fn passes() {}", hangs);

    let run = package.test("quick").env("TEST_TIMEOUT", "6").run().expect(1);

    assert!(run.stdout_text().contains("unfinished:\n  hangs\n\n"), "{run}");
    assert!(run.stderr_text().contains("has timed out"), "{run}");
}

#[test]
#[should_panic(expected = r#"["sleep", "60"] has not ended after 10ms"#)]
fn program_that_hangs_fails_its_test() {
    Program::new("sleep", ["60"]).run_with_timeout(Duration::from_millis(10));
}
