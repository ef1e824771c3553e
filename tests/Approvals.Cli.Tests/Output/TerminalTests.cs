using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Output;

/// <summary>The tool at a terminal, which <c>script</c> provides.</summary>
[Trait("Tier", "Release")]
public sealed class TerminalTests
{
    /// <summary>The sequence that sets a colour or a style. .NET itself writes other sequences to a terminal.</summary>
    private const string Colour = @"\u001b\[[0-9;]+m";

    /// <summary>The help needs no service. A receipt that is good is printed in green.</summary>
    [Fact]
    public async Task Colours_appear_at_a_terminal_only_and_not_with_NO_COLOR()
    {
        var folder = Directory.CreateTempSubdirectory("approvals-cli-");
        try
        {
            var signed = Client.Tests.Support.SignedReceipt.Make();
            await File.WriteAllTextAsync(Path.Combine(folder.FullName, "receipt"), signed.Text);
            await File.WriteAllTextAsync(Path.Combine(folder.FullName, "keys"), signed.KeySet);
            var verify = $"approvals receipt verify {folder.FullName}/receipt --jwks {folder.FullName}/keys";
            (await Shell.RunAsync($"script -qec '{verify}' /dev/null", ("TERM", "xterm-256color"))).Output.ShouldMatch(Colour);
            (await Shell.RunAsync($"script -qec '{verify}' /dev/null", ("TERM", "xterm-256color"), ("NO_COLOR", "1"))).Output.ShouldNotMatch(Colour);
            (await Shell.RunAsync(verify, ("TERM", "xterm-256color"))).Output.ShouldNotMatch(Colour);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
