# Completion for Elvish: eval (slurp < etcdtool.elv)
use re
use str
set edit:completion:arg-completer[etcdtool] = {|@words|
    # Elvish expands variables and tildes in the words, but leaves out a word that runs a command.
    var flags = []
    var typed = (re:replace '''[^'']*''|"(\\.|[^"\\])*"' '' $edit:current-command)
    if (re:match 'etcdtool\s.*\(' $typed) { set flags = [--unexpanded] }
    re:find '\$E:(\w+)' $typed | each {|variable|
        if (not (has-env $variable[groups][1][text])) { set flags = [--unexpanded] }
    }
    etcdtool __complete elvish $@flags (- (count $words) 1) $@words 2>/dev/null | from-lines | each {|line|
        var value help = (str:split "\t" $line)
        # A level of keys, a folder or a flag goes on without a space.
        var suffix = (if (or (str:has-suffix $value /) (str:has-suffix $value =)) { put '' } else { put ' ' })
        edit:complex-candidate $value &display=$value' '$help &code-suffix=$suffix
    }
}
