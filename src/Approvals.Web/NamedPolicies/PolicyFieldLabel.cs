namespace Approvals.Web.NamedPolicies;

/// <summary>The labels of policy fields in lists of changes.</summary>
internal static class PolicyFieldLabel
{
    /// <param name="field">The field's name in JSON. A field without a label of its own gets that name, split into words.</param>
    public static string Of(string field) => field switch
    {
        "everyone" => "Everyone can request",
        "requireMinApprovers" => "Required approvals",
        "requireMinRejections" => "Required rejections",
        "timeoutMs" => "Time to decide",
        "timeoutAction" => "At the deadline",
        "autoApprove" => "Automatic approval",
        "autoReject" => "Automatic rejection",
        "remindBeforeMs" => "Reminders",
        "validForMs" => "Valid for",
        "source" => "Source file",
        "form" => "Request form",
        _ => char.ToUpperInvariant(field[0])
            + string.Concat(field[1..].Select(letter => char.IsUpper(letter) ? $" {char.ToLowerInvariant(letter)}" : $"{letter}")),
    };

    /// <summary>Whether the label is only the field's name, split into words.</summary>
    public static bool RepeatsName(string field) =>
        Of(field).Replace(" ", "", StringComparison.Ordinal).Equals(field, StringComparison.OrdinalIgnoreCase);
}
