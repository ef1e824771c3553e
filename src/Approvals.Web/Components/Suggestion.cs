using Approvals.Domain.Principals;

namespace Approvals.Web.Components;

/// <summary>An option of a <see cref="Picker"/>.</summary>
public sealed record Suggestion(Principal Name)
{
    public string? DisplayName { get; init; }

    /// <summary>Null unless the option is a group.</summary>
    public long? MemberCount { get; init; }
}
