namespace Approvals.Application.Creation;

/// <summary>One request's reservations in the hourly limits of an agent. Disposing releases the reservations that were not kept.</summary>
/// <param name="Calls">The limit on all requests; null if there is none.</param>
/// <param name="Questions">The limit on requests that need a human review; null if there is none.</param>
internal sealed record AgentLimits(HourlyLimit? Calls, HourlyLimit? Questions) : IDisposable
{
    public void Dispose()
    {
        Questions?.Dispose();
        Calls?.Dispose();
    }
}
