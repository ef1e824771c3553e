using System.Text.Json;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence.Query;
using Akka.Persistence.Sql;
using Akka.Persistence.Sql.Query;
using Akka.Serialization;
using Akka.Streams;
using Approvals.Actors.Tests.Cluster;
using Approvals.Actors.Tests.Support;
using Approvals.Application.Audit;
using Approvals.Application.Journal;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Actors.Tests.Entities;

/// <summary>Other programs read the journal through the view <c>akka_journal</c>, with the read journal of Akka.Persistence.Sql.</summary>
/// <remarks>That library has a 5 s real-time timeout, which a paused machine exceeds.</remarks>
[Trait("Tier", "Release")]
[Trait("Needs", "PostgreSQL")]
public sealed class JournalViewTests : IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-view-").FullName;

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [Theory]
    [InlineData(DatabaseOptions.Postgres)]
    [InlineData(DatabaseOptions.Sqlite)]
    public async Task Read_journal_of_Akka_finds_the_exported_rows_in_the_view(string provider)
    {
        var file = Path.Combine(directory, "approvals.db");
        var database = new DatabaseOptions
        {
            Provider = provider,
            ConnectionString = provider == DatabaseOptions.Sqlite ? file : (await ClusterDatabase.NewAsync()).ConnectionString,
            TimeLimits = TestTimeLimits.High,
        };
        await using var services = new ServiceCollection().AddStorage(database).BuildServiceProvider();
        await services.GetRequiredService<ISchema>().PrepareAsync(default);
        var journal = services.GetRequiredService<IJournal>();
        var now = (await journal.LoadAsync([], default)).DatabaseTime;
        for (var i = 0; i < 3; i++)
        {
            var created = CommandSteps.Create(Guid.CreateVersion7(), now);
            (await journal.AppendAsync(created, default)).Accepted.ShouldBeTrue();
            (await journal.AppendAsync(CommandSteps.Next(created.After, now, Some.Comment(Some.Ann, "\"☃\\ ?")), default)).Accepted.ShouldBeTrue();
        }

        var exported = new List<(Guid, long, string)>();
        await foreach (var row in services.GetRequiredService<IJournalExport>().ReadAsync(default))
            exported.Add((row.ApprovalId, row.Row.Version, row.Row.Payload!));
        exported.Count.ShouldBe(6);
        (await ReadViewAsync(provider == DatabaseOptions.Sqlite ? ("SQLite.MS", $"Data Source={file}") : ("PostgreSQL.15", database.ConnectionString))).ShouldBe(exported);
    }

    private static async Task<IReadOnlyList<(Guid Id, long Version, string Payload)>> ReadViewAsync((string Provider, string ConnectionString) database)
    {
        using var system = ActorSystem.Create("reader", Settings(database.Provider, database.ConnectionString));
        var rows = new List<(Guid, long, string)>();
        var journal = PersistenceQuery.Get(system).ReadJournalFor<SqlReadJournal>(SqlReadJournal.Identifier);
        await foreach (var row in journal.CurrentAllEvents(Offset.NoOffset()).RunAsAsyncEnumerable(system.Materializer()))
            rows.Add((Guid.Parse(row.PersistenceId), row.SequenceNr, ((JsonElement)row.Event).GetProperty("payload").GetString()!));
        await system.Terminate();
        return rows;
    }

    private static Config Settings(string provider, string connectionString)
    {
        var database = $$"""
            connection-string = "{{connectionString}}"
            provider-name = "{{provider}}"
            default.journal {
              use-writer-uuid-column = false
              table-name = akka_journal
            }
            """;
        return ConfigurationFactory.ParseString(
            $$"""
            akka {
              loglevel = OFF
              stdout-loglevel = OFF
              actor {
                serializers.journal-row = "{{typeof(RowSerializer).AssemblyQualifiedName}}"
                serialization-bindings { "{{typeof(JsonElement).AssemblyQualifiedName}}" = journal-row }
              }
              persistence {
                query.journal.sql {
                  {{database}}
                  write-plugin = "akka.persistence.journal.sql"
                  tag-read-mode = Csv
                }
                journal.sql {
                  {{database}}
                  auto-initialize = false
                }
              }
            }
            """).WithFallback(Patience.Settings).WithFallback(SqlPersistence.DefaultConfiguration);
    }

    /// <summary>Has the number that the view names.</summary>
    public sealed class RowSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
    {
        public override int Identifier => 1302;

        public override string Manifest(object o) => throw new NotSupportedException();

        public override byte[] ToBinary(object obj) => throw new NotSupportedException();

        public override object FromBinary(byte[] bytes, string manifest) =>
            manifest == "journal-row.1" ? JsonElement.Parse(bytes) : throw new NotSupportedException(manifest);
    }
}
