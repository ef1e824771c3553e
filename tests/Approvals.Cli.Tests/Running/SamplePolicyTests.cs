using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Asks under each policy in <c>samples/policies</c> with the command that it is meant for.</summary>
[Trait("Tier", "Release")]
public sealed class SamplePolicyTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private const string Ask = "run --wait-for 0s";
    private const string Psql = "psql -h db.example.com -d orders -v ON_ERROR_STOP=1";
    private const string Request = "request --title Sample --context";

    /// <summary>The result is the status, or the stages of a pending request.</summary>
    private static readonly (string Policy, string Command, string Result)[] Recipes =
    [
        ("code-owners", Request + """ '{"files": ["db/0042.sql"]}'""", "Owners"),
        ("code-review", "request --title Sample", "Review"),
        ("coding-agent", Request + """ '{"toolCall": {"name": "Bash", "arguments": {"command": "git status"}}}'""", "approved"),
        ("database-access", Request + """ '{"project": "billing"}'""", "Owner, DBA"),
        ("database-migration", $"{Ask} -- {Psql} -f 0043.sql", "rejected"),
        ("database-migration", $"{Ask} -- {Psql} <0043.sql", "rejected"),
        ("database-migration", $"{Ask} -- {Psql} -c 'DROP DATABASE orders'", "rejected"),
        ("database-migration", Request + " sql=@0043.sql", "rejected"),
        ("database-migration", $"{Ask} -- {Psql} -f 0042.sql", "Team, DBA"),
        ("database-migration", $$"""{{Ask}} --context '{"environment": "development"}' -- {{Psql}} -f 0042.sql""", "approved"),
        ("emergency-change", $"{Ask} --service shop -- ./deploy.sh production", "Change"),
        ("expenses", Request + """ '{"amount": 1200}'""", "Manager, Finance"),
        (
            "production-deploy",
            Ask + """ --service shop --context '{"testsPassed": true, "changedFiles": ["README.md"]}' -- ./deploy.sh production""",
            "Release, Security"
        ),
        ("purchases", "request --title Sample", "Team lead, CFO"),
        ("refunds", Request + """ '{"amount": 40, "currency": "USD", "items": [{"kind": "book"}]}'""", "approved"),
        ("terraform", $"{Ask} --context '{{}}' -- terraform apply tfplan", "Platform, Destroy"),
    ];

    private static readonly string Samples = Path.Combine(Built.Root, "samples/policies");

    private readonly RunScripts scripts = new(service);

    public void Dispose() => scripts.Dispose();

    [Fact]
    public async Task Every_sample_decides_its_recipe_as_it_describes()
    {
        var names = Directory.GetFiles(Samples, "*.json").Select(Path.GetFileNameWithoutExtension).Order(StringComparer.Ordinal);
        Recipes.Select(recipe => recipe.Policy).Distinct(StringComparer.Ordinal).ShouldBe(names);
        await SetUpAsync();
        List<string> results = [];

        foreach (var (policy, command, _) in Recipes)
        {
            var words = command.Split(' ', 2);
            var run = await scripts.RunAsync($"PATH=$PWD:$PATH; approvals {words[0]} --policy {policy} {words[1]}");
            results.Add($"{command}: {await ResultOfAsync(run)}");
        }

        results.ShouldBe(Recipes.Select(recipe => $"{recipe.Command}: {recipe.Result}"));
    }

    [Fact]
    public async Task Auditor_checks_files_of_which_one_promotes_from_the_other()
    {
        scripts.Folder.Write("first.yaml", "environment: first\nautoApprove: true\nrequesters: [service:first]\n");
        scripts.Folder.Write("second.yaml", "environment: second\npromoteFrom: first\nservices: [shop]\nrequesters: [service:second]\n");
        var auditor = ("APPROVALS_TOKEN", Tokens.Create("audrey", ["auditor"], []));

        var changed = await scripts.RunAsync("approvals policy apply first.yaml second.yaml --check", auditor);
        var refused = await scripts.RunAsync("approvals policy apply first.yaml second.yaml", auditor);
        var applied = await AsOperatorAsync("approvals policy apply first.yaml second.yaml --strict");
        var exported = await scripts.RunAsync(
            "approvals policy show first -o json | tee first.json; approvals policy apply first.json second.yaml --check", auditor);

        changed.Exit.ShouldBe(1);
        changed.Output.ShouldContain("autoApprove: always");
        changed.Error.ShouldNotContain("unknown-environment");
        refused.Error.ShouldContain("requires the operator role");
        applied.Exit.ShouldBe(0, applied.Error);
        exported.Exit.ShouldBe(0, exported.Error);
        exported.Output.ShouldMatch("\"autoApprove\": ?true");
    }

    private async Task<string> ResultOfAsync(Run run)
    {
        // A command that was approved automatically runs without printing an ID.
        if (Approver.IdIn(run.Error + run.Output) is not { } id)
            return run.Exit == 0 ? "approved" : run.Error;
        using var http = new HttpClient();
        http.DefaultRequestHeaders.Authorization = new("Bearer", Tokens.Create("audrey", ["auditor"], []));
        var approval = JsonNode.Parse(await http.GetStringAsync($"{service.Url}/api/approvals/{id}"))!;
        var stages = approval["stages"]!.AsArray().Select(stage => (string?)stage!["name"]);
        return (string)approval["status"]! == "pending" ? string.Join(", ", stages) : (string)approval["status"]!;
    }

    private Task<Run> AsOperatorAsync(string script) =>
        scripts.RunAsync(script, ("APPROVALS_TOKEN", Tokens.Create("oliver", ["operator"], [])));

    private async Task SetUpAsync()
    {
        foreach (var file in Directory.GetFiles(Samples, "*.json"))
        {
            var policy = JsonNode.Parse(await File.ReadAllTextAsync(file))!;
            policy["requesters"] = new JsonArray("user:ci");
            scripts.Folder.Write("sample-" + Path.GetFileName(file), policy.ToJsonString());
        }

        scripts.Folder.Write("0042.sql", "ALTER TABLE orders DROP COLUMN note;");
        scripts.Folder.Write("0043.sql", "DROP DATABASE orders;");
        var setup = await AsOperatorAsync("""
            set -e
            for program in psql terraform deploy.sh; do echo '#!/bin/sh' >$program; chmod +x $program; done
            mkdir policies
            for file in sample-*; do mv $file policies/${file#sample-}; done
            approvals policy apply policies --strict
            """);
        setup.Exit.ShouldBe(0, setup.Error);
    }
}
