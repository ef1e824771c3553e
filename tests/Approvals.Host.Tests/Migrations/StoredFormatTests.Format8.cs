using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Migrations;

/// <summary>Uses the starts, concurrency groups and releases that version 0.6.0 stored.</summary>
public sealed partial class StoredFormatTests
{
    /// <summary>Version 0.6.0 did not count its one superseded approval as revoked.</summary>
    private static JsonElement WithSupersededApproval(JsonElement statistics)
    {
        var corrected = JsonNode.Parse(statistics.GetRawText())!;
        corrected["revoked"] = statistics.GetProperty("revoked").GetInt64() + 1;
        return JsonSerializer.SerializeToElement(corrected);
    }

    private async Task ContinueStartsAsync(Service service, JsonElement requests)
    {
        var ci = new User("ci", Key);
        string IdOf(string request) => requests.GetProperty(request).GetString()!;
        Task<Reply> StartAsync(User user, string request, string? key = null) => service.SendAsync(
            user, HttpMethod.Post, $"/api/approvals/{IdOf(request)}/start", null, ("Idempotency-Key", key ?? $"run-{IdOf(request)}"));

        (await StartAsync(UserOf("jürgen@example.com", ["requester"], []), "superseded")).ExpectProblem(409, "superseded");
        (await StartAsync(ci, "finished", key: "another-run")).ExpectProblem(409, "already-collected");
        (await StartAsync(UserOf("ann@example.com", ["requester"], []), "window")).Expect(408);
        (await StartAsync(ci, "released")).Expect(200);
        (await StartAsync(ci, "running")).Expect(200);
        (await StartAsync(ci, "waiting")).ExpectProblem(408, "in-progress");

        (await service.PostAsync(ci, $"/api/approvals/{IdOf("running")}/result", new { outcome = "succeeded" })).Expect(200);

        (await StartAsync(ci, "waiting")).Expect(200);
    }
}
