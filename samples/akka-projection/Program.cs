using System.Collections.Immutable;
using Akka.Actor;
using Akka.Persistence.Query;
using Akka.Persistence.Sql.Query;
using Akka.Streams;
using AkkaProjection;

if (args is not [var provider and ("postgres" or "sqlite"), var connectionString])
{
    await Console.Error.WriteLineAsync("Usage: AkkaProjection postgres|sqlite CONNECTION-STRING");
    return 2;
}

using var system = ActorSystem.Create("projection", JournalSettings.Create(provider, connectionString));
var journal = PersistenceQuery.Get(system).ReadJournalFor<SqlReadJournal>(SqlReadJournal.Identifier);

var summaries = await journal.CurrentAllEvents(Offset.NoOffset()).RunAggregate(
    ImmutableSortedDictionary<string, RequestSummary>.Empty,
    (all, envelope) => all.SetItem(envelope.PersistenceId, all.GetValueOrDefault(envelope.PersistenceId, RequestSummary.Empty).Apply((JournalEvent)envelope.Event)),
    system.Materializer());

foreach (var (id, summary) in summaries)
    Console.WriteLine($"{id}\t{summary.Status}\t{summary.VotesCast}\t{summary.Title}");
await system.Terminate();
return 0;
