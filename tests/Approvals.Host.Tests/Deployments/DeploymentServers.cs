using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Deployments;

/// <summary>Servers with a staging policy, and with three production policies. Each policy is bound to a key of its own.</summary>
public abstract class DeploymentServers : SharedServices
{
    public static readonly User Root = User.Of("root@company.com", ["operator"]);
    public static readonly User Ann = User.Approver("ann@company.com");

    /// <summary>Uses the policy <c>staging</c>, which approves automatically.</summary>
    public static readonly User Staging = KeyOf("staging");

    /// <summary>Uses the policy <c>production</c>, which accepts the services that start with <c>shop</c>.</summary>
    public static readonly User Production = KeyOf("production");

    /// <summary>Uses the policy <c>promoted</c>, which promotes from staging to production.</summary>
    public static readonly User Promoted = KeyOf("promoted");

    /// <summary>Uses the policy <c>emergency</c>, also for production.</summary>
    public static readonly User Emergency = KeyOf("emergency");

    /// <summary>Uses the policy <c>plain</c>, which has no environment.</summary>
    public static readonly User Plain = KeyOf("plain");

    private static readonly User[] Keys = [Staging, Production, Promoted, Emergency, Plain];

    protected static (string Key, string Value)[] Settings =>
    [
        .. Keys.SelectMany((key, index) => new[]
        {
            ($"Auth:ApiKeys:{index}:Key", key.Token), ($"Auth:ApiKeys:{index}:Name", key.Name),
            ($"Auth:ApiKeys:{index}:Roles:0", "requester"),
        }),
    ];

    protected async Task SavePoliciesAsync()
    {
        await SaveAsync(Staging, new() { ["environment"] = "staging", ["autoApprove"] = new { path = "/build", op = "eq", value = 1 } });
        await SaveAsync(Production, new() { ["environment"] = "production", ["services"] = new List<string> { "shop*", "billing" } });
        await SaveAsync(Promoted, new() { ["environment"] = "production", ["promoteFrom"] = "staging" });
        await SaveAsync(Emergency, new() { ["environment"] = "production" });
        await SaveAsync(Plain, []);
    }

    private static User KeyOf(string name) => new(name, $"ak_of_the_{name}_pipeline_in_these_tests");

    private async Task SaveAsync(User key, Dictionary<string, object> fields)
    {
        fields["requesters"] = new[] { $"service:{key.Name}" };
        fields["approvers"] = new[] { $"user:{Ann.Name}" };
        (await One.SendAsync(Root, HttpMethod.Put, $"/api/policies/{key.Name}", fields)).Expect(201);
    }

    public sealed class OnPostgres : DeploymentServers
    {
        public override async Task InitializeAsync()
        {
            var database = await PreparedDatabase.OnPostgresAsync();
            One = new Service("postgres", database, Settings);
            Two = new Service("postgres", database, Settings);
            await SavePoliciesAsync();
        }
    }

    public sealed class OnSqlite : DeploymentServers
    {
        public override Task InitializeAsync()
        {
            One = new Service("sqlite", null, Settings);
            Two = One;
            return SavePoliciesAsync();
        }
    }
}
