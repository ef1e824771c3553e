using System.Data;
using System.Data.Common;
using System.Text.Json;
using Approvals.Application.Deliveries;

namespace Approvals.Storage.Deliveries;

/// <summary>
/// The SQL that records and reads <see cref="CrashEvidence"/> as part of a lease, so that it needs no statement of its own. Every outcome clears
/// <c>lease_owner</c>, so a due delivery that still has an owner was interrupted. If that owner is <c>@Owner</c>, the process is alive and did not crash.
/// </summary>
internal sealed class CrashStatements(SqlDialect dialect)
{
    /// <summary>The assignments with which <c>@Owner</c> takes over the delivery <c>n</c>.</summary>
    public const string TakeOver = """
        isolation = CASE WHEN n.isolation = 0 AND n.lease_owner <> @Owner THEN 1 ELSE n.isolation END,
          crashes = CASE WHEN n.lease_owner = @Owner THEN n.crashes ELSE coalesce(n.presumed_crashes, n.crashes) END, presumed_crashes = NULL
        """;

    /// <summary>The columns that <see cref="Read"/> needs of the delivery <c>n</c>. Normally no other delivery matches, and <c>others</c> is null.</summary>
    public string Columns { get; } = $"""
        n.isolation, n.crashes,
          (SELECT {dialect.Either("json_agg(json_build_object", "nullif(json_group_array(json_object")}(
             'channel', s.channel, 'destination', s.destination, 'inDigest', CAST(s.digest_id IS NOT NULL AS integer),
             'crashes', CASE WHEN s.lease_owner = @Owner OR s.lease_until > now() THEN s.crashes ELSE coalesce(s.presumed_crashes, s.crashes) END,
             'isAlone', CASE WHEN s.presumed_crashes IS NOT NULL AND s.lease_owner <> @Owner AND s.lease_until > now() THEN 1 ELSE 0 END,
             'isolation', CASE WHEN s.status <> 'pending' THEN 0 WHEN s.lease_owner <> @Owner AND s.isolation = 2 THEN 2 WHEN s.lease_owner <> @Owner OR s.isolation > 0 THEN 1 ELSE 0 END
           )){dialect.Either("::text", ", '[]')")}
           FROM approval_notifications s
           WHERE s.approval_id = n.approval_id AND s.id <> n.id
             AND (s.crashes > 0 OR s.presumed_crashes IS NOT NULL OR s.isolation > 0 OR s.lease_owner <> @Owner)) AS others
        """;

    public static CrashEvidence Read(DbDataReader row)
    {
        var (isolation, crashes, json) = (row.GetInt32("isolation"), row.GetInt32("crashes"), row.TextOrNull("others"));
        if (isolation == 0 && crashes == 0 && json is null)
            return CrashEvidence.None;
        var others = JsonElement.Parse(json ?? "[]").EnumerateArray().ToList();
        static int Number(JsonElement other, string name) => other.GetProperty(name).GetInt32();
        return new CrashEvidence
        {
            Isolation = (Isolation)others.Select(other => Number(other, "isolation")).Append(isolation).Max(),
            Crashes = crashes,
            OtherCrashes = [.. others.Where(other => Number(other, "crashes") > 0).Select(other => new DeliveryCrash(
                other.GetProperty("channel").GetString()!, other.GetProperty("destination").GetString()!, Number(other, "inDigest") == 1, Number(other, "crashes")))],
            IsAloneElsewhere = others.Exists(other => Number(other, "isAlone") == 1),
        };
    }
}
