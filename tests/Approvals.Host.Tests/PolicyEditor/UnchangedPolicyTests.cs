using System.Text.Json.Nodes;
using Approvals.Domain.NamedPolicies.Examples;
using Approvals.Domain.Requests;
using Approvals.Host.Tests.Completeness;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Web.PolicyEditor;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>Saving a policy in the editor without an edit keeps its rules and its version.</summary>
/// <remarks>The class has its own server, because its policies bind requesters whom other tests use.</remarks>
[Trait("Tier", "CI")]
public sealed class UnchangedPolicyTests(OwnBrowserTestHost server) : IClassFixture<OwnBrowserTestHost>
{
    private const string Api = "/api/policies/unchanged";

    [Fact]
    public Task Every_template_is_kept() => ShouldKeepAsync(PolicyTemplate.All.Select(template => PolicyJson.Write(template.Document)));

    [Fact]
    public Task Every_sample_is_kept() => ShouldKeepAsync(
        Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "../../../../../samples/policies"), "*.json").Select(File.ReadAllText));

    [Fact]
    [Trait("Tier", "Release")]
    public Task Both_values_of_every_field_are_kept() => ShouldKeepAsync(
        PolicyExamples.Fields.Select(PolicyExamples.For)
            .SelectMany(example => new[] { example.Before, example.After })
            // The server refuses to store a policy whose examples fail.
            .Where(policy => ExampleRunner.Failures(policy, new RequestDefaults()).Count == 0)
            .Select(PolicyJson.Write));

    private async Task ShouldKeepAsync(IEnumerable<string> documents)
    {
        var root = await server.Site.SignedInAsync("root@company.com", "operator");
        using var editor = new EditorSession(root, "unchanged");
        var distinct = documents.Distinct(StringComparer.Ordinal).ToList();
        distinct.ShouldNotBeEmpty();
        foreach (var json in distinct)
        {
            var policy = JsonNode.Parse(json)!.AsObject();
            policy.Remove("name");
            var stored = await root.CallAsync(HttpMethod.Put, Api, policy);
            stored.Status.ShouldBeInRange(200, 201, json + stored.Text);
            var before = (await root.GetAsync(Api)).Text;

            await editor.ReloadAsync();
            editor.ValueOf("view").ShouldBe("form", json);
            editor.Text.ShouldNotContain(": incomplete", customMessage: json);
            await editor.SaveAsync();

            (await root.GetAsync(Api)).Text.ShouldBe(before);
        }
    }
}
