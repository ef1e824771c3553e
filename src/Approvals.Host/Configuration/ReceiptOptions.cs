namespace Approvals.Host.Configuration;

/// <summary>The section <c>Receipts</c>.</summary>
public sealed class ReceiptOptions
{
    private static readonly TimeSpan LongestTokenLifetime = TimeSpan.FromMinutes(5);

    /// <summary>How long a token counts for which an approval was exchanged.</summary>
    public TimeSpan TokenLifetime { get; init; } = LongestTokenLifetime;

    public static ReceiptOptions Read(SectionReader section)
    {
        var lifetime = section.Duration(nameof(TokenLifetime)) ?? LongestTokenLifetime;
        // The times in a token are whole seconds.
        if (lifetime < TimeSpan.FromSeconds(1) || lifetime > LongestTokenLifetime)
            section.AddError(nameof(TokenLifetime), "must be between 1s and 5m. A number without a unit is read as milliseconds");
        return new() { TokenLifetime = lifetime };
    }
}
