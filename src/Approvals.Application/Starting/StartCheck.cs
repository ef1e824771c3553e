using Approvals.Application.Holds;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Starting;

namespace Approvals.Application.Starting;

/// <summary>Applies <see cref="StartRules"/> to a state outside its entity, at the database's time.</summary>
public sealed class StartCheck(DatabaseClock clock, FreezeCache cache)
{
    public StartVerdict Judge(Approval approval)
    {
        var (freezes, now) = CircumstancesOf(approval);
        return StartRules.Judge(approval, freezes, now);
    }

    public StartVerdict Judge(Approval approval, ApprovalCommand.Start command)
    {
        var (freezes, now) = CircumstancesOf(approval);
        return StartRules.Judge(approval, freezes, now, command);
    }

    /// <summary>The approval for a program that may act on it.</summary>
    public ApprovalView ViewOf(Approval approval)
    {
        var (freezes, now) = CircumstancesOf(approval);
        return ApprovalView.ForProgram(approval, freezes, now);
    }

    /// <summary>A state that was not read together with the freezes is judged by those that this node knows.</summary>
    private (FreezeSet Freezes, DateTimeOffset Now) CircumstancesOf(Approval approval)
    {
        var freezes = approval.Freezes ?? cache.Current;
        return (freezes, clock.NowFor(approval, freezes));
    }
}
