using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Commands;

/// <summary>The printed script in a real bash, called as bash calls it when somebody presses Tab.</summary>
public sealed class CompletionTests
{
    /// <summary>Printed once for all lines, because most of the time of these tests goes into starts of the tool.</summary>
    private static readonly Lazy<Task<Run>> Script = new(() => Shell.RunAsync("approvals completion bash"));

    [Theory]
    [InlineData("approvals requ", "request")]
    [InlineData("approvals run --pi", "--pin")]
    [InlineData("approvals key re", "revoke")]
    [InlineData("approvals request --wa", "--wait", "--wait-for")]
    [InlineData("approvals list -o ", "json", "table")]
    [InlineData("approvals request --on-timeout re", "reject")]
    [Trait("Tier", "Release")]
    public async Task Bash_completes_commands_options_and_values(string line, params string[] expected)
    {
        var script = await Script.Value;
        script.Exit.ShouldBe(0, script.Error);
        var run = await Shell.RunAsync(
            """
            source <(echo "$SCRIPT")
            complete -p approvals > /dev/null || exit 9
            COMP_LINE=$LINE COMP_POINT=${#LINE}
            read -ra COMP_WORDS <<< "$LINE"
            [[ $LINE == *" " ]] && COMP_WORDS+=("")
            COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
            _approvals
            printf '%s\n' "${COMPREPLY[@]}"
            """, ("LINE", line), ("SCRIPT", script.Output));
        run.Exit.ShouldBe(0, run.Error);
        run.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Order(StringComparer.Ordinal).ShouldBe(expected);
    }

    [Theory]
    [InlineData("zsh")]
    [InlineData("fish")]
    [InlineData("pwsh")]
    public async Task Other_shells_have_a_script_too(string shell)
    {
        var run = await Run.Async(new FakeService(), "completion", shell);
        run.Exit.ShouldBe(0);
        run.Output.ShouldContain("[suggest:");
    }
}
