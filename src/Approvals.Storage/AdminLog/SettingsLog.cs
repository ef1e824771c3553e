using System.Data.Common;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Domain.Audit;

namespace Approvals.Storage.AdminLog;

internal sealed class SettingsLog(SqlDatabase database) : ISettingsLog
{
    private const string Prefix = "settings:";

    private readonly AdminLogWriter writer = new(database.Dialect);

    public async Task RecordAsync(IReadOnlyDictionary<string, JsonObject?> sections, AdminCall call, CancellationToken cancellationToken)
    {
        // Most starts change nothing, and should not write.
        var changes = await database.Requests.ReadAsync(
            connection => CompareAsync(connection, sections, cancellationToken), cancellationToken);
        if (changes.Count == 0)
            return;
        await database.Requests.TransactionAsync(
            async connection =>
            {
                // Nodes that start together compare one after another, so only the first one logs the change.
                await writer.LockAsync(connection, cancellationToken);
                await writer.WriteAsync(connection, call, await CompareAsync(connection, sections, cancellationToken), cancellationToken);
                return true;
            },
            cancellationToken);
    }

    public async Task<int> VersionOfAsync(string name, string secret, CancellationToken cancellationToken)
    {
        while (true)
        {
            var stored = await database.Requests.QuerySingleOrDefaultAsync(
                "SELECT salt, fingerprint, version FROM secret_settings WHERE name = @name",
                new { name }, row => (Salt: row.GetString(0), Fingerprint: row.GetString(1), Version: row.GetInt32(2)), cancellationToken);
            var salt = stored.Version > 0 ? stored.Salt : AdminLogWriter.NewSalt();
            var fingerprint = FingerprintOf(secret, salt);
            if (fingerprint == stored.Fingerprint)
                return stored.Version;
            var written = await database.Requests.ExecuteAsync(
                """
                INSERT INTO secret_settings (name, salt, fingerprint, version) VALUES (@name, @salt, @fingerprint, @next)
                ON CONFLICT (name) DO UPDATE SET fingerprint = excluded.fingerprint, version = excluded.version
                WHERE secret_settings.version = excluded.version - 1
                """,
                new { name, salt, fingerprint, next = stored.Version + 1 }, cancellationToken);
            if (written == 1)
                return stored.Version + 1;
        }
    }

    /// <summary>Three bytes detect a change, but match too many guesses to reveal a secret that is not trivially weak.</summary>
    private static string FingerprintOf(string secret, string salt) =>
        Convert.ToHexStringLower(Rfc2898DeriveBytes.Pbkdf2(secret, Convert.FromBase64String(salt), 5_000, HashAlgorithmName.SHA256, 3));

    private async Task<List<AdminChange>> CompareAsync(
        DbConnection connection, IReadOnlyDictionary<string, JsonObject?> sections, CancellationToken cancellationToken)
    {
        var rows = await connection.QueryAsync(
            $"""
            SELECT item.value, (SELECT l.payload FROM admin_log l WHERE l.subject = item.value ORDER BY l.position DESC LIMIT 1)
            FROM {database.Dialect.Items("@subjects")} ORDER BY 1
            """,
            new { subjects = sections.Keys.Select(name => Prefix + name).ToArray() },
            row => (Subject: row.GetString(0), Payload: row.TextOrNull(1)), cancellationToken);
        return
        [
            .. rows
                .Select(row => new AdminChange(
                    "settings.changed", row.Subject, AfterOf(row.Payload), sections[row.Subject[Prefix.Length..]]))
                .Where(change => !JsonNode.DeepEquals(change.Before, change.After)),
        ];
    }

    /// <summary>A damaged entry must not keep the server from starting. Verification reports it.</summary>
    private static JsonObject? AfterOf(string? payload)
    {
        try
        {
            return payload is null ? null : AdminPayload.Parse(payload).After;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
