using Approvals.Application.Health;
using Approvals.Application.People;
using Approvals.Application.TwoPerson;
using Approvals.Channels.Email;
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
        var approvers = await ActivatorUtilities.CreateInstance<AdminQuorum>(services, admin).FindAvailableAsync(without: null, token);
        var problems = new List<string>();
        if (approvers.Count < admin.MinApprovers)
            problems.Add($"too few admin approvers can sign in and are not out of office ({approvers.Count} of {admin.MinApprovers})");
        else if (approvers.Count == admin.MinApprovers && approvers.FirstOrDefault(IsOperator) is { } proposer)
            problems.Add($"too few admin approvers can sign in and are not out of office to approve the changes of {proposer.Name.Name}");
        if (settings.Auth.LocalAccounts && (!settings.Channels.Email.IsConfigured || settings.PublicUrl is null))
            problems.Add("invitation links cannot be emailed without Channels:Email:Host and PublicUrl, so operators will see them");
        return problems.Count == 0
            ? CheckResult.Ok("enough admin approvers can sign in")
            : CheckResult.Warning(string.Join("; ", problems));
    }

    private static bool IsOperator(Member member) => member.Roles.HasFlag(Roles.Operator);
}
