using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies.Fields;

/// <summary>Validates the lists in a draft policy.</summary>
internal static class FieldChecks
{
    private const int MaxEntries = 100;

    public static void Requesters(ValidationErrors errors, PolicyDocument policy)
    {
        const string Expected = "Must be user:NAME, group:NAME, or service:NAME. A trailing * matches any suffix.";
        var names = policy.Requesters ?? [];
        errors.Add("requesters", $"Must have at most {MaxEntries} requesters.", when: names.Count > MaxEntries);
        for (var i = 0; i < Math.Min(names.Count, MaxEntries); i++)
        {
            if (!PrincipalPattern.TryParse(names[i], out _))
                errors.Add($"requesters[{i}]", Principal.DescribeError(names[i], Expected));
        }
    }

    public static void Audiences(ValidationErrors errors, PolicyDocument policy)
    {
        var audiences = policy.Audiences ?? [];
        errors.Add("audiences", $"Must have at most {MaxEntries} audiences.", when: audiences.Count > MaxEntries);
        for (var i = 0; i < Math.Min(audiences.Count, MaxEntries); i++)
        {
            errors.Add($"audiences[{i}]", "Each audience must be a string.", when: audiences[i] is null);
            TextRules.OneLine(errors, $"audiences[{i}]", audiences[i], TextRules.MaxId);
        }
    }

    public static void RedeemCauses(ValidationErrors errors, PolicyDocument policy)
    {
        if (policy.RedeemCauses is not { } causes)
            return;
        errors.Add(
            "redeemCauses", "List at least one cause, or omit the field to allow all causes. To stop redeeming, remove the audiences.",
            when: causes.Count == 0);
        errors.Add("redeemCauses", $"Must have at most {MaxEntries} causes.", when: causes.Count > MaxEntries);
        for (var i = 0; i < Math.Min(causes.Count, MaxEntries); i++)
            _ = EnumParser.Read(errors, $"redeemCauses[{i}]", causes[i] ?? "", EnumParser.ApprovingCauses, Cause.Votes);
    }
}
