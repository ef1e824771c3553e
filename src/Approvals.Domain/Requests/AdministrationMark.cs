namespace Approvals.Domain.Requests;

/// <summary>Marks a request that the server created for a protected call of two-person administration. No draft can set it.</summary>
/// <param name="Digest">Identifies the exact change that the approval permits.</param>
public sealed record AdministrationMark(string Digest);
