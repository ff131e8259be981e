# Completion for PowerShell: add the line '. PATH\_etcdtool.ps1' to $PROFILE.
Register-ArgumentCompleter -Native -CommandName etcdtool -ScriptBlock {
    param($word, $line, $cursor)
    $flags = @()
    $before = @($line.CommandElements | Where-Object { $_.Extent.EndOffset -lt $cursor } | ForEach-Object {
        $text = if ($null -ne $_.Value) { $_.Value } else { $_.Extent.Text }
        if ($_ -isnot [System.Management.Automation.Language.ConstantExpressionAst]) {
            # Expand only these variables, because other expressions can run commands.
            $text = [regex]::Replace($text, '(?i)\$(env:\w+|\{env:\w+\}|HOME\b)', {
                param($variable)
                $value = $ExecutionContext.InvokeCommand.ExpandString($variable.Value)
                if ($value) { $value } else { $variable.Value }
            })
            if ($text -match '[$(]|^@' -or $_ -is [System.Management.Automation.Language.MemberExpressionAst]) {
                $flags = @('--unexpanded')
            }
        }
        if ($_.Extent.Text -match '^~[/\\]') { $HOME + $text.Substring(1) } else { $text }
    })
    # PowerShell passes the text of a quoted word between quotes.
    $word = $word -replace "(?s)^(['`"])(.*)\1$", '$2'
    # On Windows, the output of programs is not read as UTF-8 by default.
    $encoding = [Console]::OutputEncoding
    [Console]::OutputEncoding = [Text.Encoding]::UTF8
    $found = etcdtool __complete powershell @flags $before.Count @before $word 2>$null
    [Console]::OutputEncoding = $encoding
    foreach ($candidate in $found) {
        $value, $help = $candidate -split "`t", 2
        $text = if ($value -match "[\s'`"``$;&|(){}<>@#,\u2018-\u201e]") {
            "'" + [System.Management.Automation.Language.CodeGeneration]::EscapeSingleQuotedStringContent($value) + "'"
        } else { $value }
        [System.Management.Automation.CompletionResult]::new($text, $value, 'ParameterValue', $(if ($help) { $help } else { $value }))
    }
}
