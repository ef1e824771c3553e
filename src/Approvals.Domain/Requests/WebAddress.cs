using Approvals.Domain.Context;

namespace Approvals.Domain.Requests;

/// <summary>Addresses that a page may show as links.</summary>
public static class WebAddress
{
    /// <summary>Adds the errors of a link that a caller sent. A missing link is valid.</summary>
    public static void Check(ValidationErrors errors, string field, string? link, int max)
    {
        TextRules.OneLine(errors, field, link, max);
        errors.Add(field, "Must be an absolute http or https URL.", when: link is not null && !IsValid(link));
    }

    /// <summary>True for an absolute address with http or https and a host.</summary>
    public static bool IsValid(string text) => ValueFormats.IsUrl(text);
}
