namespace Approvals.Host.Operations.Commands;

/// <summary>A check. An exception means that the part is wrong, and that <paramref name="Remedy"/> helps.</summary>
internal sealed record DoctorCheck(string Code, string Part, string Remedy, Func<CancellationToken, Task<IReadOnlyList<Finding>>> Run);
