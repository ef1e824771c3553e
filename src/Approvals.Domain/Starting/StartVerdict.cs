namespace Approvals.Domain.Starting;

/// <summary>The answer to "may the action start now?". Only <see cref="StartRules"/> gives it.</summary>
public abstract record StartVerdict
{
    private StartVerdict(Refusal? refusal) => Refusal = refusal;

    /// <summary>Null only for <see cref="Go"/>.</summary>
    public Refusal? Refusal { get; }

    /// <summary>The same answer as the <c>effectiveStatus</c> that a program reads before it acts.</summary>
    public abstract EffectiveStatus Status { get; }

    /// <summary>The action may start now.</summary>
    public sealed record Go() : StartVerdict((Refusal?)null)
    {
        public override EffectiveStatus Status => EffectiveStatus.Approved;
    }

    /// <summary>The action may start later.</summary>
    public sealed record Wait : StartVerdict
    {
        internal Wait(Refusal refusal)
            : base(refusal)
        {
        }

        public override EffectiveStatus Status => EffectiveStatus.Pending;
    }

    /// <summary>The action may never start.</summary>
    public sealed record Stop : StartVerdict
    {
        internal Stop(EffectiveStatus status, Refusal refusal)
            : base(refusal) => Status = status;

        public override EffectiveStatus Status { get; }
    }

    /// <summary>True if the request was approved, but its approval can no longer be used.</summary>
    public bool HasLapsed => Status is EffectiveStatus.Expired or EffectiveStatus.Revoked;
}
