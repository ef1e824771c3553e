using Approvals.Application.People;
using Approvals.Application.TwoPerson;
using Approvals.Domain.Principals;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

/// <summary>Warns if two-person administration would lock operators out, or would let them see the links of other users.</summary>
internal sealed class AdminApproversCheck() : ServerCheck("admin-approvers", "Two-person administration", "admin")
{
    public override bool LogsWarnings => true;

    protected override string Remedy =>
        "add approvers with 'approvals-server invite NAME', and set up email; see /docs/guide/two-person-administration";

    public override bool AppliesTo(ServiceSettings settings) => settings.Approvals.Admin.IsEnabled;

    public override CheckSchedule ScheduleFor(ServiceSettings settings) => CheckSchedule.Occasional with { FirstDelay = TimeSpan.Zero };

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        var admin = settings.Approvals.Admin;
        var approvers = await FindApproversAsync(services.GetRequiredService<IMembershipReader>(), admin, token);
        var problems = new List<string>();
        if (approvers.Count < admin.MinApprovers)
            problems.Add($"too few admin approvers are known to be able to sign in ({approvers.Count} of {admin.MinApprovers})");
        else if (approvers.Count == admin.MinApprovers && approvers.Find(member => member.Roles.HasFlag(Roles.Operator)) is { } proposer)
            problems.Add($"too few admin approvers are known to be able to sign in to approve the changes of {proposer.Name.Name}");
        if (settings.Auth.LocalAccounts && (!settings.Channels.Email.IsConfigured || settings.PublicUrl is null))
            problems.Add("invitation links cannot be emailed without Channels:Email:Host and PublicUrl, so operators will see them");
        return problems.Count == 0
            ? CheckResult.Ok("enough admin approvers can sign in")
            : CheckResult.Warning(string.Join("; ", problems));
    }

    /// <summary>Stops reading a group as soon as there are more than enough approvers.</summary>
    private static async Task<List<Member>> FindApproversAsync(IMembershipReader members, AdminOptions admin, CancellationToken token)
    {
        const int PageSize = 100;
        var found = CanSignIn((await members.FindAsync(admin.Approvers, token)).Values);
        foreach (var group in admin.Approvers.Where(approver => approver.Kind == PrincipalKind.Group))
        {
            Principal? after = null;
            while (found.Count <= admin.MinApprovers
                && await members.ListMembersAsync(group, after, PageSize, token) is [.., var last] page)
            {
                found = CanSignIn(found.Concat(page));
                after = last.Name;
            }
        }

        return found;
    }

    private static List<Member> CanSignIn(IEnumerable<Member> members) =>
        [.. members.Where(member => !member.IsInvited).DistinctBy(member => member.Person?.Id.ToString() ?? member.Name.Text)];
}
