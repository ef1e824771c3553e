using System.Text.Json;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Migrations;

/// <summary>Uses the attempts, sources, replacements, fixed inputs and comments that version 0.7.0 stored.</summary>
public sealed partial class StoredFormatTests
{
    private async Task ContinueAttemptsAsync(Service service, JsonElement requests)
    {
        var ci = new User("ci", Key);
        string IdOf(string request) => requests.GetProperty(request).GetString()!;
        Task<Reply> StartAsync(string request, object body, string? key = null) => service.SendAsync(
            ci, HttpMethod.Post, $"/api/approvals/{IdOf(request)}/start", body, ("Idempotency-Key", key ?? $"run-{IdOf(request)}"));
        static int AttemptsIn(Reply reply) => reply.Expect(200).Json.GetProperty("attempts").GetInt32();

        (await StartAsync("failed", new { reportsResult = true }, key: "another-run")).ExpectProblem(409, "already-collected");
        AttemptsIn(await StartAsync("failed", new { reportsResult = true })).ShouldBe(3);
        AttemptsIn(await service.PostAsync(ci, $"/api/approvals/{IdOf("retrying")}/result", new { outcome = "succeeded" })).ShouldBe(2);
        AttemptsIn(await StartAsync("replayed", new { claim = false, reportsResult = true }, key: "third-replay")).ShouldBe(3);
        (await StartAsync("unclaimed", new { })).Expect(200);
        (await StartAsync("unclaimed", new { }, key: "another-run")).ExpectProblem(409, "already-collected");
        (await StartAsync("erased", new { reportsResult = true })).ExpectProblem(410, "erased");

        var page = (await service.GetAsync(Auditor, $"/approvals/{IdOf("ships")}")).Expect(200).Text;
        page.ShouldContain("Change 4");
        page.ShouldContain("Change 3");
    }

    private async Task ContinueFeedbackAsync(Service service, JsonElement requests)
    {
        var bob = UserOf("bob@example.com", ["approver"], ["platform"]);
        string PathTo(string request, string action) => $"/api/approvals/{requests.GetProperty(request).GetString()}/{action}";

        (await service.SendAsync(bob, HttpMethod.Delete, PathTo("replaced", "delegate"))).Expect(403);
        (await service.PostAsync(bob, PathTo("replaced", "approve"))).Expect(403);
        (await service.PostAsync(UserOf("dave", ["approver"], []), PathTo("replaced", "approve"))).Expect(200);

        var conflict = await service.PostAsync(bob, PathTo("fixed", "approve"), new { inputs = new { amount = 200 } });
        conflict.ExpectProblem(409, "inputs-conflict");
        var approved = (await service.PostAsync(bob, PathTo("fixed", "approve"))).Expect(200);
        approved.Decision.GetProperty("inputs").GetProperty("amount").GetInt32().ShouldBe(500);

        (await PageOfAsync("commented")).ShouldContain("At the deadline, it will be rejected");
        (await PageOfAsync("explained")).ShouldContain("Will be approved at the deadline");

        async Task<string> PageOfAsync(string request) =>
            (await service.GetAsync(bob, $"/approvals/{requests.GetProperty(request).GetString()}")).Expect(200).Text;
    }
}
