//! `etcdtool man`

use etcdtool_client::base::mode::Mode;

use super::help::all_commands;
use crate::support::offline;

/// The text of a page, without roff's markup.
fn text(page: &str) -> String {
    let fonts = ["\\fB", "\\fI", "\\fR", "\\&"];
    let plain = page.replace("\\*(Aq", "'");
    let plain = plain.replace("\\-", "-").replace("\\\\", "\\");
    fonts.iter().fold(plain, |text, markup| text.replace(markup, ""))
}

#[test]
fn each_command_has_a_page_with_the_options_and_examples_of_its_help() {
    let temporary = tempfile::tempdir().unwrap();
    let dir = temporary.path().join("share/man1");
    let written = offline(["man", dir.to_str().unwrap()]).run().expect(0);
    assert_eq!(written.snapshot(), "code: 0\n--- stdout\n--- stderr\n");

    let mut names: Vec<_> = all_commands().into_iter().map(|(path, _)| path).collect();
    assert_eq!(dir.read_dir().unwrap().count(), names.len() + 1);
    names.push(String::new());
    for name in names {
        let words: Vec<String> = name.split_whitespace().map(str::to_owned).collect();
        let file = [&["etcdtool".to_owned()], &words[..]].concat().join("-") + ".1";
        let page = text(&std::fs::read_to_string(dir.join(&file)).unwrap());
        let help = etcdtool::internal::cli::help_of(&words, Mode::Native, false).unwrap();
        let (options, examples) = help.split_once("\nExamples:\n").unwrap_or((&help, ""));
        let options = options.lines().filter(|line| line.starts_with("  "));
        let flags =
            options.filter_map(|line| line.split_whitespace().find(|it| it.starts_with("--")));
        let examples = examples.lines().take_while(|line| line.starts_with("  "));
        for part in flags.chain(examples.map(str::trim)) {
            assert!(page.contains(part), "{file} lacks {part}:\n{page}");
        }
        let modes = page.lines().filter(|line| [".fi", ".nf"].contains(line));
        let breaks = modes.collect::<String>().matches(".fi.fi.fi").count();
        assert_eq!(breaks, 0, "{file} breaks the lines of a paragraph:\n{page}");
        // The page of the program explains the options of all commands.
        assert_eq!(page.contains("\n--endpoints <LIST>"), name.is_empty(), "{page}");
    }
}

#[test]
fn a_folder_that_cannot_be_made_is_an_error() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let dir = file.path().join("man1");
    let failed = offline(["man", dir.to_str().unwrap()]).run().expect(1);
    let expected = format!("cannot write man pages to {}", dir.display());
    assert!(failed.stderr_text().contains(&expected), "{failed}");
    offline(["man", "-o", "json", "x"]).run().expect(2);
}
