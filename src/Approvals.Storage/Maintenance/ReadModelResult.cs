namespace Approvals.Storage.Maintenance;

/// <param name="Different">The approvals whose rows differ from their journal, including the unverified ones.</param>
/// <param name="Erased">The approvals that were skipped, because their journal has no content.</param>
/// <param name="Unverified">The approvals that were left unchanged, because their journal does not verify.</param>
public sealed record ReadModelResult(int Approvals, int Different, int Erased, int Unverified = 0);
