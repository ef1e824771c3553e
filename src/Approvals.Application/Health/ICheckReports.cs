namespace Approvals.Application.Health;

/// <summary>The cached results of this node's health checks. Reading them runs no check.</summary>
public interface ICheckReports
{
    IReadOnlyList<CheckReport> Latest { get; }
}
