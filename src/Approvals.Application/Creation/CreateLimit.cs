using Approvals.Domain.Principals;

namespace Approvals.Application.Creation;

/// <summary>Limits how many approvals a requester creates per minute on all nodes together.</summary>
/// <param name="perMinute">0 disables the limit.</param>
public sealed class CreateLimit(CreateCounts counts, int perMinute)
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    /// <summary>Counts one create, unless <paramref name="quota"/> shows that the request was already counted.</summary>
    /// <exception cref="RateLimitException">The requester has created too many approvals within the last minute.</exception>
    internal async ValueTask TakeAsync(Principal requester, CreateQuota quota)
    {
        if (perMinute == 0 || quota.Remaining is not null)
            return;
        var (created, oldest) = await counts.Of(requester, Minute).TakeAsync();
        if (created <= perMinute)
        {
            (quota.PerMinute, quota.Remaining) = (perMinute, perMinute - created);
            return;
        }

        var seconds = Math.Clamp((int)Math.Ceiling((Minute - (oldest ?? TimeSpan.Zero)).TotalSeconds), 1, 60);
        throw new RateLimitException($"Rate limit exceeded: each requester can create {perMinute} approvals per minute. Try again in {seconds} s.", seconds) { PerMinute = perMinute };
    }
}
