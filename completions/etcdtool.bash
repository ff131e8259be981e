# Completion for bash: source this file, or copy it to ~/.local/share/bash-completion/completions/etcdtool.
_etcdtool() {
    local answer candidate paths code=0
    COMPREPLY=()
    # bash 3 cannot turn on its own completion for a single word, so it gets paths as candidates.
    ((BASH_VERSINFO[0] < 4)) || paths=--leave-paths
    if [[ ${3-} =~ ^[0-9\&]*[\<\>]+[\|\&]?$ || ${COMP_LINE:0:COMP_POINT} =~ \$\([^\)]*$ ]]; then
        code=10
    else
        answer=$(etcdtool __complete ${paths:+"$paths"} bash "${COMP_LINE:0:COMP_POINT}" "$2" 2>/dev/null) || code=$?
    fi
    # The word is a path, the target of a redirection, or a part of $(…).
    if ((code == 10)); then
        compopt -o bashdefault -o default 2>/dev/null
        return 0
    fi
    while IFS= read -r candidate; do
        [[ -z $candidate ]] || COMPREPLY+=("$candidate")
    done <<<"$answer"
    # A level of keys, a folder or a flag goes on without a space.
    [[ ${COMPREPLY-} != *[/=] ]] || compopt -o nospace 2>/dev/null
}
complete -F _etcdtool etcdtool
