using System.Text.Json;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Allowances;

/// <summary>A minimum policy with <c>AllowAllowances: false</c> makes approvers review every request that it covers.</summary>
[Trait("Tier", "CI")]
public sealed class ForbiddenAllowanceTests : IDisposable
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly User Agent = User.Of("agent@company.com", ["requester"]);
    private static readonly object Grant = new { allowance = new { uses = 5, forMs = 3_600_000 } };

    private readonly string directory = Directory.CreateTempSubdirectory("approvals-allowances-").FullName;

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [Fact]
    public async Task Minimum_policy_disables_existing_allowances_and_prevents_new_ones()
    {
        await using (var permitting = Start(("Approvals:Policies:0:Policy", "production")))
        {
            foreach (var name in (string[])["production", "staging"])
            {
                var policy = new { requesters = new[] { "user:agent@company.com" }, approvers = new[] { "user:ann@company.com" }, allowance = new { sameAs = new[] { "/tool" }, uses = 5, forMs = 3_600_000 } };
                (await permitting.SendAsync(Root, HttpMethod.Put, "/api/policies/" + name, policy)).Expect(201);
                (await new Approval(permitting, (await CreateAsync(permitting, name)).String("id")).Approve(Ann, Grant)).Expect(200);
                (await CreateAsync(permitting, name)).Cause.ShouldBe("allowance");
            }
        }

        await using var forbidding = Start(("Approvals:Policies:0:Policy", "production"), ("Approvals:Policies:0:AllowAllowances", "false"));
        var created = await CreateAsync(forbidding, "production");
        created.String("status").ShouldBe("pending");
        created.Json.GetProperty("allowance").ValueKind.ShouldBe(JsonValueKind.Null);
        (await new Approval(forbidding, created.String("id")).Approve(Ann, Grant)).ExpectProblem(400, "invalid-request");
        (await CreateAsync(forbidding, "staging")).Cause.ShouldBe("allowance");
        (await forbidding.GetAsync(Agent, "/api/allowances")).Expect(200).Json.GetProperty("items").GetArrayLength().ShouldBe(1);
    }

    private static async Task<Reply> CreateAsync(Service service, string policy) =>
        (await service.PostAsync(Agent, "/api/approvals", new { title = "Run sql", policy, context = new { tool = "sql" } })).Expect(201);

    private Service Start(params (string Key, string Value)[] settings) => new("sqlite", $"Data Source={Path.Combine(directory, "approvals.db")}", settings);
}
