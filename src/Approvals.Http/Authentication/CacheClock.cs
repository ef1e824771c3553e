using Approvals.Application.Timers;
using Microsoft.Extensions.Internal;

namespace Approvals.Http.Authentication;

/// <summary>The clock by which entries of the cache end. With that of the machine, a step of it would keep what was read for two seconds as long as the step.</summary>
internal sealed class CacheClock : ISystemClock
{
    private readonly SteadyTime time = new(TimeProvider.System);

    public DateTimeOffset UtcNow => time.GetUtcNow();
}
