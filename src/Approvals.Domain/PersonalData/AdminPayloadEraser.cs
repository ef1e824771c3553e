using System.Text.Json.Nodes;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;

namespace Approvals.Domain.PersonalData;

/// <summary>Removes a person from entries of the administration log, and keeps what the entries say about the rules.</summary>
/// <param name="names">All of the person's names.</param>
/// <param name="pseudonym">Takes their place, so that the person's entries still belong together.</param>
public sealed class AdminPayloadEraser(IEnumerable<Principal> names, Principal pseudonym)
{
    /// <summary>The fields that describe the subject of an entry about a person.</summary>
    private static readonly string[] ProfileFields = ["displayName", "externalId", "emails", "logins"];

    private readonly PersonMentions[] mentions = [.. names.Select(name => new PersonMentions(name))];

    public bool IsIn(string payload) => Array.Exists(mentions, name => name.IsIn(payload));

    /// <param name="salt">A new salt. With the old one, anyone could test a guessed name against the hash in the record.</param>
    public AdminPayload Erase(string payload, string salt)
    {
        var original = AdminPayload.Parse(payload);
        var erased = AdminPayload.Parse(mentions.Aggregate(payload, (text, name) => name.Replace(text, pseudonym.Name)));
        var isSubject = erased.Subject != original.Subject;
        RemoveDetails(original.Before, erased.Before, isSubject);
        RemoveDetails(original.After, erased.After, isSubject);
        return erased with
        {
            Actor = erased.Actor == original.Actor ? original.Actor : pseudonym.Text,
            Subject = isSubject ? pseudonym.Text : original.Subject,
            Salt = salt,
        };
    }

    private static void RemoveDetails(JsonObject? original, JsonObject? erased, bool isSubject)
    {
        if (original is null || erased is null)
            return;
        foreach (var field in isSubject ? ProfileFields : [])
            erased.Remove(field);
        // The machine and the session of an agent describe its owner.
        if (erased["agent"] is JsonObject agent && !JsonNode.DeepEquals(agent["owner"], original["agent"]?["owner"]))
        {
            agent.Remove("run");
            agent.Remove("host");
        }
    }
}
