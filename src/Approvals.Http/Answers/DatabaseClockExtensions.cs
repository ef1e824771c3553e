using Approvals.Application.Starting;
using Approvals.Application.Timers;

namespace Approvals.Http.Answers;

/// <summary>Gives results, which have no constructor injection, the clock that decides whether an approval has expired.</summary>
public static class DatabaseClockExtensions
{
    public static DatabaseClock DatabaseClock(this HttpContext context) => context.RequestServices.GetRequiredService<DatabaseClock>();

    public static StartCheck StartCheck(this HttpContext context) => context.RequestServices.GetRequiredService<StartCheck>();
}
