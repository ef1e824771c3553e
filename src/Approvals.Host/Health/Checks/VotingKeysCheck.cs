using Approvals.Application.Audit;
using Approvals.Application.Health;
using Approvals.Application.Keys;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

/// <summary>Lists the API keys that can vote although no second person approved them. One operator could meet a quorum with them.</summary>
internal sealed class VotingKeysCheck() : ServerCheck("voting-keys", "API keys that can vote", "keys")
{
    private const int MaxListed = 10;

    protected override string Remedy => "revoke these keys, and create those that you need again, so that a second person approves them";

    public override bool AppliesTo(ServiceSettings settings) => settings.Approvals.Admin.IsEnabled;

    public override CheckSchedule ScheduleFor(ServiceSettings settings) => CheckSchedule.Occasional;

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        var now = services.GetRequiredService<TimeProvider>().GetUtcNow();
        var found = new List<string>();
        foreach (var key in await services.GetRequiredService<IApiKeyStore>().AllAsync(token))
        {
            if (key.ExpiresAt <= now || !key.Roles.Contains("approver", StringComparer.Ordinal))
                continue;
            if (await WasApprovedAsync(services.GetRequiredService<IAdminLogReader>(), key, token))
                continue;
            var creator = (await services.GetRequiredService<IKeyCreators>().OfKeyAsync(key.Id, token)) is [var first, ..] ? first : null;
            found.Add($"{key.Name} ({key.Prefix}…, created by {creator?.Name.Text ?? "an erased person"})");
        }

        var more = found.Count > MaxListed ? $" and {found.Count - MaxListed} more" : "";
        return found.Count == 0
            ? CheckResult.Ok("a second person approved every API key that can vote")
            : CheckResult.Warning($"API keys that no second person approved can vote: {string.Join(", ", found.Take(MaxListed))}{more}");
    }

    private static async Task<bool> WasApprovedAsync(IAdminLogReader log, ApiKey key, CancellationToken token)
    {
        var entries = await log.ListAsync(new AdminLogFilter(Limit: 200) { Type = "key.created", Subject = "service:" + key.Name }, token);
        return entries.Rows.Any(row => row.ApprovalId is not null && AdminRows.TextOf(row.ReadPayload()?.After?["id"]) == $"{key.Id}");
    }
}
