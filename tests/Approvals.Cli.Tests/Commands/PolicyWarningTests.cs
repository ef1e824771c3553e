using System.Text.Json;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Commands;

[Trait("Tier", "CI")]
public sealed class PolicyWarningTests(RealService service) : IClassFixture<RealService>
{
    private const string Risky = """{"name":"risky","form":[{"name":"system"}]}""";

    private static readonly string Operator = Tokens.Create("olivia", ["operator"], []);

    [Fact]
    public async Task Examples_pass_strict_mode_before_their_approvers_have_signed_in()
    {
        var folder = Path.Combine(Built.Root, "samples", "policies");

        var run = await Run.Async(service, Operator, ["policy", "apply", folder, "--strict", "-o", "json"]);

        run.Exit.ShouldBe(0, run.Output + run.Error);
        var outcomes = JsonElement.Parse(run.Output).EnumerateArray().ToList();
        outcomes.Count.ShouldBe(Directory.GetFiles(folder).Length);
        outcomes.ShouldAllBe(outcome => outcome.GetProperty("differences").EnumerateArray().Any(IsExamples));
        outcomes.SelectMany(Codes).Distinct(StringComparer.Ordinal).ShouldBe(["too-few-approvers"]);
        (await Run.Async(service, Operator, ["policy", "apply", folder, "--strict", "--check"])).Exit.ShouldBe(0);
    }

    [Fact]
    public async Task Warnings_are_printed_and_prevent_every_change_in_strict_mode()
    {
        const string Warning = "risky: warning form-not-enforced: Only the New request page checks the form.";
        (await ApplyAsync("""{"name":"kept"}""")).Exit.ShouldBe(0);

        var blocked = await ApplyAsync(Risky, "--strict", "--prune");
        blocked.Exit.ShouldBe(1);
        blocked.Output.ShouldStartWith("risky: blocked\n");
        blocked.Error.ShouldContain(Warning);
        blocked.Error.ShouldEndWith("--strict failed because of 1 warning. Nothing was changed.\n");
        (await Run.Async(service, Operator, ["policy", "show", "kept"])).Exit.ShouldBe(0);

        var created = await ApplyAsync(Risky);
        created.Exit.ShouldBe(0);
        created.Output.ShouldStartWith("risky: created\n");
        created.Output.ShouldNotContain("warnings");

        var unchanged = await ApplyAsync(Risky, "--check");
        (unchanged.Exit, unchanged.Output).ShouldBe((0, "risky: unchanged\n"));
        unchanged.Error.ShouldContain(Warning);

        (await ApplyAsync(Risky, "--strict", "--allow", "form-not-enforced")).Exit.ShouldBe(0);
        (await ApplyAsync(Risky, "--strict", "--allow", "names-nobody")).Exit.ShouldBe(1);

        var json = await ApplyAsync(Risky, "--strict", "-o", "json");
        json.Exit.ShouldBe(1);
        Codes(JsonElement.Parse(json.Output)[0]).ShouldContain("form-not-enforced", StringComparer.Ordinal);
    }

    private static bool IsExamples(JsonElement difference) => difference.GetProperty("field").ValueEquals("examples");

    private static IEnumerable<string> Codes(JsonElement outcome) =>
        outcome.GetProperty("warnings").EnumerateArray().Select(warning => warning.GetProperty("code").GetString()!);

    private Task<Run> ApplyAsync(string policy, params string[] options) =>
        Run.Async(service, Operator, ["policy", "apply", "-", .. options], policy);
}
