using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Domain.Audit;

namespace Approvals.Storage.Restores;

/// <summary>The entries about restores in the administration log. Unlike <see cref="RestoreRows"/>, version 0.4.0 has them too.</summary>
internal static class RestoreEntries
{
    public const string Subject = "database:main";

    public const string ReactivatedType = "database.reactivated";

    public const string Sql = $"SELECT payload FROM admin_log WHERE subject = '{Subject}' AND type = '{AdminChain.RestoreType}'";

    public static AdminChange Started() => Of(new JsonObject { ["complete"] = false });

    public static AdminChange Detected() => Of(new JsonObject { ["complete"] = false, ["detected"] = true });

    public static AdminChange Completed(IReadOnlyDictionary<string, int> carried)
    {
        var counts = new JsonObject(carried.Select(count => KeyValuePair.Create(count.Key, (JsonNode?)count.Value)));
        return Of(new JsonObject { ["complete"] = true, ["carriedOver"] = counts });
    }

    public static AdminChange Reviewed() => new("database.restore-reviewed", Subject, null, null);

    public static AdminChange Reactivated(bool wasSuccessorUsed) =>
        new(ReactivatedType, Subject, null, new JsonObject { ["successor"] = wasSuccessorUsed ? "used" : "unused" });

    /// <summary>True if more restores began than were completed.</summary>
    public static bool HasIncomplete(IEnumerable<string> payloads) =>
        payloads.Sum(payload => (bool)AdminPayload.Parse(payload).After!["complete"]! ? -1 : 1) > 0;

    private static AdminChange Of(JsonObject state) => new(AdminChain.RestoreType, Subject, null, state);
}
