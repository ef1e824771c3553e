using Approvals.Application.Cluster;

namespace Approvals.Storage.Cluster;

/// <summary>Asks the database at most once a second, and all callers together, because every create under a named policy needs the answer.</summary>
internal sealed class OlderVersions(SqlDatabase database, TimeProvider time) : IOlderVersions
{
    /// <summary>The condition for a row of <c>cluster_nodes</c> whose node may still answer calls.</summary>
    internal const string IsNodeUp = "state <> 'gone' AND removed_at IS NULL AND heartbeat_at > clock_timestamp() - interval '15 seconds'";

    private readonly Dictionary<NewFeature, Question> questions = new()
    {
        [NewFeature.NamedPolicies] = new(database, time, since: 20),
        [NewFeature.Allowances] = new(database, time, since: 26),
        [NewFeature.RedeemCauses] = new(database, time, since: 29),
        [NewFeature.LocalAccounts] = new(database, time, since: 32),
        [NewFeature.Routing] = new(database, time, since: 34),
        [NewFeature.Revocations] = new(database, time, since: 34),
        [NewFeature.SearchWords] = new(database, time, since: 35),
        [NewFeature.PolicyWarnings] = new(database, time, since: 36),
        [NewFeature.VotesAfterReset] = new(database, time, since: 36),
        [NewFeature.StrictPolicies] = new(database, time, since: 38),
        [NewFeature.Administration] = new(database, time, since: 40),
        [NewFeature.Workloads] = new(database, time, since: 43),
        [NewFeature.OverrideInputs] = new(database, time, since: 44),
        [NewFeature.GuardedClaims] = new(database, time, since: 45),
        [NewFeature.ExactConditions] = new(database, time, since: 45),
        [NewFeature.Governance] = new(database, time, since: 46),
    };

    public async Task ShutOutAsync(NewFeature feature, CancellationToken cancellationToken)
    {
        if (await questions[feature].IsOneUpAsync().WaitAsync(cancellationToken))
            throw new OlderVersionException();
    }

    public Task<bool> IsOneRunningAsync(NewFeature feature, CancellationToken cancellationToken) =>
        questions[feature].ReadAsync(cancellationToken);

    /// <param name="since">The migration from which on a program knows the feature.</param>
    private sealed class Question(SqlDatabase database, TimeProvider time, int since)
    {
        private static readonly TimeSpan KnownFor = TimeSpan.FromSeconds(1);

        // A node that is silent for longer was removed by the others, and ends when it comes back. One that starts is found a second after its first heartbeat.
        private readonly string isUp = database.Dialect.Either(
            $"""
            EXISTS (
              SELECT FROM cluster_nodes
              WHERE coalesce(schema_version, 0) < {since} AND {IsNodeUp})
            """,
            "false");

        private readonly Lock gate = new();
        private Task<bool> answer = Task.FromResult(true);
        private long? askedAt;

        public Task<bool> IsOneUpAsync()
        {
            lock (gate)
            {
                if (askedAt is { } at && time.GetElapsedTime(at) < KnownFor && !answer.IsFaulted)
                    return answer;
                askedAt = time.GetTimestamp();
                return answer = AskAsync();
            }
        }

        public async Task<bool> ReadAsync(CancellationToken cancellationToken) =>
            (await database.Requests.QueryAsync($"SELECT {isUp}", null, row => row.GetBoolean(0), cancellationToken))[0];

        private async Task<bool> AskAsync() => (await database.Requests.WriteAsync(
            $"""
            UPDATE schema_migrations SET compatible_from = {since} WHERE version = {since} AND compatible_from < {since} AND NOT {isUp};
            SELECT {isUp}
            """,
            null, row => row.GetBoolean(0), CancellationToken.None))[0];
    }
}
