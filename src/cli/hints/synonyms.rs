//! Other tools' names for flags, arguments and subcommands. They apply in every command that has
//! one of our names.

/// Maps typed words to our names; the first name that the command has is suggested. Upper case
/// marks a positional argument.
#[rustfmt::skip]
const SYNONYMS: &[(&str, &str)] = &[
    ("--snapshot --db --source", "--from"),
    ("--file --filename", "--file FILE SOURCE --from"),
    ("--from-file", "--file --from"),
    ("-f", "--file FILE SOURCE --yes"),
    ("--from", "SRC_PREFIX OLD"),
    ("--to --target --dest --destination --version", "--to --target-version TARGET_VERSION DESTINATION DST_PREFIX"),
    ("--to", "RANGE_END"),
    ("--repo --repository", "LOCATION --backups"),
    ("--dir", "--data-dir LOCATION --backups"),
    ("-r", "LOCATION"),
    ("--member", "ID"),
    ("--exec --cmd", "COMMAND"),
    ("--revision --index", "--rev"),
    ("--time --date --before --as-of", "--at"),
    ("--force --assume-yes --no-confirm", "--yes"),
    ("--preview --simulate --dry", "--dry-run"),
    ("--all --all-members -A", "--cluster"),
    ("--members --nodes --replicas", "--size"),
    ("--count", "--count-only"),
    ("--max --max-count --head", "--limit"),
    ("--value --values --value-only --values-only", "--print-value-only"),
    ("--keys --name-only", "--keys-only"),
    ("--expire --expires --expiry", "--ttl"),
    ("--if-not-exists --no-overwrite --no-clobber --nx", "--if-absent"),
    ("--max-depth --level --levels -L -s", "--depth"),
    ("--stat", "--summary"),
    ("--patch -p", "--diff --values"),
    ("--glob --pattern --filter --include", "--match"),
    ("--regex --regexp", "--grep"),
    ("--keep --retain", "--keep-last"),
    ("--readonly --read-only --ro", "--read"),
    ("--writeonly --write-only --wo", "--write"),
    ("--rw", "--readwrite"),
    // Categories of extra arguments, as `kind_of` returns them.
    ("VERSION", "--to --target-version"),
    ("NUMBER", "--rev --size"),
    ("ADDRESS", "--peer-urls --endpoints"),
    ("PATH", "--data-dir"),
    // Subcommands.
    ("ls list", "list get"),
    ("show describe info inspect", "get view status"),
    ("create new add set-context", "add create set"),
    ("rm remove", "delete"),
    ("on", "enable"),
    ("off", "disable"),
    ("clear reset", "disarm"),
    ("plan verify", "check validate"),
    ("write", "put"),
    ("read", "get"),
];

/// Our names for the word.
pub(super) fn synonyms(word: &str) -> impl Iterator<Item = &'static str> {
    let rows = SYNONYMS.iter().filter(move |(words, _)| words.split(' ').any(|it| it == word));
    rows.flat_map(|(_, names)| names.split(' '))
}

/// Classifies an extra argument by its form, and returns the category's key in `SYNONYMS`.
pub(super) fn kind_of(argument: &str) -> Option<&'static str> {
    let is_number = |text: &str| text.parse::<u64>().is_ok();
    let version = argument.trim_start_matches('v').split('.');
    let port = argument.rsplit_once(':').map(|(_, port)| port);
    if is_number(argument) {
        Some("NUMBER")
    } else if version.clone().all(is_number) && version.count() <= 3 {
        Some("VERSION")
    } else if port.is_some_and(is_number) {
        Some("ADDRESS")
    } else {
        argument.starts_with(['/', '.']).then_some("PATH")
    }
}
