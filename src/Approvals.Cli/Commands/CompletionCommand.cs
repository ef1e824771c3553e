using System.CommandLine;

namespace Approvals.Cli.Commands;

/// <summary>
/// <c>approvals completion</c>: prints a script with which a shell completes commands, options and values. The scripts ask the tool itself, by the
/// directive <c>[suggest]</c> of System.CommandLine.
/// </summary>
internal static class CompletionCommand
{
    private static readonly Dictionary<string, string> Scripts = new(StringComparer.Ordinal)
    {
        ["bash"] = """
            _approvals() {
              local IFS=$'\n' word=${COMP_WORDS[COMP_CWORD]}
              COMPREPLY=($(compgen -W "$(approvals "[suggest:$COMP_POINT]" "$COMP_LINE" 2>/dev/null)" -- "$word"))
            }
            complete -o default -F _approvals approvals
            """,
        ["zsh"] = """
            _approvals() {
              local -a found
              found=("${(@f)$(approvals "[suggest:$CURSOR]" "$BUFFER" 2>/dev/null)}")
              if (( ${#found[1]} )); then compadd -a found; else _files; fi
            }
            (( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
            compdef _approvals approvals
            """,
        ["fish"] = """
            complete -c approvals -f -a '(approvals "[suggest:"(commandline -C)"]" (commandline -p) 2>/dev/null)'
            """,
        ["pwsh"] = """
            Register-ArgumentCompleter -Native -CommandName approvals -ScriptBlock {
              param($word, $line, $position)
              approvals "[suggest:$position]" "$line" | Where-Object { $_ -like "$word*" } |
                ForEach-Object { [System.Management.Automation.CompletionResult]::new($_, $_, 'ParameterValue', $_) }
            }
            """,
    };

    public static Command Build(Session session)
    {
        var shell = new Argument<string>("SHELL") { Description = "The shell: bash, zsh, fish or pwsh." };
        shell.AcceptOnlyFromAmong([.. Scripts.Keys]);
        var command = new Command("completion", "Generate a shell completion script.") { shell };
        command.SetAction(parsed => session.Output.WriteLine(Scripts[parsed.GetValue(shell)!]));
        return command;
    }
}
