using Approvals.Application.People;

namespace Approvals.Storage;

/// <summary>
/// The row keys of <c>known_people</c> and <c>user_preferences</c>. A person's record has the key <c>uuid:ID</c>. A user without a person record has only
/// the row under the name.
/// </summary>
/// <remarks>
/// Every write also stores a copy under each of the person's names.
/// <list type="bullet">
/// <item>The outbox, the out-of-office rules and the lists of members read the copies, also in the previous release.</item>
/// <item>A read of the record includes the copies, because a stored copy can be newer: version 0.1.0 wrote only by name.</item>
/// <item>Only copies have <c>changed_at</c> or <c>away_until</c>, because readers parse the keys of such rows as names.</item>
/// <item>Writers lock rows in key order, so the record comes after its copies. A trigger deletes the record when a copy is deleted.</item>
/// </list>
/// </remarks>
internal static class PersonKeys
{
    public const string Prefix = "uuid:";

    /// <summary>The id of the person that a <see cref="UserKey"/> in the parameters <c>@name</c> and <c>@id</c> selects, or null.</summary>
    public const string UserId = "coalesce(@id, (SELECT person_id FROM name_holders WHERE name = @name))";

    /// <summary>A query for the keys of the selected user's record and its copies, in the column <c>row_key</c>.</summary>
    public static readonly string UserRows = $"SELECT {RecordOf(UserId)} AS row_key UNION ALL SELECT name FROM name_holders WHERE person_id = {UserId}";

    public static string Of(UserKey user) => user.PersonId is { } id ? $"{Prefix}{id:D}" : user.Name.Text;

    public static bool IsName(string key) => !key.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>An expression for the key of a person's record. It is <paramref name="name"/> if the id is null.</summary>
    public static string RecordOf(string personId, string name = "@name") => $"coalesce('{Prefix}' || CAST({personId} AS text), {name})";
}
