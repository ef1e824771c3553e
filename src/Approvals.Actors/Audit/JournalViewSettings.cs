using System.Text.Json;
using Akka.Configuration;
using Akka.Persistence.Sql;
using Approvals.Application.Audit;
using Approvals.Domain.Audit;

namespace Approvals.Actors.Audit;

/// <summary>The configuration of the actor system that <see cref="JournalViewReader"/> runs.</summary>
internal static class JournalViewSettings
{
    public const string WritePlugin = "akka.persistence.journal.sql";

    public static Config Create(IJournalViewConnection connection)
    {
        var database = $"""
            connection-string = "{JsonEncodedText.Encode(connection.ConnectionString)}"
            provider-name = "{(connection.IsPostgres ? "PostgreSQL.15" : "SQLite.MS")}"
            """;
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
                  {{database}}
                  auto-initialize = false
                }
                query.journal.sql {
                  {{database}}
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
