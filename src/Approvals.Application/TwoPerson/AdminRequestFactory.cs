using System.Globalization;
using Approvals.Application.Administration;
using Approvals.Application.Gateway;
using Approvals.Application.Setup;
using Approvals.Domain;
using Approvals.Domain.Creation;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.TwoPerson;

/// <summary>Creates the request for a protected call. It bypasses admission, because no policy applies to such a request.</summary>
public sealed class AdminRequestFactory(
    AdminOptions options, IApprovalGateway gateway, RequestDefaults defaults, NewInstallationDefaults installation)
{
    private const string ShownLinkWarning =
        "**The link will not be emailed.** The proposer will see it, and will be able to sign in as this person.";

    /// <summary>Returns the existing request if another node has already created it with this ID.</summary>
    /// <exception cref="AdminRefusedException">Too few approvers are listed, or the change cannot be shown in a request.</exception>
    public async Task<Approval> CreateAsync(Guid id, Caller caller, IReadOnlyList<AdminChange> changes, CancellationToken cancellationToken)
    {
        var proposed = new ProposedChange(changes[0], [.. changes.Skip(1)]);
        var draft = new CreateApprovalRequest
        {
            Title = proposed.Title,
            Description = proposed.ShowsLink ? ShownLinkWarning : null,
            Context = proposed.ToContext(),
            Approvers = [.. options.Approvers.Select(approver => approver.Text)],
            RequireMinApprovers = options.ApprovalsFor(caller),
            TimeoutAction = "reject",
            ValidForMs = (long)options.ValidFor.TotalMilliseconds,
        };
        var terms = await installation.ApplyToAsync(defaults, cancellationToken);
        terms = terms with { DefaultTimeoutMs = (long)options.Timeout.TotalMilliseconds };
        var (request, errors) = CreateRequestValidator.Validate(draft, caller.Name, terms, starters: new Starters(caller, null));
        if (request is null)
            throw new AdminRefusedException(errors.Keys.Any(IsAboutQuorum) ? TooFewApprovers(caller) : Refusal.Invalid(errors));

        request = request with { Highlights = proposed.Highlights, Administration = new AdministrationMark(AdminChange.DigestOf(changes)) };
        var result = await gateway.AskAsync(id, new ApprovalCommand.Create(caller, request, MinimumPolicy.None), cancellationToken);
        return result.Refusal is { } refusal ? throw new AdminRefusedException(refusal) : result.Approval!;
    }

    private static bool IsAboutQuorum(string field) => field is "approvers" or "requireMinApprovers";

    private Refusal TooFewApprovers(Caller caller)
    {
        var needed = options.ApprovalsFor(caller).ToString(CultureInfo.InvariantCulture);
        var reason = caller.Self.IsUser ? "You cannot approve your own change." : "A call with an API key needs one more approval.";
        return new Refusal(
            RefusalCode.PolicyViolation,
            $"Nothing was changed, because Approvals:Admin:Approvers lists too few people. Approvals needed: {needed}. {reason}");
    }
}
