using Approvals.Application.Changes;
using Approvals.Testing;

namespace Approvals.Application.Tests.Changes;

public sealed class GapTrackerTests
{
    private readonly GapTracker gaps = new(10);

    [Fact]
    public void Rows_are_returned_once_and_in_order()
    {
        Take(100, 100, 11, 12).ShouldBe([11, 12]);
        Take(100, 100, 13).ShouldBe([13]);
        gaps.Position.ShouldBe(13);
    }

    [Fact]
    public void Row_that_becomes_visible_after_a_later_one_is_returned()
    {
        Take(100, 102, 12).ShouldBe([12]);
        gaps.Position.ShouldBe(10, "position 11 may still come");
        Take(102, 102, 11, 13).ShouldBe([11, 13]);
        gaps.Position.ShouldBe(13);
    }

    [Fact]
    public void Gap_is_given_up_when_every_transaction_that_could_fill_it_has_ended()
    {
        Take(100, 102, 12);
        Take(100, 103);
        gaps.Position.ShouldBe(10);
        Take(102, 110);
        gaps.Position.ShouldBe(10, "transaction 102 had begun when 11 was missed again");
        Take(103, 110);
        gaps.Position.ShouldBe(12);
        gaps.Missing.ShouldBeEmpty();
    }

    [Fact]
    public void Missing_row_in_the_page_that_would_give_it_up_is_returned()
    {
        Take(100, 102, 12);
        Take(100, 103);
        Take(103, 103, 11).ShouldBe([11]);
    }

    [Fact]
    public void Long_transaction_without_a_gap_delays_neither_rows_nor_the_low_water_mark()
    {
        for (var position = 11; position < 500; position++)
            Take(50, (ulong)(100 + position), position).ShouldBe([position]);
        gaps.Position.ShouldBe(499);
    }

    [Fact]
    public void Long_transaction_with_a_gap_delays_only_the_low_water_mark()
    {
        Take(50, 102, 12);
        for (var position = 13; position < 500; position++)
            Take(50, (ulong)(100 + position), position).ShouldBe([position]);
        gaps.Position.ShouldBe(10);
        Take(700, 700);
        Take(700, 700);
        gaps.Position.ShouldBe(499);
    }

    [Fact]
    public void Sequence_jump_is_remembered_up_to_a_limit_and_then_given_up()
    {
        Take(100, 102, 50_000_000).ShouldBe([50_000_000]);
        gaps.Missing.Count.ShouldBe(GapTracker.MostMissing);
        Take(103, 103);
        Take(103, 103);
        gaps.Position.ShouldBe(50_000_000);
    }

    [Fact]
    public void Rows_of_random_commits_are_returned_once_and_the_low_water_mark_passes_no_open_transaction() => Rounds.Each(Rounds.Of(10), Journal.Run);

    private IEnumerable<long> Take(ulong oldest, ulong next, params long[] positions) =>
        gaps.Take(new EventPage([.. positions.Select(position => new EventNotification(position, Guid.Empty, 1, "requested"))], oldest, next)).Select(row => row.Position);

    /// <summary>A model of the database: a transaction takes a number when it begins and positions while it runs, and may be rolled back.</summary>
    private sealed class Journal
    {
        private readonly SortedSet<ulong> running = [];
        private readonly SortedSet<long> visible = [];
        private ulong next = 100;
        private long sequence;

        public static void Run(int seed)
        {
            var random = new Random(seed);
            var journal = new Journal();
            var open = new List<(ulong Number, List<long> Positions)>();
            var (gaps, returned, committed) = (new GapTracker(0), new List<long>(), new List<long>());
            for (var step = 0; step < 400 || open.Count > 0; step++)
            {
                if (step < 400 && random.Next(3) == 0)
                    open.Add((journal.Begin(), []));
                if (open.Count > 0 && random.Next(2) == 0)
                    open[random.Next(open.Count)].Positions.Add(++journal.sequence);
                if (open.Count > 0 && (random.Next(3) == 0 || step >= 400))
                {
                    var ending = open[random.Next(open.Count)];
                    open.Remove(ending);
                    var isKept = random.Next(4) > 0;
                    journal.End(ending.Number, isKept ? ending.Positions : []);
                    committed.AddRange(isKept ? ending.Positions : []);
                }

                var page = journal.Read(gaps);
                gaps.IsContinuedBy(page).ShouldBeTrue("nothing was lost");
                returned.AddRange(gaps.Take(page).Select(row => row.Position));
                StreamPosition.PositionIn(gaps.Mark).ShouldBe(gaps.Position);
                StreamPosition.IsTrue(gaps.Mark, journal.Before(gaps.Position)).ShouldBeTrue("another node finds the same events there");
                committed.Where(position => position <= gaps.Position).Except(returned).ShouldBeEmpty();
                // Not ShouldAllBe, because that would compile its expression in each of 20,000 steps.
                open.SelectMany(transaction => transaction.Positions).Where(position => position <= gaps.Position).ShouldBeEmpty();
            }

            returned.Order().ShouldBe(committed.Order());
            gaps.Take(journal.Read(gaps));
            gaps.Take(journal.Read(gaps));
            gaps.Missing.ShouldBeEmpty();

            var lost = journal.visible.Max - random.Next(Math.Min(StreamPosition.Span, journal.visible.Count) / 2);
            journal.visible.RemoveWhere(position => position >= lost);
            gaps.IsContinuedBy(journal.Read(gaps)).ShouldBeFalse("the last commits are lost");
            StreamPosition.IsTrue(gaps.Mark, journal.Before(gaps.Position)).ShouldBeFalse();
        }

        private IReadOnlyList<EventNotification> Before(long position) => [.. visible.Where(at => at > position - StreamPosition.Span && at <= position).Select(Row)];

        private static EventNotification Row(long position) => new(position, Guid.Empty, 1, "") { Fingerprint = (int)(position * 7919 % 65536) };

        private ulong Begin()
        {
            running.Add(next);
            return next++;
        }

        private void End(ulong number, List<long> positions)
        {
            running.Remove(number);
            visible.UnionWith(positions);
        }

        private EventPage Read(GapTracker gaps) => new(
            [.. visible.Where(position => position > gaps.Seen || gaps.Missing.Contains(position)).Select(Row)],
            running.Count > 0 ? running.Min : next,
            next)
        { Earlier = [.. Before(gaps.Seen).Where(row => !gaps.Missing.Contains(row.Position))] };
    }
}
