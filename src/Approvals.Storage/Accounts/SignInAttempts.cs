using Approvals.Application.Accounts;
using Approvals.Application.Callers;
using Approvals.Domain.Accounts;
using Approvals.Domain.Principals;

namespace Approvals.Storage.Accounts;

/// <summary>
/// The delay comes from <c>sign_in_attempts</c>, which treats all names alike and forgets them after a day. The permanent count is in the account, where
/// no response reveals it.
/// </summary>
internal sealed class SignInAttempts(SqlDatabase database) : ISignInAttempts
{
    private static readonly TimeSpan KeepFor = TimeSpan.FromDays(1);

    public Task<SignInAttempt> BeginAsync(Principal name, CancellationToken cancellationToken) => database.Requests.TransactionAsync(
        async connection =>
        {
            var values = new { name.Text, digest = SignOuts.DigestOf(name), KeepFor };
            // The update changes nothing. It locks the row, so that concurrent attempts are counted one after another.
            var wait = (await connection.QueryAsync(
                $"""
                {database.Dialect.DeleteSome("sign_in_attempts", "name_digest", "attempted_at", "clock_timestamp() - @KeepFor")};
                INSERT INTO sign_in_attempts (name_digest, failures, attempted_at) VALUES (@digest, 0, clock_timestamp())
                ON CONFLICT (name_digest) DO UPDATE SET failures = sign_in_attempts.failures RETURNING failures, attempted_at, clock_timestamp()
                """,
                values,
                row => SignInThrottle.DelayAfter(row.GetInt32(0)) is { Ticks: > 0 } delay ? row.Time(1) + delay - row.Time(2) : TimeSpan.Zero,
                cancellationToken))[0];
            if (wait > TimeSpan.Zero)
                return new SignInAttempt(wait, null);
            var passwords = await connection.QueryAsync(
                $"""
                UPDATE sign_in_attempts SET failures = failures + 1, attempted_at = clock_timestamp() WHERE name_digest = @digest;
                UPDATE local_accounts SET failures = failures + 1 WHERE name = @Text AND password_id IS NOT NULL AND failures < {SignInThrottle.MaxFailures}
                RETURNING password_id, password_hash
                """,
                values, row => new StoredPassword(row.GetGuid(0), row.GetString(1)), cancellationToken);
            return new SignInAttempt(TimeSpan.Zero, passwords.SingleOrDefault());
        },
        cancellationToken);

    public Task SucceedAsync(Principal name, CancellationToken cancellationToken) => database.Requests.ExecuteAsync(
        """
        DELETE FROM sign_in_attempts WHERE name_digest = @digest;
        UPDATE local_accounts SET failures = 0, signed_in_at = clock_timestamp() WHERE name = @Text
        """,
        new { name.Text, digest = SignOuts.DigestOf(name) }, cancellationToken);
}
