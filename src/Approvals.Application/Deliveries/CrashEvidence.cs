namespace Approvals.Application.Deliveries;

/// <summary>The signs that a delivery, or another delivery of the same approval, may crash its node.</summary>
public sealed record CrashEvidence
{
    public static CrashEvidence None { get; } = new();

    /// <summary>
    /// At least <see cref="Isolation.Brief"/> if another process never reported the outcome of the delivery. The same applies while another delivery of the
    /// approval is a suspect or is leased by another process, because that process may have crashed on the same content.
    /// </summary>
    public Isolation Isolation { get; init; }

    /// <summary>The <see cref="DeliveryCrash.Count"/> of the delivery itself.</summary>
    public int Crashes { get; init; }

    /// <summary>The crashes of the approval's other deliveries.</summary>
    public IReadOnlyList<DeliveryCrash> OtherCrashes { get; init; } = [];

    /// <summary>True while another process runs another delivery of the approval alone, or has crashed on it and its lease has not expired yet.</summary>
    public bool IsAloneElsewhere { get; init; }
}
