using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.NamedPolicies;

/// <summary>Named policies and the service that asks under them.</summary>
internal static class Policies
{
    public static readonly Caller Ci = new(Principal.Service("ci"), [Principal.Group("builders")], Roles.Requester);

    /// <summary>Two of security and nobody else, within half an hour.</summary>
    public static readonly PolicyDocument Deploy = new()
    {
        Requesters = ["service:ci"],
        Approvers = ["group:security"],
        RequireMinApprovers = 2,
        TimeoutMs = TimeoutSpec.After(1_800_000),
        TimeoutAction = "reject",
    };

    public static NamedPolicy Named(this PolicyDocument document, string name, int version = 1)
    {
        var (stored, errors) = PolicyValidator.Validate(document, new RequestDefaults());
        errors.ShouldBeEmpty();
        return new NamedPolicy(name, version, stored!) { UpdatedAt = Start, UpdatedBy = Some.Operator.Self };
    }

    public static Admission Ask(this PolicySet policies, CreateApprovalRequest draft, Caller? by = null, bool isPolicyRequired = false) =>
        Admission.Of(draft, by ?? Ci, policies, new RequestDefaults(), isPolicyRequired);
}
