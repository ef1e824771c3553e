using Approvals.Application.Creation;
using Approvals.Application.Gateway;
using Approvals.Domain;

namespace Approvals.Web.Guards;

/// <summary>Creates a request from a form.</summary>
internal static class RequestSubmission
{
    /// <summary>A form that is submitted again returns its earlier request, unless that request has ended without an approval.</summary>
    public static Task<CommandResult> SubmitAsync(
        this CreateApprovalHandler creates, CreateApprovalCommand command, FormKey formKey, CancellationToken cancellationToken) =>
        formKey.SubmitAsync(
            key => creates.HandleAsync(command with { Key = key }, cancellationToken), result => Task.FromResult(IsUndone(result)));

    private static bool IsUndone(CommandResult result)
    {
        if (result is not { Changed: false, Refusal: null, Approval: Approval.Decided earlier })
            return false;
        return earlier.Decision.Outcome != Outcome.Approved || earlier.Revocation is not null;
    }
}
