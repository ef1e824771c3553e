using Approvals.Application.Cluster;
using Approvals.Storage.Migrations;
using Microsoft.Extensions.Logging;

namespace Approvals.Storage.Cluster;

/// <summary>Asks the database at most once a second, and all callers together, because every create under a named policy needs the answer.</summary>
internal sealed class OlderVersions(SqlDatabase database, TimeProvider time, ILogger<OlderVersions>? log = null) : IOlderVersions
{
    /// <summary>The condition for a row of <c>cluster_nodes</c> whose node may still answer calls.</summary>
    internal const string IsNodeUp = "state <> 'gone' AND removed_at IS NULL AND heartbeat_at > clock_timestamp() - interval '15 seconds'";

    private readonly Dictionary<NewFeature, Question> questions = new()
    {
        [NewFeature.NamedPolicies] = new(database, time, log, since: 20),
        [NewFeature.Allowances] = new(database, time, log, since: 26),
        [NewFeature.RedeemCauses] = new(database, time, log, since: 29),
        [NewFeature.LocalAccounts] = new(database, time, log, since: 32),
        [NewFeature.Routing] = new(database, time, log, since: 34),
        [NewFeature.Revocations] = new(database, time, log, since: 34),
        [NewFeature.SearchWords] = new(database, time, log, since: 56),
        [NewFeature.PolicyWarnings] = new(database, time, log, since: 36),
        [NewFeature.VotesAfterReset] = new(database, time, log, since: 36),
        [NewFeature.StrictPolicies] = new(database, time, log, since: 38),
        [NewFeature.Administration] = new(database, time, log, since: 40),
        [NewFeature.Workloads] = new(database, time, log, since: 43),
        [NewFeature.OverrideInputs] = new(database, time, log, since: 44),
        [NewFeature.GuardedClaims] = new(database, time, log, since: 45),
        [NewFeature.ExactConditions] = new(database, time, log, since: 45),
        [NewFeature.Governance] = new(database, time, log, since: 46),
        [NewFeature.Alternatives] = new(database, time, log, since: 47),
        [NewFeature.Logins] = new(database, time, log, since: 48),
        [NewFeature.SilentStages] = new(database, time, log, since: 49),
        [NewFeature.Facts] = new(database, time, log, since: 50),
        [NewFeature.Passkeys] = new(database, time, log, since: 51),
        [NewFeature.SignInAge] = new(database, time, log, since: 51),
        [NewFeature.Freezes] = new(database, time, log, since: 52),
        [NewFeature.Starts] = new(database, time, log, since: 53),
        [NewFeature.Order] = new(database, time, log, since: 54),
        [NewFeature.GroupPlaces] = new(database, time, log, since: 57),
        [NewFeature.OwnRelease] = new(database, time, log, since: 57),
    };

    public async Task ShutOutAsync(NewFeature feature, CancellationToken cancellationToken)
    {
        if (await questions[feature].IsOneUpAsync().WaitAsync(cancellationToken))
            throw new OlderVersionException();
    }

    public Task<bool> IsOneRunningAsync(NewFeature feature, CancellationToken cancellationToken) =>
        questions[feature].ReadAsync(cancellationToken);

    public Task<bool> WasOneRunningAsync(NewFeature feature, CancellationToken cancellationToken) =>
        database.Dialect == SqlDialect.Sqlite ? Task.FromResult(false) : questions[feature].ReadRecentAsync().WaitAsync(cancellationToken);

    /// <summary>Shares one call among all callers within a second.</summary>
    private sealed class RecentAnswer(TimeProvider time)
    {
        private static readonly TimeSpan KnownFor = TimeSpan.FromSeconds(1);

        private readonly Lock gate = new();
        private Task<bool> answer = Task.FromResult(true);
        private long? askedAt;

        public Task<bool> GetAsync(Func<Task<bool>> ask)
        {
            lock (gate)
            {
                if (askedAt is { } at && time.GetElapsedTime(at) < KnownFor && !answer.IsFaulted)
                    return answer;
                askedAt = time.GetTimestamp();
                return answer = ask();
            }
        }
    }

    /// <param name="since">The migration from which on a program knows the feature.</param>
    private sealed class Question(SqlDatabase database, TimeProvider time, ILogger? log, int since)
    {
        // A node that is silent for longer has been removed by the others, and shuts down when it returns.
        // A starting node is detected one second after its first heartbeat.
        private readonly string isUp = database.Dialect.Either(
            $"""
            EXISTS (
              SELECT FROM cluster_nodes
              WHERE coalesce(schema_version, 0) < {since} AND {IsNodeUp})
            """,
            "false");

        private readonly RecentAnswer shutOut = new(time);
        private readonly RecentAnswer read = new(time);

        public Task<bool> IsOneUpAsync() => shutOut.GetAsync(AskAsync);

        public Task<bool> ReadRecentAsync() => read.GetAsync(() => ReadAsync(CancellationToken.None));

        public async Task<bool> ReadAsync(CancellationToken cancellationToken) =>
            (await database.Requests.QueryAsync($"SELECT {isUp}", null, row => row.GetBoolean(0), cancellationToken))[0];

        private async Task<bool> AskAsync()
        {
            var changed = await database.Requests.ExecuteAsync(
                $"UPDATE schema_migrations SET compatible_from = {since} WHERE version = {since} AND compatible_from < {since} AND NOT {isUp}",
                null, CancellationToken.None);
            if (changed > 0 && since > RollbackPlan.PreviousSchema)
            {
                log?.LogWarning(
                    "A new feature was used, so version {Release} can no longer start on this database. 'doctor' shows how to return to it",
                    RollbackPlan.PreviousRelease);
            }

            return await ReadAsync(CancellationToken.None);
        }
    }
}
