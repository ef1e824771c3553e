using System.Globalization;

namespace Approvals.Application.Evidence;

/// <summary>The period in which the exported requests were decided.</summary>
/// <param name="From">Inclusive; null for no limit.</param>
/// <param name="To">Exclusive; null for no limit.</param>
public sealed record EvidencePeriod(DateTimeOffset? From, DateTimeOffset? To)
{
    internal bool Contains(DateTimeOffset at) => !(at < From) && !(at >= To);

    internal string FileNameAt(DateTimeOffset now)
    {
        var last = To > DateTimeOffset.MinValue ? To.Value.AddTicks(-1) : now;
        return string.Create(CultureInfo.InvariantCulture, $"approvals-evidence-{From:yyyy-MM-dd-}to-{last:yyyy-MM-dd}.zip");
    }
}
