using Approvals.Application.Audit;
using Approvals.Domain.Audit;
using Approvals.Testing;

namespace Approvals.Application.Tests.Audit;

public sealed class AuditRootCalculatorTests
{
    private const int Block = MerkleBlock.Size;

    [Fact]
    public Task Extended_root_equals_the_root_of_the_whole_journal_on_every_day() => Rounds.RunAsync(async seed =>
    {
        var (random, journal) = (new Random(seed), new Journal());
        for (var day = 0; day < Rounds.Of(30); day++)
        {
            // Days without events, and trees that end exactly at the end of a block, are common here.
            journal.Create(random.Next(3) switch { 0 => 0, 1 => Block - (journal.Leaves.Count % Block), _ => random.Next(2 * Block) });
            for (var changes = random.Next(4); changes > 0 && journal.Leaves.Count > 0; changes--)
                journal.Change(random.Next(journal.Leaves.Count));
            (await journal.SignAsync()).ShouldBe(day > 0);
            (journal.Root!.Approvals, journal.Root.Root).ShouldBe(journal.RootOfEverything());
        }
    });

    [Fact]
    public async Task Only_changed_blocks_and_new_approvals_are_read()
    {
        var journal = await SignedAsync((20 * Block) + 5);
        journal.Change(3 * Block);
        journal.Create(10);

        (await journal.SignAsync()).ShouldBeTrue();
        journal.LeavesRead.ShouldBe(Block + 5 + 10);
    }

    [Fact]
    public async Task Rewritten_event_in_a_changed_block_is_reported()
    {
        var journal = await SignedAsync(3 * Block);
        journal.Leaves[1][0] = (journal.Leaves[1][0].Position, "rewritten");
        journal.Change(2);

        (await journal.SignAsync()).ShouldBeFalse();
    }

    [Fact]
    public async Task Rewritten_event_in_an_unchanged_block_does_not_enter_the_next_root()
    {
        var journal = await SignedAsync(3 * Block);
        journal.Create(1);
        var honest = journal.RootOfEverything();
        journal.Leaves[1][0] = (journal.Leaves[1][0].Position, "rewritten");

        await journal.SignAsync();
        (journal.Root!.Approvals, journal.Root.Root).ShouldBe(honest);
    }

    [Theory]
    [InlineData("hash")]
    [InlineData("end")]
    [InlineData("missing")]
    public async Task Damaged_frontier_is_rebuilt_from_the_journal(string damage)
    {
        var journal = await SignedAsync(4 * Block);
        var blocks = journal.Frontier!.Blocks.ToList();
        blocks[1] = damage == "hash" ? blocks[1] with { Hash = HashChain.Genesis } : blocks[1] with { End = blocks[1].End - 10 };
        journal.Frontier = damage == "missing" ? null : new MerkleFrontier(blocks);
        journal.Change((2 * Block) + 1);

        (await journal.SignAsync()).ShouldBeTrue();
        (journal.Root!.Approvals, journal.Root.Root).ShouldBe(journal.RootOfEverything());
    }

    private static async Task<Journal> SignedAsync(int approvals)
    {
        var journal = new Journal();
        journal.Create(approvals);
        await journal.SignAsync();
        return journal;
    }

    private sealed class Journal : IAuditFrontierStore
    {
        private long position;

        public List<List<(long Position, string Text)>> Leaves { get; } = [];

        public AuditRoot? Root { get; private set; }

        public MerkleFrontier? Frontier { get; set; }

        public int LeavesRead { get; private set; }

        public void Create(int count)
        {
            for (var i = 0; i < count; i++)
                Leaves.Add([(++position, $"{position}")]);
        }

        public void Change(int leaf) => Leaves[leaf].Add((++position, $"{position}"));

        /// <returns>Whether the journal matched the previous root.</returns>
        public async Task<bool> SignAsync()
        {
            LeavesRead = 0;
            (Frontier, var matches) = await new AuditRootCalculator(this).ComputeAsync(Root, Frontier, position, default);
            Root = new AuditRoot { Number = 1, At = default, Position = position, Approvals = Frontier.Leaves, Root = Frontier.ComputeRoot(), Previous = null };
            return matches;
        }

        public (int Approvals, string Root) RootOfEverything()
        {
            var roots = new MerkleRoots([position]);
            Leaves.ForEach(roots.Add);
            return roots.Complete()[position];
        }

        public Task ReadChangedAsync(long after, long upTo, Action<long> take, CancellationToken cancellationToken)
        {
            foreach (var leaf in Leaves.Where(leaf => leaf.Skip(1).Any(row => row.Position > after && row.Position <= upTo)))
                take(leaf[0].Position);
            return Task.CompletedTask;
        }

        public Task ReadLeavesAsync(long after, long upTo, long last, Action<IReadOnlyList<(long Position, string Text)>> take, CancellationToken cancellationToken)
        {
            foreach (var leaf in Leaves.Where(leaf => leaf[0].Position > after && leaf[0].Position <= upTo))
            {
                LeavesRead++;
                take(leaf.FindAll(row => row.Position <= last));
            }

            return Task.CompletedTask;
        }

        public Task<MerkleFrontier?> FindAsync(SignedRoot root, CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task SaveAsync(SignedRoot root, MerkleFrontier frontier, CancellationToken cancellationToken) => throw new NotSupportedException();
    }
}
