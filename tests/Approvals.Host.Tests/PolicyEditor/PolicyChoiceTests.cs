using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>The editor's review and <c>doctor</c> name the same requesters who can choose between policies.</summary>
[Trait("Tier", "CI")]
public sealed class PolicyChoiceTests
{
    private const string Choice = "can choose between the policies deploy and starter";

    private static readonly (string, string)[] ConfiguredKey =
    [
        ("Auth:ApiKeys:0:Key", "ak_a-key-for-the-policy-choice-tests"), ("Auth:ApiKeys:0:Name", "nightly"),
        ("Auth:ApiKeys:0:Roles", "requester"), ("Auth:ApiKeys:0:Groups", "jobs"),
    ];

    private static readonly (string Starter, string Deploy, string? Named)[] Cases =
    [
        ("service:ci", "service:ci", "service:ci"),
        ("service:c*", "service:ci", "service:ci"),
        ("service:build-*", "*", "service:build-*"),
        ("group:dev", "group:dev", "group:dev"),
        ("group:dev", "group:ops", "user:bob@example.com"),
        ("group:d*", "group:o*", "user:bob@example.com"),
        ("user:bob@example.com", "group:ops", "user:bob@example.com"),
        ("group:robots", "service:ci", "service:ci"),
        ("group:jobs", "service:nightly", "service:nightly"),
        ("service:ci", "service:ci-*", null),
        ("group:dev", "group:sales", null),
        ("service:github/*", "service:github/production/*", null),
    ];

    [Fact]
    public async Task Review_and_doctor_name_the_requester_once_and_fail_nothing()
    {
        await using var site = await LocalSite.StartAsync("sqlite", ConfiguredKey);
        using var ann = await site.JoinAsync("ann@example.com", ["operator", "approver"]);
        using var bob = await site.JoinAsync("bob@example.com", groups: ["dev", "ops"]);
        await ann.CallAsync(HttpMethod.Post, "/api/keys", new { name = "ci", roles = new[] { "requester" }, groups = new[] { "robots" } });
        await PutAsync(ann, "deploy", "service:earlier");

        foreach (var (starter, deploy, named) in Cases)
        {
            await PutAsync(ann, "starter", starter);
            const string Editor = "/policies/deploy/edit";
            var review = await ann.SubmitAsync(await ann.GetAsync(Editor), Editor, ("requesters", deploy), ("action", "review"));
            var saved = await PutAsync(ann, "deploy", deploy);

            string[] expected = named is null ? [] : [named];
            review.Status.ShouldBe(200, review.VisibleText());
            NamedIn(review.VisibleText()).ShouldBe(expected, $"review of {starter} and {deploy}");
            NamedIn(await DoctorAsync(site)).ShouldBe(expected, $"doctor for {starter} and {deploy}");
            saved.Text.ShouldNotContain(Choice, customMessage: "a warning in the API would fail --strict");
        }
    }

    [Fact]
    public async Task Requesters_with_the_same_choice_share_one_notice()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        using var ann = await site.JoinAsync("ann@example.com", ["operator", "approver"]);
        await PutAsync(ann, "starter", "service:*");
        await PutAsync(ann, "deploy", [.. Enumerable.Range(10, 11).Select(number => $"service:ci-{number}")]);

        (await DoctorAsync(site)).ShouldContain($"service:ci-18, service:ci-19 and others {Choice}");
    }

    private static IEnumerable<string> NamedIn(string text) => text.Split(" " + Choice).SkipLast(1).Select(part => part.Split(' ')[^1]);

    private static async Task<BrowserResponse> PutAsync(BrowserClient browser, string name, params string[] requesters)
    {
        var policy = new { requesters, approvers = new[] { "user:ann@example.com" } };
        var saved = await browser.CallAsync(HttpMethod.Put, "/api/policies/" + name, policy);
        saved.Status.ShouldBeLessThan(300, saved.Text);
        return saved;
    }

    private static async Task<string> DoctorAsync(LocalSite site)
    {
        using var output = new StringWriter();
        (string, string)[] settings =
        [
            TestLimits.Setting, ("Database:Provider", "sqlite"), ("Database:ConnectionString", site.Database.ConnectionString),
            .. ConfiguredKey,
        ];
        var exitCode = await OperatorCommands.RunAsync(["doctor"], () => Settings.Read(settings), output, TextWriter.Null);
        exitCode.ShouldBe(0, output.ToString());
        return output.ToString();
    }
}
