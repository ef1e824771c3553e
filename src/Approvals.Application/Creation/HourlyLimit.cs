using System.Globalization;
using Approvals.Domain.Principals;

namespace Approvals.Application.Creation;

/// <summary>The place of one request in a limit of an agent. It is taken before the create, so that requests at the same time count, and given back at the end unless it is kept.</summary>
/// <param name="what">What is limited, in the plural.</param>
internal sealed class HourlyLimit(Principal agent, int most, string what, CreateCount count, TimeProvider time) : IDisposable
{
    public static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private bool isTaken;
    private bool isKept;

    /// <summary>Takes the place, unless this request has it.</summary>
    /// <returns>Null if there is one; otherwise when to try again.</returns>
    public async Task<RateLimitException?> TakeAsync()
    {
        if (isTaken)
            return null;
        var (all, oldest) = await count.TakeAsync();
        isTaken = all <= most;
        if (isTaken)
            return null;
        count.GiveBack();
        var seconds = Math.Clamp((int)Math.Ceiling((Hour - (oldest ?? TimeSpan.Zero)).TotalSeconds), 1, (int)Hour.TotalSeconds);
        var minutes = (seconds + 59) / 60;
        // An agent reads only the text, and has no sense of time but a clock.
        var then = string.Create(CultureInfo.InvariantCulture, $"{time.GetUtcNow().AddMinutes(minutes):HH:mm}");
        return new RateLimitException($"{agent.Text} has reached its limit of {most} {what} per hour. Try again in {minutes} min, at {then} UTC.", seconds);
    }

    public void Keep() => isKept = true;

    public void Dispose()
    {
        if (isTaken && !isKept)
            count.GiveBack();
    }
}
