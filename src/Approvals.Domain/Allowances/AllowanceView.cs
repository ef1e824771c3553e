namespace Approvals.Domain.Allowances;

/// <summary>What a policy offers, and after the decision what was granted.</summary>
public sealed record AllowanceView
{
    /// <summary>JSON Pointers to the values that later requests must have too.</summary>
    public required IReadOnlyList<string> SameAs { get; init; }

    /// <summary>The most that a vote may grant; after the decision, what was granted.</summary>
    public required int Uses { get; init; }

    /// <summary>The same in milliseconds.</summary>
    public required long ForMs { get; init; }

    /// <summary>How many requests it has covered.</summary>
    public required int Used { get; init; }

    /// <summary>When it ends or has ended; null while nothing is granted.</summary>
    public required DateTimeOffset? Until { get; init; }

    /// <returns>Null if the policy offers none, or if a mandatory stage applies.</returns>
    public static AllowanceView? Of(Approval approval) => (approval.Request.Allowance, (approval as Approval.Decided)?.Allowance) switch
    {
        (null, _) => null,
        _ when approval.Request.HasMandatoryStage => null,
        ({ } offer, null) => new AllowanceView { SameAs = offer.SameAs, Uses = offer.Uses, ForMs = offer.ForMs, Used = 0, Until = null },
        ({ } offer, { } granted) => new AllowanceView { SameAs = offer.SameAs, Uses = granted.Uses, ForMs = granted.ForMs, Used = granted.Used.Count, Until = granted.Until },
    };
}
