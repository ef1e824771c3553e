using System.Text.RegularExpressions;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;

namespace Approvals.Host.Tests.Evidence;

/// <summary>The summary gives the periods in which each control was on.</summary>
[Trait("Tier", "CI")]
public sealed partial class ControlPeriodTests : IDisposable
{
    private const string Deploys = "Minimum policy with WorkflowId: deploy-*; MinApprovers: 2";
    private const string Payments = "Minimum policy with WorkflowId: pay-*; Approvers: group:a, group:b";
    private const string TwoPerson = "Two-person administration";

    private static readonly (string, string) Admin = ("Approvals:Admin:Approvers", "user:sam@example.com");

    private readonly string folder = Directory.CreateTempSubdirectory("approvals-controls-").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task Restart_without_a_control_leaves_a_gap()
    {
        var database = PreparedDatabase.OnSqlite(folder);
        var off = await SummaryAsync(database);
        off.ShouldContain("Two-person administration was not on");
        off.ShouldContain("No minimum policy was on");
        await SummaryAsync(database, [Admin, .. DeploysAt(0), .. PaymentsAt(1)]);
        await SummaryAsync(database, PaymentsAt(0));

        var summary = await SummaryAsync(database, [Admin, .. DeploysAt(0), .. PaymentsAt(1)]);

        Row().Matches(summary).Select(row => (row.Groups["control"].Value, row.Groups["end"].Value == "Still on")).ShouldBe(
            [(TwoPerson, false), (Deploys, false), (Payments, true), (TwoPerson, true), (Deploys, true)]);
        summary.ShouldNotContain("was not on");
    }

    private static (string, string)[] DeploysAt(int index) =>
        [($"Approvals:Policies:{index}:WorkflowId", "deploy-*"), ($"Approvals:Policies:{index}:MinApprovers", "2")];

    private static (string, string)[] PaymentsAt(int index) =>
    [
        ($"Approvals:Policies:{index}:WorkflowId", "pay-*"), ($"Approvals:Policies:{index}:Approvers:0", "group:a"),
        ($"Approvals:Policies:{index}:Approvers:1", "group:b"),
    ];

    private static async Task<string> SummaryAsync(string database, params (string, string)[] settings)
    {
        await using var site = await LocalSite.StartAsync("sqlite", [("Database:ConnectionString", database), .. settings]);
        return await new EvidenceSite { Site = site }.TextAsync("summary.html");
    }

    [GeneratedRegex("<td>(?<control>[^<]+)</td><td>[^<]+ UTC</td><td>(?<end>[^<]+)</td>", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Row();
}
