using System.Data.Common;
using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Domain.Inbox;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Storage.Preferences;
using Dapper;

namespace Approvals.Storage.People;

/// <summary>What is stored under a name, when the name goes to somebody else or ends.</summary>
internal sealed class NameTransfer(SqlDialect dialect)
{
    /// <summary>
    /// The settings, mail links and in-app notifications under the names were the predecessor's. Whoever has the names now gets none of them, and stands in for
    /// nobody who chose the predecessor. Rights need no removal, because they count only if a credential has shown them since the name began.
    /// </summary>
    public async Task ForgetPredecessorAsync(DbConnection connection, string[] names, CancellationToken cancellationToken)
    {
        // Locked in order of id, as in the delivery queue, because any other order could cause a deadlock between the two.
        var notified = await connection.QueryAsync(
            $"""
            SELECT id FROM approval_notifications WHERE channel = 'in-app' AND recipient {dialect.In("@names")} AND status <> 'dropped'
            ORDER BY id {dialect.Lock("FOR UPDATE")}
            """,
            new { names }, row => row.GetGuid(0), cancellationToken);
        await connection.ExecuteAsync(
            $"""
            UPDATE approval_notifications SET status = 'dropped', last_error = 'This user name now belongs to someone else.' WHERE id {dialect.In("@notified")};
            DELETE FROM confirm_tokens WHERE person {dialect.In("@names")};
            DELETE FROM user_preferences WHERE principal {dialect.In("@names")}
            """,
            new { names, notified = notified.ToArray() }, cancellationToken);
        var away = await connection.QueryAsync(
            $"""
            SELECT principal, preferences FROM user_preferences
            WHERE away_until > clock_timestamp() OR (principal LIKE '{PersonKeys.Prefix}%' AND preferences LIKE '%"delegate"%')
            ORDER BY principal {dialect.Lock("FOR UPDATE")}
            """,
            null, row => (Name: row.GetString(0), Preferences: PreferencesText.Read(row.GetString(1))), cancellationToken);
        // The update keeps updated_at, because that decides between a record and its copies.
        await connection.ExecuteAsync(
            "UPDATE user_preferences SET preferences = @Text, away_until = NULL WHERE principal = @Name",
            away.Where(one => names.Contains(one.Preferences.OutOfOffice?.DelegatePrincipal?.Text, StringComparer.Ordinal))
                .Select(one => new { one.Name, Text = PreferencesText.Of(one.Preferences with { OutOfOffice = null }) }),
            cancellationToken);
    }

    /// <summary>Whoever asked a name for a vote that nobody can cast any more is told, because nobody inherits it. The dispatcher makes the deliveries.</summary>
    public Task TellRequestersAsync(DbConnection connection, string[] names, CancellationToken cancellationToken) => NotifyAsync(
        connection,
        dialect.Either("array_agg(a.principal)", "json_group_array(a.principal)"),
        $"a.principal {dialect.In("@names")} AND a.open",
        "a.principal",
        new { names },
        cancellationToken);

    /// <summary>Notifies the requesters of the pending requests on which an account cannot vote because it was just reset.</summary>
    public async Task TellRequestersOfResetAsync(DbConnection connection, Principal name, CancellationToken cancellationToken)
    {
        var groups = await connection.QueryAsync(
            "SELECT groups FROM local_accounts WHERE name = @Text", new { name.Text }, row => row.Texts(0), cancellationToken);
        string[] principals = [name.Text, InboxRow.Anyone, .. groups[0]];
        // The two parts of the second line match the two indexes of pending requests.
        var isAffected = $"""
            a.principal {dialect.In("@principals")} AND r.requester <> @name AND r.excludes_reset_accounts
              AND (a.open OR (NOT a.open AND a.decided_at IS NULL))
            """;
        var recipients = dialect.Either("ARRAY[@name]", "json_array(@name)");
        await NotifyAsync(connection, recipients, isAffected, "@name", new { name = name.Text, principals }, cancellationToken);
    }

    /// <summary>The channels of a stored request, one on each line.</summary>
    private static string ChannelsIn(string request) =>
        string.Join('\n', JsonElement.Parse(request).Member("notifyChannels").Items().Select(channel => channel.AsString()));

    /// <summary>Adds a notification for each pending request with a matching row <c>a</c>, unless the voter has voted.</summary>
    private async Task NotifyAsync(
        DbConnection connection, string recipients, string condition, string voter, object values, CancellationToken cancellationToken)
    {
        var affected = $"""
            FROM approval_assignees a JOIN approval_requests r ON r.id = a.approval_id
            WHERE {condition} AND r.status = 'pending'
              AND NOT EXISTS (SELECT 1 FROM approval_votes v WHERE v.approval_id = a.approval_id AND v.principal = {voter})
            """;
        var requests = await connection.QueryAsync(
            $"SELECT r.id, r.request {affected}",
            values, row => (Id: row.GetGuid(0), Channels: ChannelsIn(row.GetString(1))), cancellationToken);
        foreach (var alike in requests.GroupBy(request => request.Channels, request => request.Id, StringComparer.Ordinal))
        {
            var parameters = new DynamicParameters(values);
            parameters.Add("ids", alike.ToArray());
            parameters.Add("channels", alike.Key.Split('\n', StringSplitOptions.RemoveEmptyEntries));
            parameters.Add("kind", EnumNames.Of(NotificationKind.Undelivered));
            await connection.ExecuteAsync(InsertNotificationsSql(recipients, affected), parameters, cancellationToken);
        }
    }

    private string InsertNotificationsSql(string recipients, string affected) =>
        $"""
        INSERT INTO approval_intents (approval_id, created_at, version, shard, priority, event, channels, recipients)
        SELECT a.approval_id, clock_timestamp(),
          -- Below the versions of events, and below what was told before, because each version has one row at most.
          coalesce((SELECT min(i.version) FROM approval_intents i WHERE i.approval_id = a.approval_id AND i.version <= 0), 1)
            + coalesce((SELECT min(n.version) FROM approval_notifications n WHERE n.approval_id = a.approval_id AND n.version <= 0), 1) - 2,
          {dialect.Either("approval_shard(a.approval_id)", "('0x' || substr(a.approval_id, -4)) ->> '$' % 30")}, a.priority, @kind,
          @channels, {recipients}
        {affected} AND a.approval_id {dialect.In("@ids")}
        GROUP BY a.approval_id, a.priority
        """;
}
