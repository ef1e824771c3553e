using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies.Fields;

/// <summary>Declares how a top-level field of <see cref="PolicyDocument"/> behaves. A field omits the members that do not apply.</summary>
/// <param name="Name">The field's name in JSON.</param>
public sealed record PolicyField(string Name)
{
    /// <summary>The label in lists of changes. Null for the name, split into words.</summary>
    public string? Label { get; init; }

    /// <summary>The heading on the policy page under which the sentences of <see cref="Describe"/> appear.</summary>
    public FieldTopic Topic { get; init; }

    /// <summary>The sentences that state the field's effect, from the policy and a request under it. Null items are omitted.</summary>
    public Func<PolicyDocument, ApprovalRequest, IEnumerable<string?>>? Describe { get; init; }

    /// <summary>The value in words, for a list of changes. Only a field whose JSON is hard to read needs this.</summary>
    public Func<PolicyDocument, ApprovalRequest, string?>? DescribeValue { get; init; }

    /// <summary>True for a policy that the previous release must not see, because ignoring this field would be unsafe.</summary>
    public Func<PolicyDocument, bool>? ExcludesPreviousRelease { get; init; }

    /// <summary>Adds the errors in a draft policy. <c>CreateRequestValidator</c> validates the fields that requests have too.</summary>
    internal Action<ValidationErrors, PolicyDocument>? Validate { get; init; }

    /// <summary>Returns a valid draft with the value to store, so that two spellings of one value are no change between versions.</summary>
    internal Func<PolicyDocument, ApprovalRequest, PolicyDocument>? Normalize { get; init; }

    /// <summary>For a field that requests have too: puts the policy's value into a request before its validation.</summary>
    internal Func<PolicyDocument, CreateApprovalRequest, CreateApprovalRequest>? Apply { get; init; }

    /// <summary>For a field that requests have too: true if the requester sent another value than the policy sets.</summary>
    internal Func<SentTerms, bool>? Conflicts { get; init; }

    /// <summary>For a field that only policies have: stores its value in a validated request, where later rules can read it.</summary>
    internal Func<PolicyDocument, ApprovalRequest, ApprovalRequest>? Restrict { get; init; }

    /// <summary>Adds errors if what the requester sent does not meet the field. The API returns 400, and a replay reports it.</summary>
    internal Action<ValidationErrors, PolicyDocument, ApprovalRequest>? CheckRequest { get; init; }

    /// <summary>True if a change of the field is provably no weaker. Without this member, every change weakens the policy.</summary>
    internal Func<PolicyDocument, PolicyDocument, bool>? IsAsStrict { get; init; }

    /// <summary>True if the effect follows from a request alone. A replay names any other changed field as not simulated.</summary>
    internal bool IsSimulated { get; init; }

    /// <summary>For a field that affects the decision but not the route: true if a past request and its replay agree on it.</summary>
    internal Func<ApprovalRequest, ApprovalRequest, bool>? IsSameInReplay { get; init; }

    /// <summary>The name that a replay reports if <see cref="IsSameInReplay"/> returns false.</summary>
    internal string NameInReplay { get; init; } = Name;
}
