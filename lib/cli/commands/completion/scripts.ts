export const shells = ['bash', 'zsh', 'fish'] as const
export type Shell = (typeof shells)[number]

/**
 * Builds the script that completes both bins and "npx workbench". `program` is the command that starts the
 * workbench directly, because npx is too slow to run on every Tab press.
 */
export function buildCompletionScript(shell: Shell, program: string[]): string {
  const command = program.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' ')
  const template = { bash: bashTemplate, zsh: zshTemplate, fish: fishTemplate }[shell]
  return template.replace('WORKBENCH', () => command)
}

// These scripts are our own because those of @bomb.sh/tab pass typed text to `eval`.
// `workbench complete` prints a "value<Tab>description" line per candidate, then ":0" to request file names or ":4".
const bashTemplate = `
__workbench_complete() {
    local word value args=()
    # Bash splits --option=value into three words.
    for word in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
        [[ $word == = ]] || args+=("$word")
    done
    COMPREPLY=()
    while IFS=$'\\t' read -r value _; do
        case $value in
            :0) ;;
            :*) compopt +o default 2> /dev/null ;;
            "$2"*) COMPREPLY+=("$(printf %q "$value")") ;;
        esac
    done < <(WORKBENCH complete -- "\${args[@]}" "$2" 2> /dev/null)
}
complete -o default -F __workbench_complete workbench gossip-workbench

__workbench_npx() {
    if ((COMP_CWORD == 1)); then
        [[ workbench == "$2"* ]] && COMPREPLY=(workbench)
    elif [[ \${COMP_WORDS[1]} == workbench ]]; then
        COMP_WORDS=("\${COMP_WORDS[@]:1}")
        ((COMP_CWORD--))
        __workbench_complete "$@"
    fi
}
complete -o default -F __workbench_npx npx
`

const zshTemplate = `#compdef workbench gossip-workbench
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit }

_workbench() {
    local tab=$'\\t'
    local -a lines
    lines=("\${(@f)$(WORKBENCH complete -- "\${(@)words[2,CURRENT]}" 2> /dev/null)}")
    compset -P '-*='
    if [[ \${lines[-1]} == :0 ]]; then
        _files
    else
        lines=("\${(@)\${(@)lines[1,-2]}/$tab/:}")
        _describe completions lines
    fi
}
compdef _workbench workbench gossip-workbench

_workbench_npx() {
    if (( CURRENT > 2 )) && [[ \${words[2]} == workbench ]]; then
        shift words
        (( CURRENT-- ))
        _workbench
    else
        _default
    fi
}
compdef _workbench_npx npx
`

const fishTemplate = `
function __workbench_complete --argument-names first
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -l lines (WORKBENCH complete -- $words[$first..-1] "$current" 2> /dev/null)
    # fish replaces the whole of --option=value.
    set -l prefix (string match -r -- '^--[^=]+=' "$current")
    if test "$lines[-1]" = :0
        set lines (__fish_complete_path (string replace -r -- '^--[^=]+=' '' "$current"))
    else
        set -e lines[-1]
    end
    string join -- \\n "$prefix"$lines
end
complete -c workbench -c gossip-workbench -f -a '(__workbench_complete 2)'

function __workbench_npx
    set -l words (commandline -opc)
    test "$words[2]" = workbench
end
complete -c npx -n __workbench_npx -f -a '(__workbench_complete 3)'
`
