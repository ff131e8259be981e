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
  select(.type == "test" and (.event | IN("ok", "failed", "ignored")))
  | .reason = ((select(.event == "failed") | skip_reason) // null)
  | if .reason then .event = "skipped" else . end;

def progress:
  events | result | select(.event != "ignored") | "test \(.name) ... \(if .event == "failed" then "FAILED" else .event end)";

def is_timed: .ignore_message | startswith("timed");

def ignored(condition): events | select(.event == "discovered" and condition) | .name;

def passed: events | result | select(.event == "ok") | .name;

# The quick tests that still need a run on older versions. $on_oldest are the names of those that have passed on the oldest one.
def with_older_versions($on_oldest):
  (reduce ($on_oldest | lines[]) as $name ({}; .[$name] = true)) as $has_passed
  | events | result
  | select(any(facts; . == "has older versions"))
  | select(($has_passed[.name] | not) or any(facts; . == "needs more than a run on the oldest version"))
  | .name;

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
  | [$events[] | select(.type == "suite" and .event != "started") | if .event == "ok" then 0 else 101 end] as $expected_codes
  | ($failed[] | "\n---- \(.name) ----", ((.stdout // "") | lines[] | select(startswith("[test] ") | not))),
    section("above 10 s:"; [$results | sort_by(-(.exec_time // 0))[] | select(.exec_time > 10) | "\(.exec_time | round) s  \(.name)"]),
    ([those("ignored")] | length | select(. > 0) | "\n`make test-slow` runs \(.) more tests"),
    section("skipped:"; [$skipped | group_by(.reason)[] | .[0].reason, "  " + .[].name]),
    section("commands that no passed test has run:"; $unused),
    section("failed:"; [$failed[] | failure]),
    "\nafter \($time):\n\($passed | length) passed, \($failed | length) failed, \($skipped | length) skipped",
    if $passed == [] or $planned != ($results | length) or $codes != $expected_codes then
      "test: a test program has ended early; see \($log)\n" | halt_error(1)
    elif $failed != [] then
      "test: tests have failed\n" | halt_error(1)
    elif $unused != [] and $skipped == [] then
      "test: each command needs a test without #[ignore]\n" | halt_error(1)
    elif any($skipped[]; .reason | test($ENV.ALLOWED_SKIPS // "") | not) then
      "test: a test was skipped for a reason that does not match '\($ENV.ALLOWED_SKIPS)'\n" | halt_error(1)
    else
      empty
    end;
