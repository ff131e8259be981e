# Completion for fish: source this file, or copy it to ~/.config/fish/completions/.
function __etcdtool_complete
    set -l line (commandline --current-process --cut-at-cursor | string collect)
    set -l current (commandline --current-token --cut-at-cursor | string trim --left --chars '"\'' | string unescape)
    set -g __etcdtool_candidates (etcdtool __complete --leave-paths fish --line "$line" "$current" 2>/dev/null)
    # Fail for a path, so that fish completes the word itself.
    test $status -ne 10
end
complete --command etcdtool --condition __etcdtool_complete --no-files --keep-order --arguments '$__etcdtool_candidates'
