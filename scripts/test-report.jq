# For scripts/test: reads the events of Rust's test harness. tests/cli/support/runner.rs writes the lines in their output.

def events: inputs | fromjson? | objects;

def lines: split("\n") | map(select(. != ""));

def facts: (.stdout // "") | lines[] | select(startswith("[test] ")) | ltrimstr("[test] ");

def first_panic: map(test("^thread .* panicked at ")) | index(true);

# Only the first panic counts: a skip does not hide an earlier failure.
def skip_reason:
  (.stdout // "") | lines
  | first_panic as $panic
  | if $panic then .[$panic + 1] // "" else "" end
  | select(startswith("skipped: ")) | ltrimstr("skipped: ");

def result:
  select(.type == "test" and (.event | IN("ok", "failed")))
  | .reason = ((select(.event == "failed") | skip_reason) // null)
  | if .reason then .event = "skipped" else . end;

def progress:
  events | result | "test \(.name) ... \(if .event == "failed" then "FAILED" else .event end)";

def discovered: select(.event == "discovered");

def test_label: if .ignore then .ignore_message | sub(": .*"; "") else "none" end;

def names_with_label($pattern): events | discovered | select(test_label | test("^(\($pattern))$")) | .name;

# Fails if a test has an unknown label, because no tier would run that test.
def check_labels:
  events | discovered
  | select(.ignore and (test_label | IN("needs", "slow", "slow, plain", "slow, timed", "full", "full, timed") | not))
  | "test: no tier runs \(.name): begin its #[ignore] with a label from CONTRIBUTING.md\n" | halt_error(1);

# The name of a failed test, and the beginning of its first panic. A log that CI has shortened then still shows the reason.
def failure:
  .name,
  ((.stdout // "") | lines | first_panic as $panic | select($panic) | "  " + .[$panic:$panic + 6][][:300]);

def section($title; $lines): if $lines == [] then empty else "", $title, "  " + $lines[] end;

def summary($commands; $time; $log):
  [events] as $events
  | [$events[] | result] as $results
  | def those($event): $results[] | select(.event == $event);
  [those("ok")] as $passed | [those("failed")] as $failed | [those("skipped")] as $skipped
  | (($commands | lines) - [$passed[] | facts | ltrimstr("ran ")]) as $unused
  | ([$events[] | select(.type == "suite" and .event == "started") | .test_count] | add // 0) as $planned
  | [$events[] | select(.type == "exit") | .code] as $codes
  | [$events[] | select(.type == "suite" and (.event | IN("completed", "ok", "failed")))
     | if .event == "failed" then 101 else 0 end] as $expected_codes
  | ([$events[] | select(.type == "test" and .event == "started") | .name] - [$results[].name]) as $unfinished
  | ([$skipped[].name] - [$events[] | discovered | select(.ignore) | .name]) as $unlabelled
  | (([$events[] | discovered] | length) - $planned) as $others
  | ($failed[] | "\n---- \(.name) ----", ((.stdout // "") | lines[] | select(startswith("[test] ") | not))),
    section("above 10 s:"; [$results | sort_by(-(.exec_time // 0))[] | select(.exec_time > 10) | "\(.exec_time | round) s  \(.name)"]),
    ($others | select(. > 0) | "\nother tiers have \(.) more tests; see CONTRIBUTING.md"),
    section("skipped:"; [$skipped | group_by(.reason)[] | .[0].reason, "  " + .[].name]),
    section("commands that no passed test has run:"; $unused),
    section("failed:"; [$failed[] | failure]),
    section("unfinished:"; $unfinished),
    "\nafter \($time):\n\($passed | length) passed, \($failed | length) failed, \($skipped | length) skipped",
    if any($codes[]; . == 124) then
      "test: the run has timed out; on a slow machine, set TEST_TIMEOUT to more seconds\n" | halt_error(1)
    elif $passed == [] or $planned != ($results | length) or $codes != $expected_codes then
      "test: a test program has ended early; see \($log)\n" | halt_error(1)
    elif $failed != [] then
      "test: tests have failed\n" | halt_error(1)
    elif $unused != [] and $skipped == [] then
      "test: each command needs a quick test\n" | halt_error(1)
    elif $unlabelled != [] then
      "test: a skip fails `cargo test`, so add #[ignore = \"needs: REASON\"] to \($unlabelled | join(", "))\n" | halt_error(1)
    elif any($skipped[]; .reason | test($ENV.ALLOWED_SKIPS // "") | not) then
      "test: a test was skipped for a reason that does not match '\($ENV.ALLOWED_SKIPS)'\n" | halt_error(1)
    else
      empty
    end;
