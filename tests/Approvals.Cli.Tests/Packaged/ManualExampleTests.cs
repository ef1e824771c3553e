using Approvals.Cli.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cli.Tests.Packaged;

/// <summary>Runs the manual's examples as printed, with scripts/examples. docs/contribute/manual.md describes that program.</summary>
[Trait("Tier", "CI")]
public sealed class ManualExampleTests(ITestOutputHelper log)
{
    private const string TerraformPage = "docs/integrate/terraform.md";

    private static string TerraformPath => Path.GetDirectoryName(CondaPrograms.PathOf("terraform")) + ":";

    [Fact]
    [Trait("Tier", "Release")]
    public Task Examples_print_what_the_manual_shows() => FollowAsync($"--without {TerraformPage}");

    [Fact]
    [Trait("Tier", "Release")]
    public Task Terraform_example_prints_what_the_manual_shows() => FollowAsync(TerraformPage, TerraformPath);

    [Fact]
    [Trait("Tier", "Release")]
    public Task Examples_of_the_previous_release_still_run() => FollowAsync("--previous", TerraformPath);

    [Theory]
    [InlineData("### Upgrade steps\n\n- Rename\n  the option.\n", 9, "Rename the option.", true)]
    [InlineData("### Upgrade steps\n\n- Restart.\n\n### Added\n\n- Rename the option.\n", 9, "Rename the option.", false)]
    [InlineData("### Upgrade steps\n\n- The recipes pass `--service`.\n", 9, "The recipes pass `--service`.", false)]
    [InlineData("### Upgrade steps\n\n- Rename the option.\n", 9, "", false)]
    [InlineData("### Upgrade steps\n\n- Rename the option.\n", 1, "Rename the option.", false)]
    public async Task Exemption_needs_an_example_and_a_new_upgrade_step(string changelog, int line, string step, bool isAccepted)
    {
        var program = $"""
            import sys
            from scripts.examples.previous_manual import check_exemptions
            check_exemptions([("docs/operate/monitoring.md", {line}, sys.argv[1])], sys.argv[2])
            """;

        var run = await Shell.RunAsync(
            $"cd '{Built.Root}' && python3 -B -c '{program}' \"$STEP\" \"$CHANGELOG\"", ("STEP", step), ("CHANGELOG", changelog));

        run.Exit.ShouldBe(isAccepted ? 0 : 1, run.Error);
        run.Error.Contains("ExampleError", StringComparison.Ordinal).ShouldBe(!isAccepted, run.Error);
    }

    [Theory]
    [InlineData("text", "Approved at 2027-01-04 10:00:00Z", "Approved at 2031-02-03 11:22:33Z", true)]
    [InlineData("text", "Approved by ann", "Approved by bob", false)]
    [InlineData("text", "Approved", "Approved\nWarning", false)]
    [InlineData("text", "Waiting\n…\nDone", "Waiting\nApproved\nDone", true)]
    [InlineData("text", "Waiting\n…\nDone", "Waiting\nRejected", false)]
    [InlineData("json", """{"status": "approved"}""", """{"status": "approved", "version": 3}""", true)]
    [InlineData("json", """{"status": "approved"}""", """{"status": "rejected"}""", false)]
    [InlineData("json", """{"by": ["ann"]}""", """{"by": ["ann", "bob"]}""", false)]
    public async Task Comparison_ignores_only_what_the_page_leaves_open(string format, string shown, string actual, bool matches)
    {
        var program = $"import sys; from scripts.examples import output; print(output.{format}_matches(*sys.argv[1:]))";
        var run = await Shell.RunAsync(
            $"cd '{Built.Root}' && python3 -B -X utf8 -c '{program}' \"$SHOWN\" \"$ACTUAL\"", ("SHOWN", shown), ("ACTUAL", actual));
        run.Output.ShouldBe($"{matches}\n", run.Error);
    }

    /// <summary>The examples run in a network namespace, so that npm, pip and Terraform can reach only the server.</summary>
    private async Task FollowAsync(string arguments, string programs = "")
    {
        using var shell = new Shell($"""
            cd '{Built.Root}' && export PATH="{programs}$PATH" &&
            exec unshare --net sh -c 'ip link set lo up && exec "$@"' sh \
              python3 -B -m scripts.examples --release '{ReleaseFiles.Folder}' {arguments}
            """);
        var run = await shell.EndAsync(TimeSpan.FromMinutes(15));
        log.WriteLine(run.Output);
        run.Exit.ShouldBe(0, run.Output + run.Error);
        run.Output.ShouldContain("commands run with their output compared");
    }
}
