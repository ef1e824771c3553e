using System.Collections.Immutable;
using System.Data.Common;
using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Persistence.Query;
using Akka.Persistence.Sql.Query;
using Akka.Streams;
using Akka.Streams.Dsl;
using Approvals.Application.Audit;
using Approvals.Application.Journal;
using Approvals.Domain.Audit;

namespace Approvals.Actors.Audit;

/// <summary>Reads the <c>akka_journal</c> view through Akka.Persistence.Sql's read journal, in a dedicated actor system that starts on first use.</summary>
/// <remarks>
/// Each query reads a range of positions (see <see cref="JournalViewSettings"/>). <c>CurrentAllEvents</c> has no upper bound and waits at every gap in
/// the positions, and a query for one approval would scan the whole table on PostgreSQL.
/// </remarks>
internal sealed class JournalViewReader : IJournalRowReader, IAsyncDisposable
{
    /// <summary>The maximum number of positions that one query covers.</summary>
    public const int MaxRangeLength = 500;

    /// <summary>Positions at most this far apart share a query, because a query costs much more than an unwanted row.</summary>
    private const int MaxGap = 16;

    private const int ConcurrentQueries = 4;

    private readonly Lazy<ActorSystem> system;
    private readonly Lazy<Task<SqlReadJournal>> journal;

    public JournalViewReader(IJournalViewConnection connection)
    {
        system = new(() => ActorSystem.Create("journal-view", JournalViewSettings.Create(connection)));
        journal = new(() => Task.Run(OpenAsync));
    }

    public async Task<IReadOnlyList<JournalRow>> ReadAsync(IReadOnlySet<long> positions, CancellationToken cancellationToken)
    {
        if (positions.Count == 0)
            return [];
        await journal.Value.WaitAsync(cancellationToken);
        return await Source.From(RangesOf(positions))
            .SelectAsyncUnordered(ConcurrentQueries, ReadRangeAsync)
            .SelectMany(rows => rows)
            .RunWith(Sink.Seq<JournalRow>(), system.Value.Materializer())
            .WaitAsync(cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        if (!journal.IsValueCreated)
            return;
        await ((Task)journal.Value).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (system.IsValueCreated)
            await system.Value.Terminate();
    }

    /// <summary>Groups nearby positions. The read journal cannot address positions below 1, which the database never assigns.</summary>
    private static List<List<long>> RangesOf(IEnumerable<long> positions)
    {
        var ranges = new List<List<long>>();
        foreach (var position in positions.Where(position => position > 0).Order())
        {
            if (ranges is [.., var range] && position - range[^1] <= MaxGap && position - range[0] < MaxRangeLength)
                range.Add(position);
            else
                ranges.Add([position]);
        }

        return ranges;
    }

    /// <summary>True if a row's values caused the error. PostgreSQL reports an infinite time as 0A000, and other data errors in class 22.</summary>
    private static bool IsInvalidRow(Exception fault) => fault is SerializationException or DbException { SqlState: "0A000" or ['2', '2', ..] };

    /// <summary>The library wraps the error of a query if the rollback fails too.</summary>
    private static Exception CauseOf(Exception fault) => fault is AggregateException wrapper ? wrapper.Flatten().InnerExceptions[^1] : fault;

    private async Task<SqlReadJournal> OpenAsync()
    {
        // The read journal gives the write plugin only 5 seconds to start, so wait for the plugin first.
        await Akka.Persistence.Persistence.Instance.Apply(system.Value).JournalFor(JournalViewSettings.WritePlugin).Ask<ActorIdentity>(new Identify(null));
        return PersistenceQuery.Get(system.Value).ReadJournalFor<SqlReadJournal>(SqlReadJournal.Identifier);
    }

    /// <summary>One invalid row fails the whole query, so the rows of a failed range are read individually.</summary>
    private async Task<IReadOnlyList<JournalRow>> ReadRangeAsync(List<long> positions)
    {
        try
        {
            var events = await QueryAsync(positions[0], positions[^1]);
            return [.. events.Where(envelope => positions.BinarySearch(envelope.SequenceNr) >= 0).Select(envelope => (JournalRow)envelope.Event)];
        }
        catch (Exception fault) when (IsInvalidRow(CauseOf(fault)))
        {
            if (positions.Count == 1)
                return [];
            var rows = new List<JournalRow>();
            foreach (var position in positions)
                rows.AddRange(await ReadRangeAsync([position]));
            return rows;
        }
        catch (Exception fault)
        {
            throw new JournalUnavailableException("Cannot read the akka_journal view: " + CauseOf(fault).Message, fault);
        }
    }

    private async Task<IImmutableList<EventEnvelope>> QueryAsync(long first, long last)
    {
        var events = (await journal.Value).CurrentEventsByPersistenceId(JournalRowSerializer.RowManifest, first, last);
        try
        {
            return await events.RunWith(Sink.Seq<EventEnvelope>(), system.Value.Materializer());
        }
        catch (Exception fault) when (CauseOf(fault) is DbException { IsTransient: true })
        {
            // The server or a proxy may have closed a pooled connection while it was idle.
            return await events.RunWith(Sink.Seq<EventEnvelope>(), system.Value.Materializer());
        }
    }
}
