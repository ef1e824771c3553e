namespace Approvals.Application.Cluster;

/// <summary>What must hold before a write that the previous release would misread is stored.</summary>
public enum SchemaRequirement
{
    /// <summary>The write is refused beside a node of the previous release, but that release can start later.</summary>
    NoOlderNodeRunning,

    /// <summary>The write is refused beside such a node, and afterward that release starts only after a rollback of the schema.</summary>
    NoOlderNodeAgain,
}
