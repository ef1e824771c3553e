namespace Approvals.Application.Timers;

/// <param name="Reached">The latest time that the database's clock is known to have shown.</param>
/// <param name="Now">The earlier time that it shows now.</param>
public sealed record ClockSetback(DateTimeOffset Reached, DateTimeOffset Now);
