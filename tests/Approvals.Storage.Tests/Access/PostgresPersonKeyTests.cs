using Approvals.Storage.People;
using Approvals.Storage.Tests.Support;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Access;

[Trait("Tier", "CI")]
public sealed class PostgresPersonKeyTests : PersonKeyContract
{
    [Fact]
    public async Task Reads_use_indexes()
    {
        await Database.QueryAsync(
            """
            INSERT INTO people (id, changed_at) SELECT md5(i::text)::uuid, now() FROM generate_series(1, 5000) i;
            INSERT INTO person_names (name, since, person_id) SELECT 'user:' || id, 'epoch', id FROM people;
            INSERT INTO known_people (person, groups, roles, as_of, is_dated, seen_at)
            SELECT prefix || id, '{}', 3, now(), true, now() FROM people, unnest(ARRAY['user:', 'uuid:']) prefix;
            INSERT INTO user_preferences (principal, preferences, updated_at) SELECT person, '{}', now() FROM known_people;
            ANALYZE people, person_names, known_people, user_preferences
            """);
        string[] statements =
        [
            PersonAccessReader.Statement(SqlDialect.Postgres, PersonRows.HolderOf("@name")),
            $"SELECT * FROM user_preferences WHERE principal {SqlDialect.Postgres.InQuery(PersonKeys.UserRows)}",
        ];
        foreach (var sql in statements)
        {
            var plan = await Services.GetRequiredService<SqlDatabase>().Requests.QueryAsync(
                "EXPLAIN " + sql, new { name = "user:ann", id = (Guid?)null }, row => row.GetString(0), default);
            string.Join('\n', plan).ShouldNotMatch("Seq Scan on (people|person_names|known_people|user_preferences)");
        }
    }

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
