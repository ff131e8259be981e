//! Completion on TAB in real shells, and the candidates for an unfinished line.

use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, SystemTime};

use crate::support::{
    Cluster, Program, Servers, SlowProxy, Terminal, folder, free_url, newest, offline, put, run,
    successful_calls, tool, tool_as, words, write_keys,
};

static SERVERS: Servers = Servers::new();

/// A busy machine can exceed the default.
const TIMEOUT: &str = "ETCDTOOL_COMPLETION_TIMEOUT";

/// An interactive shell that has loaded the completion script.
struct Shell(Terminal);

impl Shell {
    fn start(server: &Cluster, home: &Path, command: &str, load: &str) -> Self {
        let binary = Path::new(env!("CARGO_BIN_EXE_etcdtool")).parent().unwrap();
        let path = std::env::var("PATH").unwrap();
        let command: Vec<_> = words(command).collect();
        let program = Program::new(command[0], &command[1..])
            .at(server)
            .env("PATH", format!("{}:{path}", binary.display()))
            .env("HOME", home)
            .env("ETCDTOOL_CONFIG", config(server, home))
            .env("XDG_RUNTIME_DIR", home)
            .env("SERVER", &server.endpoints[0])
            .env(TIMEOUT, "1m")
            .with_columns(200);
        let mut shell = Self(Terminal::start(program));
        shell.0.type_line(load);
        shell.expect("printf '<%s>' loaded\n", "<loaded>");
        shell
    }

    /// Types the line with its TABs, and checks the words that it then has.
    fn complete(&mut self, line: &str, words: &[&str]) {
        // Ctrl-A goes to the beginning of the line.
        let words: String = words.iter().map(|word| format!("<{word}>")).collect();
        self.expect(&format!("{line}\x01printf '<%s>' \n"), &words);
    }

    fn expect(&mut self, keys: &str, output: &str) {
        self.0.type_text(keys);
        self.0.wait_for(output);
    }
}

/// A config file with the contexts `prod`, which is the server, and `staging`.
fn config(server: &Cluster, home: &Path) -> PathBuf {
    let endpoint = &server.endpoints[0];
    let text = format!(
        "[contexts.prod]\nendpoints = ['{endpoint}']\n[contexts.staging]\nendpoints = ['127.0.0.1:1']\n"
    );
    let path = home.join("settings.toml");
    std::fs::write(&path, text).unwrap();
    path
}

fn tab_completes_names(command: &str, load: &str) {
    let server = SERVERS.newest();
    let shell = command.split(' ').next().unwrap();
    for key in ["colours/red", "colours/green", "it's here", "a:b=c"] {
        tool(server, ["put", &format!("{shell}/{key}"), "1"]).run().expect(0);
    }
    let home = folder(&format!("completion-{shell}"));
    std::fs::write(home.join("ca.pem"), "").unwrap();
    let mut terminal = Shell::start(server, &home, command, load);
    let mut complete = |line: &str, words: &[&str]| terminal.complete(line, words);
    complete("etcdtool mem\tupd\tm\t", &["etcdtool", "member", "update", "m1"]);
    complete("etcdtool --context=p\t", &["etcdtool", "--context=prod"]);
    complete("etcdtool --context p\t", &["etcdtool", "--context", "prod"]);
    let key = format!("{shell}/colours/red");
    complete(
        &format!("etcdtool get --pref\t{shell}/c\tr\t"),
        &["etcdtool", "get", "--prefix", &key],
    );
    let key = format!("{shell}/it's here");
    complete(&format!("etcdtool get {shell}/i\t"), &["etcdtool", "get", &key]);
    complete(&format!("etcdtool get \"{shell}/i\t"), &["etcdtool", "get", &key]);
    let key = format!("{shell}/a:b=c");
    complete(&format!("etcdtool get {shell}/a:b\t"), &["etcdtool", "get", &key]);

    let typed = format!("{shell}/colours/r");
    let key = format!("{shell}/colours/red");
    for flags in
        ["--context staging --endpoints=$SERVER", "--config ~/settings.toml --context prod"]
    {
        complete(&format!("etcdtool {flags} get {typed}\t"), &["get", &key]);
    }
    complete(&format!("etcdtool --user 'root:$x' get {typed}\t"), &["get", &key]);
    complete(&format!("etcdtool get --rev $(echo 1) {typed}\t"), &["1", &key]);
    // The default cluster has the key, but these words might select another cluster.
    for word in ["$UNSET", "$(true)"] {
        complete(
            &format!("etcdtool get {word} --pref\t{typed}\t end"),
            &["--prefix", &typed, "end"],
        );
    }

    let path = format!("{}/ca.pem", home.display());
    complete(
        &format!("etcdtool --cacert {}/c\t", home.display()),
        &["etcdtool", "--cacert", &path],
    );

    std::fs::create_dir(home.join("my files")).unwrap();
    std::fs::write(home.join("my files/old.db"), "").unwrap();
    let spaced = format!("{}/my files/old.db", home.display());
    complete("etcdtool ping --cacert ~/ca\t", &["ping", "--cacert", &path]);
    complete("etcdtool import $HOME/ca\t", &["import", &path]);
    complete("etcdtool snapshot restore ~/my\to\t", &["restore", &spaced]);
    complete("etcdtool lock job -- cat ~/ca\t", &["cat", &path]);
    complete(&format!("etcdtool --key={}/ca\t", home.display()), &[&format!("--key={path}")]);
    complete("etcdtool diff ~/ca\t", &["diff", &path]);
    complete("etcdtool watch a -- tac ~/ca\t", &["tac", &path]);
    complete(
        &format!("etcdtool config set p cert={}/ca\t", home.display()),
        &[&format!("cert={path}")],
    );
    if shell == "zsh" {
        complete("etcdtool --cert=~/ca\t", &["--cert=~/ca"]);
    }
    // The shell would refuse to run the line if the file's name were incomplete.
    complete("etcdtool put redirected < ~/ca\t", &["put", "redirected"]);
    complete("etcdtool put joined <~/ca\t", &["put", "joined"]);

    // An interactive shell ignores the signal that would end it otherwise.
    terminal.0.type_line("exit");
    terminal.0.end();
}

#[test]
fn tab_completes_names_in_bash() {
    tab_completes_names("bash --norc --noprofile -i", "source <(etcdtool completion bash)");
}

#[test]
#[ignore = "needs: zsh"]
fn tab_completes_names_in_zsh() {
    let load = "autoload -Uz compinit; compinit -u -D; source <(etcdtool completion zsh)";
    tab_completes_names("zsh -f -i", load);
}

#[test]
#[ignore = "needs: zsh"]
fn zsh_lists_keys_without_a_separator() {
    let server = SERVERS.newest();
    put(server, "listed/k-one", "1");
    put(server, "listed/k-two", "2");
    let load = "autoload -Uz compinit; compinit -u -D; source <(etcdtool completion zsh)";
    let mut shell = Shell::start(server, &folder("completion-list"), "zsh -f -i", load);
    shell.0.type_text("etcdtool get listed/k-\t");
    shell.0.wait_for("k-one");
    let between = shell.0.wait_for("k-two");
    assert!(!between.contains("--"), "{between}");

    shell.0.press_control('u');
    shell.expect("etcdtool member re\t", "-- Remove");
    shell.0.press_control('u');
    shell.0.type_line("exit");
    shell.0.end();
}

#[test]
#[ignore = "needs: fish"]
fn tab_completes_names_in_fish() {
    tab_completes_names("fish --no-config -i", "etcdtool completion fish | source");
}

/// The candidates for the last word of the line, as the scripts request them.
pub(crate) fn candidates(program: Program) -> Vec<String> {
    candidates_within("1m", program)
}

fn candidates_within(timeout: &str, program: Program) -> Vec<String> {
    let finished = program.env(TIMEOUT, timeout).run().expect(0);
    assert_eq!(finished.stderr_text(), "");
    let lines = finished.stdout_text().lines();
    lines.map(|line| line.split('\t').next().unwrap().to_owned()).collect()
}

/// A program that completes the line. Its last word is empty after a space.
pub(crate) fn request(line: &str) -> Vec<String> {
    let line: Vec<_> = line.split(' ').map(str::to_owned).collect();
    let before = (line.len() - 1).to_string();
    [vec!["__complete".into(), "fish".into(), before], line].concat()
}

#[test]
fn objects_of_the_cluster_are_candidates() {
    SERVERS.each(|server| {
        let add = |line: &str| run(server, line).expect(0);
        for line in [
            "put objects/a/1 x",
            "put objects/a/2 x",
            "put objects/b x",
            "put objects-c x",
            "put locks/deploy/694d77aa9e38260f x",
            "put locks/deploy/not-a-lease x",
            "lease grant 600 --id 5eed",
            "role add readers",
            "user add alice --no-password",
        ] {
            add(line);
        }
        let member = run(server, "member list -o json").json()["members"][0]["id"].clone();
        let id = member.as_str().unwrap();
        let complete = |line: &str| candidates(tool(server, request(line)));
        assert_eq!(complete("etcdtool get obj"), ["objects-c", "objects/"]);
        assert_eq!(complete("etcdtool get objects/"), ["objects/a/", "objects/b"]);
        assert!(complete("etcdtool get --from backup.db obj").is_empty());
        assert_eq!(complete("etcdtool lock loc"), ["locks/deploy"]);
        assert_eq!(complete("etcdtool elect locks/"), ["locks/deploy"]);
        assert_eq!(complete("etcdtool lease revoke 5e"), ["5eed"]);
        assert_eq!(complete("etcdtool lease revoke 00"), ["0000000000005eed"]);
        assert_eq!(complete("etcdtool put k v --lease=00"), ["--lease=0000000000005eed"]);
        assert_eq!(complete("etcdtool put k v --lease=5e"), ["--lease=5eed"]);
        assert_eq!(complete("etcdtool user get a"), ["alice"]);
        assert_eq!(complete("etcdtool user grant-role alice r"), ["readers"]);
        assert_eq!(complete("etcdtool move-leader "), ["m1"]);
        assert_eq!(complete(&format!("etcdtool move-leader {}", &id[..4])), [id]);
        let program = tool_as("etcdctl", request("etcdctl member remove ")).at(server);
        assert_eq!(candidates(program), [id]);
    });
}

#[test]
fn levels_after_many_keys_are_candidates() {
    let server = SERVERS.newest();
    let deep = (0..2_500).map(|number| format!("deep/{number:04}"));
    let wide = (0..2_500).map(|number| format!("wide/a{number:04}"));
    let others = ["deep2/x", "wide/b"].map(str::to_owned);
    let keys = deep.chain(wide).chain(others);
    write_keys(server, keys.map(String::into_bytes), b"x");
    let complete = |line: &str| candidates(tool(server, request(line)));
    assert_eq!(complete("etcdtool get dee"), ["deep/", "deep2/"]);
    // Not all are listed, but their common beginning is right: a shell inserts it.
    let wide = complete("etcdtool get wide/");
    assert!(wide.len() < 2_500 && wide.contains(&"wide/b".to_owned()));
}

#[test]
fn a_tab_makes_one_request() {
    // Other tests would add to the number of requests.
    let server = &Cluster::start(&newest(), 1, &[]);
    let keys = (0..200).map(|number| format!("many/{number}/key").into_bytes());
    write_keys(server, keys, b"x");
    let count = || successful_calls(server, "Range");
    let before = count();
    assert_eq!(candidates(tool(server, request("etcdtool get many/"))).len(), 200);
    assert_eq!(count(), before + 1);
    let flags = candidates(tool(server, request("etcdtool get --pref")));
    assert_eq!(flags, ["--prefix"]);
    assert_eq!(count(), before + 1);
}

#[test]
fn options_of_the_line_select_the_cluster() {
    let server = SERVERS.newest();
    run(server, "put selected x").expect(0);
    let endpoints = server.endpoint_list();
    let complete = |line: &str| {
        // A timeout must not be remembered for the next line.
        let home = tempfile::tempdir().unwrap();
        let program = offline(request(line)).env("ETCDTOOL_CONFIG", config(server, home.path()));
        let program = program.env("XDG_RUNTIME_DIR", home.path());
        candidates(program.env("ETCDTOOL_ENDPOINTS", free_url()))
    };
    for line in [
        &format!("etcdtool --endpoints {endpoints} get sel"),
        &format!("etcdtool get --prefix --endpoints={endpoints} sel"),
        &format!("etcdtool get --limit nonsense --endpoints {endpoints} sel"),
        "etcdtool --context prod get sel",
        "etcdtool --prefix ge --context=prod sel",
        "etcdtool --user root --context=prod get sel",
    ] {
        assert_eq!(complete(line), ["selected"], "{line}");
    }
    assert!(complete("etcdtool get sel").is_empty());
}

#[test]
fn word_that_a_script_could_not_expand_keeps_the_cluster_from_being_asked() {
    let server = SERVERS.newest();
    run(server, "put unasked x").expect(0);
    let complete = |line: &str| candidates(tool(server, words(line)));
    assert_eq!(complete("__complete powershell 2 etcdtool get unas"), ["unasked"]);
    assert!(complete("__complete powershell --unexpanded 2 etcdtool get unas").is_empty());
}

#[test]
fn restricted_user_is_led_to_the_permitted_keys() {
    let cluster = Cluster::start(&newest(), 1, &["--auth"]);
    for key in ["/service/db/leader", "/service/other/a", "/service/web-1", "/service/webs"] {
        put(&cluster, key, "x");
    }
    for line in [
        "role add app",
        "role grant-permission app read /service/db/ --prefix",
        "role grant-permission app read /service/web- --prefix",
        "role grant-permission app readwrite /empty/ --prefix",
        "user add app:pw",
        "user grant-role app app",
    ] {
        run(&cluster, line).expect(0);
    }
    let complete = |line: &str| {
        let program = tool(&cluster, request(&format!("etcdtool {line}")));
        candidates(program.env("ETCDTOOL_USER", "app").env("ETCDTOOL_PASSWORD", "pw"))
    };
    assert_eq!(complete("get /"), ["/empty/", "/service/"]);
    assert_eq!(complete("get /service/"), ["/service/db/", "/service/web-1"]);
    assert_eq!(complete("get /service/db/"), ["/service/db/leader"]);
    assert_eq!(complete("lock /e"), ["/empty/"]);
    assert!(complete("get /service/o").is_empty());
}

#[test]
fn password_commands_do_not_run() {
    let server = SERVERS.newest();
    run(server, "put secret x").expect(0);
    let home = folder("completion-password");
    let text = format!(
        "current-context = 'a'\n[contexts.a]\nendpoints = ['{}']\nuser = 'root'\npassword-command = ['touch', 'ran']\n",
        server.endpoints[0]
    );
    std::fs::write(home.join("config.toml"), text).unwrap();
    let at_home = |words: Vec<String>| {
        let program = offline(words).env("ETCDTOOL_CONFIG", home.join("config.toml"));
        let mut command = program.env("XDG_RUNTIME_DIR", &home).env(TIMEOUT, "1m").command();
        command.current_dir(&home).stdout(Stdio::piped());
        command.output().unwrap()
    };
    let found = at_home(request("etcdtool get sec"));
    assert_eq!(found.stdout, b"secret\t\n");
    assert!(!home.join("ran").exists());
    at_home(vec!["get".into(), "secret".into()]);
    assert!(home.join("ran").exists());
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn distant_cluster_needs_a_longer_timeout() {
    let server = SERVERS.newest();
    run(server, "put distant x").expect(0);
    let proxy = SlowProxy::delaying(&server.endpoints[0], &["dista"], Duration::from_millis(1500));
    // The timeout with the default must not keep TAB from trying a longer one.
    let home = tempfile::tempdir().unwrap();
    let complete = |name: &str, timeout: &str| {
        let line = request(&format!("{name} get --endpoints {} dista", proxy.endpoint()));
        let program = if name == "etcdtool" { offline(line) } else { tool_as(name, line) };
        candidates_within(timeout, program.env("XDG_RUNTIME_DIR", home.path()))
    };
    for default in ["", "soon"] {
        assert!(complete("etcdtool", default).is_empty());
    }
    for name in ["etcdtool", "etcdctl"] {
        assert_eq!(complete(name, "1m"), ["distant"]);
    }
}

#[test]
fn silent_cluster_is_not_asked_again_for_a_while() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let home = folder("completion-outage");
    let connections = || {
        let address = listener.local_addr().unwrap().to_string();
        let program = offline(request("etcdtool get "));
        let program = program.env("ETCDTOOL_ENDPOINTS", address).env("XDG_RUNTIME_DIR", &home);
        assert!(candidates_within("1s", program).is_empty());
        listener.incoming().take_while(Result::is_ok).count()
    };
    assert_ne!(connections(), 0);
    assert_eq!(connections(), 0);
    let records = std::fs::read_dir(home.join("etcdtool/unreachable")).unwrap();
    for record in records {
        let file = std::fs::File::options().write(true).open(record.unwrap().path()).unwrap();
        file.set_modified(SystemTime::now() - Duration::from_secs(31)).unwrap();
    }
    assert_ne!(connections(), 0);
}

#[test]
fn commands_flags_and_values_are_candidates() {
    let complete =
        |line: &str| candidates(offline(request(line)).env("ETCDTOOL_ENDPOINTS", free_url()));
    assert_eq!(complete("etcdtool comp"), ["compaction", "completion"]);
    assert_eq!(complete("etcdtool help member pro"), ["promote"]);
    assert_eq!(complete("etcdtool help tut"), ["tutorial"]);
    // A page with the name of a command is offered once, and pages are not commands.
    assert_eq!(complete("etcdtool help backu"), ["backup"]);
    assert!(complete("etcdtool tut").is_empty());
    assert_eq!(complete("etcdtool get --order=a"), ["--order=ascend"]);
    assert_eq!(complete("etcdtool get -o js"), ["json", "jsonl"]);
    assert_eq!(complete("etcdtool ping -o t"), ["table"]);
    for line in ["export keys.jsonl", "diff --summary", "lease keep-alive 1 --once"] {
        assert_eq!(complete(&format!("etcdtool {line} -o t")), ["table"]);
    }
    assert!(complete("etcdtool mirror -o t").is_empty());
    assert_eq!(complete("etcdtool endpoint status --cl"), ["--cluster"]);
    assert_eq!(complete("etcdtool role grant-permission readers w"), ["write"]);
    assert!(complete("etcdtool member ").iter().all(|word| !word.starts_with('-')));
    assert!(complete("etcdtool member list -").contains(&"--endpoints".into()));
    let drop_in = candidates(tool_as("etcdctl", request("etcdctl ")));
    assert!(drop_in.contains(&"get".into()) && !drop_in.contains(&"playground".into()));
}

#[test]
fn nushell_module_has_every_command() {
    let module = offline(["completion", "nushell"]).run().expect(0);
    let grammar = etcdtool::internal::cli::command();
    for command in grammar.get_subcommands().filter(|it| !it.is_hide_set()) {
        let definition = format!("export extern \"etcdtool {}\" [", command.get_name());
        assert!(module.stdout_text().contains(&definition), "{definition}");
    }
}
