using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Persistence.Sql;
using Akka.Persistence.Sql.Config;
using Approvals.Application.Audit;
using Approvals.Domain.Audit;
using LinqToDB;
using LinqToDB.DataProvider.PostgreSQL;
using LinqToDB.DataProvider.SQLite;

namespace Approvals.Actors.Audit;

/// <summary>The configuration of the actor system that <see cref="JournalViewReader"/> runs.</summary>
internal static class JournalViewSettings
{
    public const string WritePlugin = "akka.persistence.journal.sql";

    /// <summary>Gives the library a connection factory, because a connection string cannot carry PostgreSQL's session settings.</summary>
    public static ActorSystemSetup Create(IJournalViewConnection connection)
    {
        var provider = connection.IsPostgres
            ? PostgreSQLTools.GetDataProvider(PostgreSQLVersion.v15)
            : SQLiteTools.GetDataProvider(SQLiteProvider.Microsoft);
        var database = new DataOptions().UseConnectionFactory(provider, _ => connection.Create()).UseProvider(provider.Name);
        return BootstrapSetup.Create().WithConfig(ConfigFor(provider.Name)).And(new DataOptionsSetup(database));
    }

    private static Config ConfigFor(string provider)
    {
        return ConfigurationFactory.ParseString(
            $$"""
            akka {
              # The command owns standard output and the lifetime of the process.
              loglevel = OFF
              stdout-loglevel = OFF
              coordinated-shutdown {
                run-by-clr-shutdown-hook = off
                run-by-actor-system-terminate = off
              }
              actor {
                serializers.journal-row = "{{typeof(JournalRowSerializer).AssemblyQualifiedName}}"
                serialization-bindings { "{{typeof(JournalRow).AssemblyQualifiedName}}" = journal-row }
              }
              persistence {
                # The read journal requires a write plugin, but never uses it.
                journal.sql {
                  provider-name = "{{provider}}"
                  auto-initialize = false
                }
                query.journal.sql {
                  provider-name = "{{provider}}"
                  write-plugin = "{{WritePlugin}}"
                  tag-read-mode = Csv
                  # Larger than any range, so that each range takes one query.
                  max-buffer-size = {{2 * JournalViewReader.MaxRangeLength}}
                  query-throttle-timeout = 1h
                  # Queries by persistence id do not use the search for gaps, so it need not poll.
                  journal-sequence-retrieval.query-delay = 1d
                  default.journal {
                    table-name = akka_journal
                    use-writer-uuid-column = false
                    # Every row has the same manifest. With this mapping, the journal is one stream whose sequence numbers are the positions.
                    columns {
                      persistence-id = manifest
                      sequence-number = ordering
                    }
                  }
                }
              }
            }
            """).WithFallback(SqlPersistence.DefaultConfiguration);
    }
}
