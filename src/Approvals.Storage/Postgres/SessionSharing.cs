namespace Approvals.Storage.Postgres;

/// <summary>
/// Whether a connection pooler was last seen sharing PostgreSQL sessions between connections. The node then stops preparing statements.
/// Prepared statements have the same names on every connection, so one connection could otherwise run the statement of another.
/// </summary>
internal sealed class SessionSharing
{
    private volatile bool isDetected;

    public bool IsDetected
    {
        get => isDetected;
        set => isDetected = value;
    }
}
