using System.Text.Json;

namespace Approvals.Host.Tests.Support.Services;

public sealed record Reply(int Status, string Text, TimeSpan? RetryAfter = null)
{
    public string? ETag { get; init; }

    public string? ApprovalStatus { get; init; }

    public JsonElement Json => JsonElement.Parse(Text);

    public string String(string member) => Json.GetProperty(member).GetString()!;

    public JsonElement Decision => Json.GetProperty("decision");

    public string Cause => Decision.GetProperty("cause").GetString()!;

    public Reply Expect(int status)
    {
        Status.ShouldBe(status, Text);
        return this;
    }

    public void ExpectProblem(int status, string code)
    {
        Expect(status);
        String("code").ShouldBe(code);
    }
}
