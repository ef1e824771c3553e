using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Preferences;

/// <summary>
/// The time in which a person is out of office. Votes that are asked for in this time are delegated to the delegate by an ordinary delegation.
/// </summary>
/// <param name="From">Inclusive.</param>
/// <param name="To">Exclusive.</param>
/// <param name="Delegate">Another person: <c>user:NAME</c>.</param>
public sealed record OutOfOfficePeriod([property: Required] DateTimeOffset? From, [property: Required] DateTimeOffset? To, [property: Required] string? Delegate)
{
    /// <summary>The delegate, if the person is out of office at that time; otherwise null.</summary>
    public Principal? DelegateAt(DateTimeOffset now) => From <= now && now < To ? DelegatePrincipal : null;

    /// <summary>The delegate at any time; null if <see cref="Delegate"/> is not a principal.</summary>
    [JsonIgnore]
    public Principal? DelegatePrincipal => Principal.TryParse(Delegate, out var standIn) ? standIn : null;

    /// <summary>With the delegate in the normal form of principals, and the times in whole milliseconds, as they are stored.</summary>
    public OutOfOfficePeriod Normalized() => new(Truncate(From), Truncate(To), DelegatePrincipal?.Text ?? Delegate);

    /// <summary>Adds an error for each invalid field.</summary>
    /// <param name="prefix">Stands before the names of the fields.</param>
    /// <param name="self">The person whose period it is.</param>
    public void Check(ValidationErrors errors, string prefix, Principal self)
    {
        errors.Add(prefix + "from", "Must be a date and time.", when: From is null);
        errors.Add(prefix + "to", "Must be a date and time after the start.", when: To is null || To <= From);
        errors.Add(prefix + "delegate", "Must be user:NAME.", when: DelegatePrincipal is not { IsUser: true });
        errors.Add(prefix + "delegate", "You cannot be your own delegate. Choose another user.", when: DelegatePrincipal == self);
    }

    private static DateTimeOffset? Truncate(DateTimeOffset? at) => at?.AddTicks(-(at.Value.Ticks % TimeSpan.TicksPerMillisecond));
}
