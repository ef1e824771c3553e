using Approvals.Application.Freezes;

namespace Approvals.Web.Freezes;

/// <param name="Policies">The names of the policies that can be selected.</param>
/// <param name="Environments">The environments of those policies.</param>
public sealed record NewFreezeModel(FreezeForm Form, IReadOnlyList<string> Policies, IReadOnlyList<string> Environments)
{
    /// <summary>The weekly schedule as it would be saved; null until the operator has asked to review it.</summary>
    public ListedSchedule? Preview { get; init; }

    public string? Fault { get; init; }

    public IReadOnlyDictionary<string, string[]>? Errors { get; init; }

    /// <summary>Includes the errors of a list's items.</summary>
    public string? ErrorOf(string field)
    {
        var messages = Errors?.Where(error => error.Key.StartsWith(field, StringComparison.Ordinal)).SelectMany(error => error.Value);
        return string.Join(' ', messages ?? []) is { Length: > 0 } text ? text : null;
    }
}
