using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Terraform;

/// <summary>Submits plans. Their JSON is written with single quotes, which become double quotes.</summary>
internal static class Plans
{
    public static JsonNode Json(string text) => JsonNode.Parse(text.Replace('\'', '"'), documentOptions: new JsonDocumentOptions { MaxDepth = 200 })!;

    public static async Task<(Run Run, string? Body)> SubmitAsync(string input, params string[] options)
    {
        var service = new FakeService().On("POST /api/approvals", FakeService.Approval());
        var run = await Run.Async(service, input, CancellationToken.None, ["request", "--title", "Apply", .. options]);
        return (run, service.Calls.SingleOrDefault()?.Body);
    }

    /// <summary>The plan as it is sent, after a check of the API's size and depth limits.</summary>
    public static async Task<JsonNode> ReduceAsync(string plan, params string[] options)
    {
        var (run, body) = await SubmitAsync(plan.Replace('\'', '"'), ["--terraform-plan", "-", .. options]);
        run.Exit.ShouldBe(0, run.Error);
        System.Text.Encoding.UTF8.GetByteCount(body!).ShouldBeLessThanOrEqualTo(256 * 1024);
        return JsonNode.Parse(body!, documentOptions: new JsonDocumentOptions { MaxDepth = 32 })!["context"]!["plan"]!;
    }

    public static JsonNode FirstChange(this JsonNode plan) => plan["resource_changes"]![0]!["change"]!;

    public static void ShouldBeJson(this JsonNode? actual, string expected) => JsonNode.DeepEquals(actual, Json(expected)).ShouldBeTrue(actual?.ToJsonString());
}
