using Approvals.Domain.Audit;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Tests.Support;

internal static class SqliteConnections
{
    /// <summary>Defines the function that the trigger on <c>approval_requests</c> calls, so that a test can write requests.</summary>
    public static SqliteConnection WithSha256(this SqliteConnection connection)
    {
        connection.CreateFunction("sha256", (string text) => HashChain.Sha256(text));
        return connection;
    }
}
