namespace Approvals.Application.Evidence;

/// <summary>A file in the evidence archive, as the manifest lists it.</summary>
/// <param name="Sha256">The lowercase hexadecimal hash of the uncompressed content.</param>
internal sealed record EvidenceFile(string Name, long Records, string Sha256);
