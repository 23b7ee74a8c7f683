# Completion of paxosctl for fish.
function __paxosctl_complete
    set --local words (commandline --current-process --tokenize --cut-at-cursor)
    set --local typed (commandline --current-token --cut-at-cursor)
    set --local program (string replace --regex '^~/' "$HOME/" -- $words[1])
    for line in ($program __complete $words[2..] "$typed" 2> /dev/null)
        switch $line
            case :0
                __fish_complete_path "$typed"
            case ':*'
            case '*'
                printf '%s\n' $line
        end
    end
end
complete --command paxosctl --no-files --arguments '(__paxosctl_complete)'
