namespace Approvals.Storage;

/// <summary>The names of the PostgreSQL connection pools in metrics and traces. Npgsql's default name is the connection string.</summary>
public static class PoolNames
{
    public const string Requests = "requests";
    public const string Lists = "lists";
    public const string Reports = "reports";
    public const string Background = "background";
    public const string Deliveries = "deliveries";

    /// <summary>The commit connections and those of maintenance work, which have no metrics.</summary>
    public const string Other = "other";

    public static IReadOnlyList<string> Measured { get; } = [Requests, Lists, Reports, Background, Deliveries];
}
