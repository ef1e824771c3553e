using System.Text.Json;
using Akka.Configuration;
using Akka.Persistence.Sql;

namespace AkkaProjection;

/// <summary>Points Akka.Persistence.Sql at the <c>akka_journal</c> view.</summary>
internal static class JournalSettings
{
    public static Config Create(string provider, string connectionString)
    {
        var database = $"""
            connection-string = "{JsonEncodedText.Encode(connectionString)}"
            provider-name = "{(provider == "postgres" ? "PostgreSQL.15" : "SQLite.MS")}"
            """;
        return ConfigurationFactory.ParseString(
            $$"""
            akka {
              loglevel = ERROR
              actor {
                serializers.journal-event = "{{typeof(JournalEventSerializer).AssemblyQualifiedName}}"
                serialization-bindings { "{{typeof(JournalEvent).AssemblyQualifiedName}}" = journal-event }
              }
              persistence {
                # The read journal requires a write plugin, which must not create tables.
                journal.sql {
                  {{database}}
                  auto-initialize = false
                }
                query.journal.sql {
                  {{database}}
                  write-plugin = "akka.persistence.journal.sql"
                  tag-read-mode = Csv
                  default.journal {
                    table-name = akka_journal
                    use-writer-uuid-column = false
                  }
                }
              }
            }
            """).WithFallback(SqlPersistence.DefaultConfiguration);
    }
}
