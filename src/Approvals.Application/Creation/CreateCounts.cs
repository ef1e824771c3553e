using Approvals.Application.Reading;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Caching.Memory;

namespace Approvals.Application.Creation;

/// <summary>
/// Counts what a requester creates on all nodes together. The database counts. Each node asks it once a second at most for each requester, and adds what it has let through since. So a limit
/// can be exceeded by what other nodes let through in the same second.
/// </summary>
public sealed class CreateCounts(IRecentCreates recent, IMemoryCache counts)
{
    private static readonly MemoryCacheEntryOptions ForASecond = new() { AbsoluteExpirationRelativeToNow = TimeSpan.FromSeconds(1), Size = 1 };

    private readonly Lock starting = new();

    /// <param name="onlyAsked">As for <see cref="IRecentCreates.CountAsync"/>.</param>
    public CreateCount Of(Principal requester, TimeSpan span, bool onlyAsked = false)
    {
        var key = (nameof(CreateCounts), requester.Text, span, onlyAsked);
        lock (starting)
        {
            return counts.TryGetValue(key, out CreateCount? known) && known is { HasFailed: false }
                ? known
                // Not cancelled with the request, because others may wait for the same count.
                : counts.Set(key, new CreateCount(recent.CountAsync(requester, span, onlyAsked, CancellationToken.None)), ForASecond);
        }
    }
}
