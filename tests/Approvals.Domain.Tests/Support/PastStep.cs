using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;

namespace Approvals.Domain.Tests.Support;

/// <summary>A step before the command under test: time passes, or commands are carried out. None of these commands may be refused.</summary>
internal sealed record PastStep(Action<Scenario> Apply)
{
    public static PastStep Requested(int quorum = 1, int rejections = 1) => Requested(Some.Request(quorum, rejections: rejections));

    public static PastStep Requested(ApprovalRequest request) => Done(Create(request));

    public static PastStep Approved(Caller by) => Done(Approve(by));

    public static PastStep Rejected(Caller by) => Done(Reject(by));

    public static PastStep Retracted(Caller by) => Done(Retract(by));

    public static PastStep DelegatedTo(Caller from, Caller to) => Done(DelegateTo(from, to));

    public static PastStep RevokedDelegation(Caller from) => Done(RevokeDelegation(from));

    public static PastStep Cancelled() => Done(Cancel(Some.Rita));

    public static PastStep Overridden(Outcome outcome = Outcome.Rejected) => Done(Override(Some.Operator, outcome));

    public static PastStep Done(params ApprovalCommand[] commands) => new(scenario =>
    {
        foreach (var command in commands)
        {
            scenario.When(command);
            scenario.Last!.Refusal.ShouldBeNull();
        }
    });

    public static PastStep Knowing(SilenceEvidence evidence) => new(scenario => scenario.Evidence = evidence);

    public static PastStep Minutes(double minutes) => new(scenario => scenario.After(TimeSpan.FromMinutes(minutes)));

    public static PastStep Milliseconds(int milliseconds) => new(scenario => scenario.After(TimeSpan.FromMilliseconds(milliseconds)));
}
