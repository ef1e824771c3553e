using Approvals.Domain.Principals;
using Approvals.Host.Api.Errors;
using Approvals.Host.Configuration;

namespace Approvals.Host.Operations;

/// <summary>Limits how many approvals a requester creates per minute on all nodes together.</summary>
public sealed class CreateLimit(CreateCounts counts, RateLimitOptions limits)
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private readonly RateLimitPolicy policy = new("creates", limits.CreatesPerMinute);

    /// <summary>Counts one create.</summary>
    /// <param name="headers">Those of the answer, which say how many are left; null when they have been sent already.</param>
    /// <exception cref="ProblemException">The requester has created too many within the last minute (429).</exception>
    public async ValueTask TakeAsync(Principal requester, IHeaderDictionary? headers)
    {
        if (policy.Permits == 0)
            return;
        var (created, oldest) = await counts.Of(requester, Minute).TakeAsync();
        var left = policy.Permits - created;
        if (left >= 0)
        {
            if (headers is not null)
                policy.AddTo(headers, left);
            return;
        }

        var seconds = Math.Clamp((int)Math.Ceiling((Minute - (oldest ?? TimeSpan.Zero)).TotalSeconds), 1, 60);
        throw new ProblemException(new Problem(ErrorKind.RateLimited, $"Rate limit exceeded: each requester can create {policy.Permits} approvals per minute. Try again in {seconds} s.")
        {
            RetryAfter = seconds,
            Limit = policy,
        });
    }
}
