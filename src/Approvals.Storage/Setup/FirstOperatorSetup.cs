using Approvals.Application.Setup;

namespace Approvals.Storage.Setup;

/// <summary>
/// Derives the state from what sign-ins and votes store anyway, so it is also correct for those that an older version handled. A
/// statement that deletes such rows must run <see cref="Remember"/> first.
/// </summary>
internal sealed class FirstOperatorSetup(SqlDatabase database) : IFirstOperatorSetup
{
    /// <summary>An SQL condition that is true while setup links are valid.</summary>
    public const string IsOpen = $"NOT ({IsRecorded} OR {HasBeenUsed})";

    /// <summary>An SQL statement that keeps setup closed after the traces of the sign-ins and votes are gone.</summary>
    public const string Remember = $"""
        INSERT INTO completed_setup (step) SELECT '{CompletedSetup.FirstOperator}' WHERE NOT {IsRecorded} AND ({HasBeenUsed})
        ON CONFLICT DO NOTHING
        """;

    private const string IsRecorded = $"EXISTS (SELECT 1 FROM completed_setup WHERE step = '{CompletedSetup.FirstOperator}')";

    /// <summary>
    /// Covers tokens and SSO, passwords, and votes from Slack or email. The ranges select the prefix <c>user:</c> by index.
    /// </summary>
    private const string HasBeenUsed = """
        EXISTS (SELECT 1 FROM known_people WHERE person > 'user:' AND person < 'user;')
        OR EXISTS (SELECT 1 FROM account_changes WHERE type = 'activated')
        OR EXISTS (SELECT 1 FROM approval_votes WHERE principal > 'user:' AND principal < 'user;')
        """;

    public Task<bool> IsOpenAsync(CancellationToken cancellationToken) =>
        database.Requests.QuerySingleOrDefaultAsync($"SELECT {IsOpen}", null, row => row.GetBoolean(0), cancellationToken);
}
