using Approvals.Application.Health;
using Approvals.Application.Setup;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

/// <summary>Warns while the server still prints setup links.</summary>
internal sealed class SetupLinkCheck() : ServerCheck("setup-link", "Setup link", "setup")
{
    protected override string Remedy =>
        "open the setup link and create the first operator; see /docs/guide/install#create-the-first-operator";

    public override bool AppliesTo(ServiceSettings settings) => settings.Auth.LocalAccounts;

    public override CheckSchedule ScheduleFor(ServiceSettings settings) => CheckSchedule.Occasional;

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        return await services.GetRequiredService<IFirstOperatorSetup>().IsOpenAsync(token)
            ? CheckResult.Warning(
                "nobody has signed in yet, so anyone who can read the server's output can use its setup link to become an operator")
            : CheckResult.Ok("setup is closed");
    }
}
