namespace Approvals.Api.Creation;

/// <summary>Names the requests under which the caller itself runs. It is a header, because older servers must ignore it.</summary>
internal static class EnclosingApprovalsHeader
{
    public const string Name = "Enclosing-Approvals";

    public const string Description =
        "The IDs of the requests under which the caller runs. If one holds the same concurrency group, the new request joins none.";

    private const int MaxIds = 32;

    /// <summary>Ignores other values, because clients pass on environment variables that any program may have set.</summary>
    public static IReadOnlyList<Guid> Read(HttpRequest request) =>
    [
        .. request.Headers.GetCommaSeparatedValues(Name)
            .Select(value => Guid.TryParse(value, out var id) ? id : Guid.Empty)
            .Where(id => id != Guid.Empty)
            .Distinct()
            .Take(MaxIds),
    ];
}
