using Approvals.Domain.Creation;
using Approvals.Domain.NamedPolicies.Fields;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies;

/// <summary>
/// Applies a policy to a request, as <see cref="PolicyFieldCatalog"/> declares. A requester can repeat the policy's terms, because
/// programs that predate the policy name their approvers, but cannot change them.
/// </summary>
internal static class PolicyTerms
{
    /// <summary>A request with these terms and nothing else.</summary>
    public static CreateApprovalRequest RequestOf(PolicyDocument policy) => Apply(policy, new CreateApprovalRequest { Title = "-" });

    /// <summary>The request with the policy's value of each field that both can have.</summary>
    public static CreateApprovalRequest Apply(PolicyDocument policy, CreateApprovalRequest request)
    {
        foreach (var field in PolicyFieldCatalog.Fields)
            request = field.Apply?.Invoke(policy, request) ?? request;
        return request;
    }

    /// <summary>A requester may always give up validity.</summary>
    public static bool ShortensValidity(RequestTerms terms, CreateApprovalRequest request) =>
        request.ValidForMs is { } own && (terms.ValidForMs is null || own < terms.ValidForMs);

    /// <summary>The fields of a request that ask for something else than the policy sets.</summary>
    /// <param name="errors">Gets the errors of fields that cannot be read.</param>
    /// <param name="held">The validated terms of the policy.</param>
    public static IReadOnlyList<string> Differences(
        ValidationErrors errors, PolicyDocument policy, CreateApprovalRequest sent, ApprovalRequest held)
    {
        TimingSpecReader.CheckTimeout(errors, sent);
        // An invalid condition may have no canonical form to compare.
        ConditionSpecReader.Check(errors, sent);
        if (errors.Any)
            return [];
        var terms = new SentTerms(policy, sent, held, errors);
        return [.. PolicyFieldCatalog.Fields.Where(field => field.Conflicts?.Invoke(terms) == true).Select(field => field.Name)];
    }

    /// <returns>Messages by field; empty if the validated request meets the policy's requirements.</returns>
    public static IReadOnlyDictionary<string, string[]> ErrorsIn(PolicyDocument policy, ApprovalRequest request)
    {
        var errors = new ValidationErrors();
        foreach (var field in PolicyFieldCatalog.Fields)
            field.CheckRequest?.Invoke(errors, policy, request);
        return errors.ToErrors();
    }

    /// <summary>Adds the restrictions that only a policy can set.</summary>
    public static ApprovalRequest Restrict(PolicyDocument policy, ApprovalRequest request)
    {
        foreach (var field in PolicyFieldCatalog.Fields)
            request = field.Restrict?.Invoke(policy, request) ?? request;
        return request;
    }

    /// <summary>The fields that differ between two requests, among those that affect the decision but not the route.</summary>
    public static IEnumerable<string> ChangedTerms(ApprovalRequest before, ApprovalRequest after) =>
        PolicyFieldCatalog.Fields.Where(field => field.IsSameInReplay?.Invoke(before, after) == false).Select(field => field.NameInReplay);
}
