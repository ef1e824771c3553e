using System.Data.Common;
using System.Text.Json.Nodes;
using Approvals.Application.Accounts;
using Approvals.Application.AdminLog;
using Approvals.Application.People;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;
using Approvals.Storage.People;
using Approvals.Storage.Setup;

namespace Approvals.Storage.Accounts;

/// <summary>Every write takes the lock on names, so it cannot overlap with an SSO sign-in or SCIM change that claims the same name.</summary>
internal sealed class InvitationStore(SqlDatabase database) : IInvitationStore
{
    private const string IsSetupOpen = FirstOperatorSetup.IsOpen;

    private const Roles AllRoles = Roles.Requester | Roles.Approver | Roles.Auditor | Roles.Operator;

    private readonly PersonStore people = new(database);
    private readonly RecoveryLinkRows recoveryLinks = new(database.Dialect);
    private readonly AdminLogWriter log = new(database.Dialect);
    private readonly NameTransfer names = new(database.Dialect);

    public Task<Invitation?> AddAsync(
        NewLink link, InvitationSpec spec, AdminCall call,
        CancellationToken cancellationToken) => database.Requests.ProtectedTransactionAsync(
        call,
        async connection =>
        {
            await people.LockAsync(connection, cancellationToken);
            // The transaction runs again if its connection broke before the answer.
            if (await FindAsync(connection, link.Digest, cancellationToken) is { } stored)
                return stored.Invitation;
            if (await HasTakenLoginAsync(connection, spec, cancellationToken))
                return null;
            var existing = (await connection.QueryAsync(
                "SELECT person_id FROM local_accounts WHERE name = @Text", new { spec.Name.Text }, row => (Guid?)row.GetGuid(0), cancellationToken)).SingleOrDefault();
            var before = await AccountState.ReadAsync(connection, spec.Name, cancellationToken);
            var offered = existing is null ? spec with { Roles = spec.Roles ?? InvitationSpec.DefaultRoles, Groups = spec.Groups ?? [] } : spec;
            if ((existing ?? await CreateAccountAsync(connection, offered, cancellationToken)) is not { } person)
                return null;
            await connection.ExecuteAsync(
                """
                DELETE FROM invitations WHERE person_id = @person;
                INSERT INTO invitations (token_digest, person_id, roles, groups, issued_by, is_issuer_verified, is_emailed, expires_at)
                VALUES (@Digest, @person, @roles, @groups, @issuer, true, @IsEmailed, date_trunc('milliseconds', clock_timestamp()) + @Lifetime)
                """,
                new
                {
                    link.Digest,
                    person,
                    roles = (int?)offered.Roles,
                    groups = LocalAccountRows.TextsOf(offered.Groups),
                    issuer = link.IssuedBy.Text,
                    link.IsEmailed,
                    link.Lifetime,
                },
                cancellationToken);
            var loginChanges = await SetDetailsAsync(connection, person, spec, cancellationToken);
            var invitation = (await FindAsync(connection, link.Digest, cancellationToken))!.Invitation;
            await LocalAccountRows.RecordAsync(
                connection, person, ChangeOf(invitation), link.IssuedBy, offered.Roles, offered.Groups, cancellationToken);
            await log.WriteAsync(connection, call, [.. ChangesOf(invitation, before, offered), .. loginChanges], cancellationToken);
            return invitation;
        },
        cancellationToken);

    public Task<Invitation?> AddRecoveryLinkAsync(NewLink link, int limit, CancellationToken cancellationToken) =>
        database.Requests.TransactionAsync(
            connection => recoveryLinks.AddAsync(connection, link, limit, cancellationToken), cancellationToken);

    public Task RevokeUnsentAsync(string digest, CancellationToken cancellationToken) => database.Requests.TransactionAsync(
        async connection =>
        {
            if (await FindAsync(connection, digest, cancellationToken) is not { Person: { } person, Invitation.IssuedBy: var issuer })
            {
                return await connection.ExecuteAsync(
                    "DELETE FROM recovery_links WHERE token_digest = @digest", new { digest }, cancellationToken);
            }

            await people.LockAsync(connection, cancellationToken);
            await LocalAccountRows.RecordAsync(connection, person, AccountChangeType.EmailFailed, issuer, null, null, cancellationToken);
            return await connection.ExecuteAsync("DELETE FROM invitations WHERE token_digest = @digest", new { digest }, cancellationToken);
        },
        cancellationToken);

    public async Task<Invitation?> AddSetupLinkAsync(string digest, Principal issuedBy, TimeSpan lifetime, CancellationToken cancellationToken)
    {
        // Most starts find the setup completed, and should not write.
        if (!await database.Requests.QuerySingleOrDefaultAsync($"SELECT {IsSetupOpen}", null, row => row.GetBoolean(0), cancellationToken))
            return null;
        await database.Requests.ExecuteAsync(
            """
            DELETE FROM invitations WHERE person_id IS NULL AND expires_at < clock_timestamp();
            INSERT INTO invitations (token_digest, issued_by, expires_at) VALUES (@digest, @Text, date_trunc('milliseconds', clock_timestamp()) + @lifetime) ON CONFLICT DO NOTHING
            """,
            new { digest, issuedBy.Text, lifetime }, cancellationToken);
        return await FindAsync(digest, cancellationToken);
    }

    public Task<Invitation?> FindAsync(string digest, CancellationToken cancellationToken) => database.Requests.ReadAsync(
        async connection => (await FindAsync(connection, digest, cancellationToken))?.Invitation
            ?? await RecoveryLinkRows.FindAsync(connection, digest, cancellationToken),
        cancellationToken);

    public Task<AcceptResult> AcceptAsync(
        string digest, Principal name, string? displayName, StoredPassword password,
        CancellationToken cancellationToken) => database.Requests.TransactionAsync(
        async connection =>
        {
            await people.LockAsync(connection, cancellationToken);
            var before = await AccountState.ReadAsync(connection, name, cancellationToken);
            if (await RecoveryLinkRows.UseAsync(connection, digest, password, cancellationToken) is { } recovery)
            {
                await LogAcceptanceAsync(connection, recovery, recovery.Name!, before, cancellationToken);
                return AcceptResult.Accepted;
            }

            if (await FindAsync(connection, digest, cancellationToken) is not { } link)
            {
                // The transaction runs again if its connection broke before the answer.
                var isDone = await connection.QueryAsync("SELECT 1 FROM local_accounts WHERE password_id = @Id", new { password.Id }, _ => true, cancellationToken);
                return isDone.Count > 0 ? AcceptResult.Accepted : AcceptResult.InvalidLink;
            }

            if ((link.Person ?? await CompleteSetupAsync(connection, name, link.Invitation.IssuedBy, cancellationToken)) is not { } person)
                return AcceptResult.NameTaken;
            if (link.Person is null)
                await LocalAccountRows.SetFullNameAsync(connection, person, displayName, cancellationToken);
            await PersonStore.ReactivateAsync(connection, person, cancellationToken);
            await SignInAttempts.ClearAsync(connection, name, cancellationToken);
            var passkeys = await PasskeyRows.RemoveAllAsync(connection, person, cancellationToken);
            var isOperatorReset = link.Invitation is { IsReset: true, IsEmailed: false };
            await LocalAccountRows.EndSessionsAsync(connection, name, cancellationToken);
            await connection.ExecuteAsync(
                """
                UPDATE local_accounts SET password_hash = @Hash, password_id = @Id, invited_by = @issuer, version = version + 1,
                  roles = coalesce((SELECT roles FROM invitations WHERE token_digest = @digest), roles),
                  groups = coalesce((SELECT groups FROM invitations WHERE token_digest = @digest), groups),
                  reset_at = CASE WHEN @isOperatorReset THEN date_trunc('milliseconds', clock_timestamp()) END
                WHERE person_id = @person;
                DELETE FROM invitations WHERE token_digest = @digest
                """,
                new { person, digest, password.Hash, password.Id, issuer = link.Invitation.IssuedBy.Text, isOperatorReset },
                cancellationToken);
            if (isOperatorReset)
                await names.TellRequestersOfResetAsync(connection, name, cancellationToken);
            await LocalAccountRows.RecordAsync(connection, person, link.Invitation.IsReset ? AccountChangeType.Reset : AccountChangeType.Activated, name, null, null, cancellationToken);
            await LogAcceptanceAsync(connection, link.Invitation, link.Invitation.Name ?? name, before, cancellationToken);
            if (passkeys > 0)
                await log.WriteAsync(connection, new AdminCall(name), [PasskeyRows.ChangeOf(name, passkeys, 0)], cancellationToken);
            return AcceptResult.Accepted;
        },
        cancellationToken);

    private async Task<bool> HasTakenLoginAsync(DbConnection connection, InvitationSpec spec, CancellationToken cancellationToken) =>
        spec.Logins is not null
        && await LoginRows.CheckAsync(connection, database.Dialect, spec.Name, spec.Logins, cancellationToken) is LoginRefusal.Taken;

    /// <summary>Stores the values that grant the user nothing, and therefore apply before the link is used.</summary>
    /// <returns>The log entry for the logins, if they changed.</returns>
    private static async Task<IReadOnlyList<AdminChange>> SetDetailsAsync(
        DbConnection connection, Guid person, InvitationSpec spec, CancellationToken cancellationToken)
    {
        if (spec.DisplayName is not null)
            await LocalAccountRows.SetFullNameAsync(connection, person, spec.DisplayName, cancellationToken);
        if (spec.Manager is not null)
            await Managers.SetAsync(connection, person, spec.Manager, cancellationToken);
        if (spec.Logins is null)
            return [];
        var changes = await LoginRows.CompareAsync(connection, spec.Name, spec.Logins, cancellationToken);
        await LoginRows.ReplaceAsync(connection, person, spec.Logins, cancellationToken);
        return changes;
    }

    /// <summary>Describes the account as it will be once the link is used. A new account is in its groups immediately.</summary>
    private static List<AdminChange> ChangesOf(Invitation invitation, AccountState? before, InvitationSpec offered)
    {
        var after = new AccountState(
            offered.Name,
            offered.DisplayName ?? before?.DisplayName,
            offered.Roles ?? before!.Roles,
            LocalAccountRows.TextsOf(offered.Groups) ?? before!.Groups,
            IsActive: true)
        {
            Manager = offered.Manager ?? before?.Manager,
        };
        var type = invitation.IsReset ? "account.reset" : "account.invited";
        var change = new AdminChange(type, offered.Name.Text, before?.ToJson(), WithLink(after, invitation));
        return before is null ? [change, .. after.MembershipsSince(null)] : [change];
    }

    /// <summary>The issuer of a link that is shown can sign in as the user.</summary>
    private static JsonObject WithLink(AccountState account, Invitation invitation)
    {
        var state = account.ToJson();
        state["link"] = invitation.IsEmailed ? "emailed" : "shown";
        return state;
    }

    private async Task LogAcceptanceAsync(
        DbConnection connection, Invitation invitation, Principal name, AccountState? before, CancellationToken cancellationToken)
    {
        var after = (await AccountState.ReadAsync(connection, name, cancellationToken))!;
        var state = WithLink(after, invitation);
        state["issuedBy"] = invitation.IssuedBy.Text;
        var activated = new AdminChange("account.activated", name.Text, before?.ToJson(), state);
        await log.WriteAsync(connection, new AdminCall(name), [activated], cancellationToken);
        // The issuer chose the groups.
        await log.WriteAsync(connection, new AdminCall(invitation.IssuedBy), [.. after.MembershipsSince(before)], cancellationToken);
    }

    private static AccountChangeType ChangeOf(Invitation invitation) => invitation switch
    {
        { IsReset: true, IsEmailed: true } => AccountChangeType.ResetRequestedByEmail,
        { IsReset: true } => AccountChangeType.ResetRequested,
        { IsEmailed: true } => AccountChangeType.InvitedByEmail,
        _ => AccountChangeType.Invited,
    };

    /// <summary>Creates the first operator, and invalidates all setup links. Returns null if the name is in use.</summary>
    private static async Task<Guid?> CompleteSetupAsync(DbConnection connection, Principal name, Principal issuedBy, CancellationToken cancellationToken)
    {
        if (await CreateAccountAsync(connection, new InvitationSpec(name, AllRoles, []), cancellationToken) is not { } person)
            return null;
        await connection.ExecuteAsync(
            $"INSERT INTO completed_setup (step) VALUES ('{CompletedSetup.FirstOperator}') ON CONFLICT DO NOTHING;"
                + "DELETE FROM invitations WHERE person_id IS NULL",
            null, cancellationToken);
        await LocalAccountRows.RecordAsync(connection, person, AccountChangeType.Invited, issuedBy, AllRoles, [], cancellationToken);
        return person;
    }

    /// <summary>Returns null if anyone has or had the name. Users of older versions and of tokens without a subject appear only in <c>known_people</c>.</summary>
    private static async Task<Guid?> CreateAccountAsync(DbConnection connection, InvitationSpec spec, CancellationToken cancellationToken)
    {
        var holders = await connection.QueryAsync(
            "SELECT 1 FROM person_names WHERE name = @Text UNION ALL SELECT 1 FROM known_people WHERE person = @Text", new { spec.Name.Text }, _ => true, cancellationToken);
        if (holders.Count > 0)
            return null;
        var person = Guid.CreateVersion7();
        await connection.ExecuteAsync(
            """
            INSERT INTO people (id, changed_at) VALUES (@person, clock_timestamp());
            INSERT INTO person_names (name, since, person_id) VALUES (@Text, @since, @person);
            INSERT INTO local_accounts (person_id, name, roles, groups, version, failures) VALUES (@person, @Text, @roles, @groups, 1, 0)
            """,
            new { person, spec.Name.Text, since = HeldName.Always, roles = (int?)spec.Roles, groups = LocalAccountRows.TextsOf(spec.Groups) }, cancellationToken);
        return person;
    }

    private static async Task<Link?> FindAsync(DbConnection connection, string digest, CancellationToken cancellationToken) => (await connection.QueryAsync(
        $"""
        SELECT a.person_id, a.name, i.issued_by, i.expires_at, a.invited_by IS NOT NULL, i.is_emailed,
          a.person_id IS NOT NULL AND NOT i.is_issuer_verified AND EXISTS (SELECT 1 FROM api_keys WHERE name = @server),
          a.invited_by IS NOT NULL AND p.left_at IS NOT NULL, {PasskeyRows.UsesPasskeys}
        FROM invitations i LEFT JOIN local_accounts a ON a.person_id = i.person_id LEFT JOIN people p ON p.id = a.person_id
        WHERE i.token_digest = @digest AND i.expires_at > clock_timestamp() AND (a.person_id IS NOT NULL OR (i.person_id IS NULL AND {IsSetupOpen}))
        """,
        new { digest, server = ServerNames.Server.Name },
        row => new Link(
            row.IsDBNull(0) ? null : row.GetGuid(0),
            new Invitation(row.IsDBNull(1) ? null : Principal.Parse(row.GetString(1)), IssuerOf(row), row.Time(3), row.GetBoolean(4))
            {
                IsEmailed = row.GetBoolean(5),
                IsReactivation = row.GetBoolean(7),
                RemovesPasskeys = row.GetBoolean(8),
            }),
        cancellationToken)).SingleOrDefault();

    /// <summary>Older versions recorded an API key with the server's name as the server itself.</summary>
    private static Principal IssuerOf(DbDataReader row) =>
        row.GetBoolean(6) ? ServerNames.OfCaller(Principal.Parse(row.GetString(2))) : Principal.Parse(row.GetString(2));

    /// <param name="Person">Null for a setup link.</param>
    private sealed record Link(Guid? Person, Invitation Invitation);
}
