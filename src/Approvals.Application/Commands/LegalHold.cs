using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Json;

namespace Approvals.Application.Commands;

/// <summary>The setting <c>Retention:Minimum</c>: how long after its decision a request cannot be erased.</summary>
public sealed class LegalHold(DatabaseClock clock, TimeSpan minimum)
{
    public TimeSpan Minimum => minimum;

    /// <returns>When the hold on the request ends; null if there is none. An erased request has nothing left to hold.</returns>
    public DateTimeOffset? EndOf(Approval approval) =>
        minimum > TimeSpan.Zero && approval is Approval.Decided { Erased: false } decided && decided.Decision.At + minimum > clock.Now
            ? decided.Decision.At + minimum
            : null;

    /// <returns>Null if the request can be erased.</returns>
    public Refusal? RefusalOf(Approval approval) => EndOf(approval) is { } end
        ? new Refusal(
            RefusalCode.PolicyViolation, $"This request is under a legal hold until {UtcJsonConverter.Text(end)} (Retention:Minimum).")
        : null;
}
