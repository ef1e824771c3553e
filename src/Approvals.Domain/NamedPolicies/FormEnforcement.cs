using Approvals.Domain.Creation;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies;

/// <summary>Checks the context of a request against the form of a policy that has <c>enforceForm</c>.</summary>
public static class FormEnforcement
{
    /// <param name="policy">A policy that <see cref="PolicyValidator"/> has accepted.</param>
    /// <param name="context">It can have members that the form does not define.</param>
    /// <returns>Messages by field, such as <c>context.NAME</c>; empty if the context is valid or the form is not enforced.</returns>
    public static IReadOnlyDictionary<string, string[]> ErrorsIn(PolicyDocument policy, RawJson context)
    {
        if (policy is not { EnforceForm: true, Form: { } form })
            return new Dictionary<string, string[]>(StringComparer.Ordinal);
        var fields = InputSpecReader.ReadForm(new ValidationErrors(), form);
        return InputValidator.ValidateMembers("context", fields, context.Parse(), complete: true);
    }
}
