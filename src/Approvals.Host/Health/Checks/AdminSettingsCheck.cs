using Approvals.Application.Health;
using Approvals.Application.TwoPerson;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

/// <summary>Fails while an operator could avoid two-person administration by choosing a node.</summary>
internal sealed class AdminSettingsCheck() : ServerCheck("admin-settings", "Admin settings", "admin")
{
    protected override string Remedy => "give every node the same Approvals:Admin settings, and restart the nodes that differ";

    public override bool AppliesTo(ServiceSettings settings) => settings.Nodes is not null;

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        var nodes = await services.GetRequiredService<IProposalStore>().ReadNodeSettingsAsync(token);
        var groups = nodes.OrderBy(node => node.Key, StringComparer.Ordinal)
            .GroupBy(node => node.Value, node => node.Key, StringComparer.Ordinal)
            .Select(group => $"{(group.Key is null ? "off" : $"settings {group.Key[..8]}")} on {string.Join(", ", group)}")
            .ToList();
        return groups.Count > 1
            ? CheckResult.Failing($"the nodes disagree about Approvals:Admin: {string.Join("; ", groups)}")
            : CheckResult.Ok("the nodes agree about Approvals:Admin");
    }
}
