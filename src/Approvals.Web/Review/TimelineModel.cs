using System.Globalization;
using Approvals.Domain;

namespace Approvals.Web.Review;

/// <summary>One page of the whole timeline of an approval, oldest entry first.</summary>
/// <param name="Entries">The entries of this page.</param>
public sealed record TimelineModel(Approval Approval, IReadOnlyList<TimelineText> Entries)
{
    public const int PageSize = 25;

    public required int Count { get; init; }

    /// <summary>The number of the page, from 1.</summary>
    public required int Number { get; init; }

    /// <summary>The first error in the journal, or how the approval differs from it; null if there is none.</summary>
    public required string? Fault { get; init; }

    public required DateTimeOffset Now { get; init; }

    public string Address => $"/approvals/{Approval.Id}";

    public int Pages => PagesOf(Count);

    public static int PagesOf(int count) => Math.Max(1, (count + PageSize - 1) / PageSize);

    /// <summary>The address of an entry. Its page follows from its version, because versions start at 1 and have no gaps.</summary>
    public static string AddressOf(string approval, int version) =>
        string.Create(CultureInfo.InvariantCulture, $"{approval}/timeline?page={PagesOf(version)}#v-{version}");
}
