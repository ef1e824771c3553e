using Approvals.Domain.Creation;
using Approvals.Domain.Inputs;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies;

/// <summary>Checks the context of a request against the form of a policy that has <c>enforceForm</c>.</summary>
internal static class FormEnforcement
{
    /// <param name="errors">Receives messages for fields such as <c>context.NAME</c>.</param>
    /// <param name="policy">A policy that <see cref="PolicyValidator"/> has accepted.</param>
    /// <param name="request">Its context can have members that the form does not define.</param>
    public static void Check(ValidationErrors errors, PolicyDocument policy, ApprovalRequest request)
    {
        if (policy is not { EnforceForm: true, Form: { } form })
            return;
        var fields = InputSpecReader.ReadForm(new ValidationErrors(), form);
        foreach (var (field, messages) in InputValidator.ValidateMembers("context", fields, request.Context.Parse(), complete: true))
        {
            foreach (var message in messages)
                errors.Add(field, message);
        }
    }
}
