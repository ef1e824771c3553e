namespace Approvals.Storage.Maintenance;

/// <param name="Different">The approvals whose rows differ from their journal, including the unverified ones.</param>
/// <param name="Erased">The approvals that were skipped, because their journal has no content.</param>
/// <param name="Unverified">The approvals that were left unchanged, because their journal does not verify.</param>
/// <param name="Outdated">The approvals whose rows a check has skipped, because the background rebuild has yet to reach them.</param>
public sealed record ReadModelResult(int Approvals, int Different, int Erased, int Unverified = 0, int Outdated = 0)
{
    internal ReadModelResult Add(ReadModelResult other) => new(
        Approvals + other.Approvals, Different + other.Different, Erased + other.Erased, Unverified + other.Unverified,
        Outdated + other.Outdated);
}
