using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Application.Protection;

/// <summary>Sensitive changes need a recent sign-in, so that a person who finds an unlocked machine cannot make them.</summary>
public static class RecentSignIn
{
    private static readonly Refusal OldToken = new(
        RefusalCode.SignInRequired, "This action requires a recent sign-in. Run 'approvals login --allow admin' again, and retry.");

    /// <exception cref="SignInRequiredException">The caller must sign in again.</exception>
    public static void Require(Caller caller)
    {
        if (caller.HasOldSignIn)
            throw new SignInRequiredException(caller.HasPersonalToken ? OldToken : SignInRule.OldSession);
    }

    /// <summary>A personal token needs a recent sign-in only to change keys, accounts, groups and policies.</summary>
    /// <exception cref="SignInRequiredException">The caller must sign in again.</exception>
    public static void Require(Caller caller, ProtectedCall call)
    {
        var keepsAccess = call is ProtectedCall.Override or ProtectedCall.Replace or ProtectedCall.EraseRequest or ProtectedCall.ErasePerson
            or ProtectedCall.LiftFreeze or ProtectedCall.RemoveFreezeSchedule or ProtectedCall.Exempt;
        if (keepsAccess)
            RequireForCookie(caller);
        else
            Require(caller);
    }

    /// <summary>For calls that a personal token can make throughout its lifetime.</summary>
    /// <exception cref="SignInRequiredException">The caller must sign in again.</exception>
    public static void RequireForCookie(Caller caller)
    {
        if (!caller.HasPersonalToken)
            Require(caller);
    }
}
