using Approvals.Application.Audit;
using Approvals.Application.Health;
using Approvals.Application.Signing;
using Approvals.Domain.Json;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

/// <summary>A root is signed every day. Events that no root covers could be removed unnoticed.</summary>
internal sealed class AuditRootCheck() : ServerCheck("audit-root", "Signed audit root", "audit root")
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(2);

    protected override string Remedy => "check the clock, keep a server running, and search its log for 'audit root'";

    public override CheckSchedule ScheduleFor(ServiceSettings settings) => CheckSchedule.Occasional;

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        if (await services.GetRequiredService<IAuditRootStore>().NewestAsync(token) is not { } newest)
            return CheckResult.Ok("no root has been signed yet");
        var keys = services.GetService<ReceiptKeys>() ?? services.GetServices<SigningKeys>().OfType<ReceiptKeys>().First();
        if (SignedRoots.Read(newest.Text, await keys.PublicAsync(token)) is not { } root)
            return CheckResult.Warning($"the signature of root {newest.Number} is invalid");
        var text = $"the newest root was signed at {UtcJsonConverter.Text(root.At)}";
        var age = services.GetRequiredService<TimeProvider>().GetUtcNow() - root.At;
        return age.Duration() > MaxAge ? CheckResult.Warning(text) : CheckResult.Ok(text);
    }
}
