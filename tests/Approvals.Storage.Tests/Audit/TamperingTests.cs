using System.Text.Json;
using Approvals.Application.Audit;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Storage.Tests.Reading;
using Approvals.Testing;

namespace Approvals.Storage.Tests.Audit;

/// <summary>
/// Changes a journal at random in every way in which somebody could who may write to the database: with the triggers off, and also with all hashes
/// computed anew and the approvals adapted to them.
/// </summary>
public sealed class TamperingTests
{
    private const int Approvals = 25;

    private static readonly int Seed = Rounds.Seed();

    private readonly Random random = new(Seed);

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Every_tampering_is_found_and_located()
    {
        var original = Original();
        var rows = original.Rows.Select(row => new KnownRow(row.ApprovalId, row.Row.Version, row.Row.Hash)).ToList().ToAsyncEnumerable();
        var root = await RootOfAsync(original);
        var unchanged = await VerifyAsync(original, new AuditEvidence([root], rows));
        (unchanged.Faults.Count, unchanged.Roots.Count).ShouldBe((0, 0));
        for (var round = Rounds.Of(400); round > 0; round--)
        {
            var changed = original.Copy();
            var (what, id) = Tamper(changed);
            var found = await VerifyAsync(changed, new AuditEvidence([root], rows));
            found.Faults.Select(fault => fault.ApprovalId).ShouldContain(id, what);
            // Who has only the signed root learns that something is not as it was, although every chain may be whole.
            var alone = await VerifyAsync(changed, AuditEvidence.None with { Roots = [root] });
            (alone.Faults.Count + alone.Roots.Count).ShouldBeGreaterThan(0, what);
        }
    }

    [Fact]
    public async Task Exchanged_chains_of_two_approvals_are_found_without_evidence()
    {
        var original = Original();
        var (one, other) = (original.Heads.Keys.Min(), original.Heads.Keys.Max());
        Guid Exchanged(Guid id) => id == one ? other : id == other ? one : id;
        var changed = new FakeDatabase(
            [.. original.Rows.Select(row => row with { ApprovalId = Exchanged(row.ApprovalId) })],
            original.Heads.ToDictionary(head => Exchanged(head.Key), head => head.Value), original.States);

        var result = await VerifyAsync(changed, AuditEvidence.None);

        result.Faults.Select(fault => fault.ApprovalId).ShouldBe([one, other]);
    }

    private static Task<JournalAuditResult> VerifyAsync(FakeDatabase database, AuditEvidence evidence) =>
        new JournalAudit(database, database).VerifyAsync(evidence, (_, _) => { }, default);

    private static FakeDatabase Original()
    {
        var approvals = new RandomApprovals(7);
        var all = Enumerable.Range(1, Approvals).Select(approvals.Next).ToList();
        var rows = all.SelectMany(steps => steps.Rows.Select(row => (steps.Now!.Id, Row: row)))
            .OrderBy(row => row.Row.Version).Select((row, i) => new ExportedRow(row.Id, i + 1, row.Row)).ToList();
        return new FakeDatabase(
            rows, rows.GroupBy(row => row.ApprovalId).ToDictionary(chain => chain.Key, chain => (chain.Last().Row.Version, chain.Last().Row.Hash)),
            all.ToDictionary(steps => steps.Now!.Id, steps => JsonSerializer.Serialize(ApprovalSnapshot.Of(steps.Now!), DomainJson.Compact.ApprovalSnapshot)));
    }

    private static async Task<AuditRoot> RootOfAsync(FakeDatabase database)
    {
        var position = database.Rows.Count;
        var (approvals, root) = (await database.ComputeAsync([position], _ => { }, default))[position];
        return new AuditRoot { Number = 1, At = DateTimeOffset.UnixEpoch, Position = position, Approvals = approvals, Root = root, Previous = null };
    }

    /// <summary>Changes one approval.</summary>
    private (string What, Guid Id) Tamper(FakeDatabase database)
    {
        var id = database.Heads.Keys.Order().ElementAt(random.Next(database.Heads.Count));
        var chain = database.Rows.Where(row => row.ApprovalId == id).Select(row => row.Row).ToList();
        var at = random.Next(chain.Count);
        var kind = random.Next(10);
        switch (kind)
        {
            case 0:
                chain[at] = chain[at] with { Payload = Edited(chain[at].Payload!) };
                break;
            case 1:
                chain[at] = chain[at] with { Payload = null };
                break;
            case 2:
                chain[at] = chain[at] with { Record = Edited(chain[at].Record) };
                break;
            case 3:
                chain[at] = chain[at] with { At = chain[at].At.AddMilliseconds(random.Next(1, 100_000)) };
                break;
            case 4:
                chain.RemoveAt(at);
                break;
            case 5:
                chain.RemoveRange(at, chain.Count - at);
                break;
            case 6:
                chain.Clear();
                database.Heads.Remove(id);
                break;
            case 7 when chain.Count > 1:
                var other = (at + 1) % chain.Count;
                (chain[at], chain[other]) = (chain[other] with { Version = at + 1 }, chain[at] with { Version = other + 1 });
                break;
            case 8:
                var state = JsonSerializer.Deserialize(database.States[id], DomainJson.Compact.ApprovalSnapshot)!;
                var outcome = state.Decision?.Outcome == Outcome.Approved ? Outcome.Rejected : Outcome.Approved;
                database.States[id] = JsonSerializer.Serialize(
                    state with { Decision = new StoredDecision(outcome, Cause.Votes, []) { At = state.UpdatedAt } },
                    DomainJson.Compact.ApprovalSnapshot);
                break;
            default:
                // Another event with a right record, as the service would have written it.
                var payload = Edited(chain[at].Payload!);
                chain[at] = chain[at] with { Payload = payload, Record = chain[at].Record.Replace(HashChain.Sha256(chain[at].Payload!), HashChain.Sha256(payload), StringComparison.Ordinal) };
                break;
        }

        var isComputedAnew = random.Next(2) == 0;
        if (isComputedAnew)
            ComputeAnew(database, id, chain);
        database.Replace(id, chain);
        return ($"seed {Seed}: kind {kind} at version {at + 1}{(isComputedAnew ? ", computed anew" : "")}", id);
    }

    /// <summary>Computes all hashes of a chain, and has the approval name the last one.</summary>
    private static void ComputeAnew(FakeDatabase database, Guid id, List<JournalRow> chain)
    {
        var previous = HashChain.Genesis;
        for (var i = 0; i < chain.Count; i++)
        {
            chain[i] = chain[i] with { PrevHash = previous, Hash = HashChain.Sha256(previous + chain[i].Record) };
            previous = chain[i].Hash;
        }

        if (chain.Count > 0)
            database.Heads[id] = (chain[^1].Version, previous);
        else
            database.Heads.Remove(id);
    }

    private string Edited(string text)
    {
        var at = random.Next(text.Length);
        return text[..at] + (text[at] == 'x' ? 'y' : 'x') + text[(at + 1)..];
    }

    private sealed class FakeDatabase(
        IReadOnlyList<ExportedRow> rows, Dictionary<Guid, (int Version, string Hash)> heads, Dictionary<Guid, string> states) : IChainReader, IAuditRootStore
    {
        public IReadOnlyList<ExportedRow> Rows { get; private set; } = rows;

        public Dictionary<Guid, (int Version, string Hash)> Heads => heads;

        public Dictionary<Guid, string> States => states;

        public FakeDatabase Copy() => new(Rows, new(heads), new(states));

        /// <summary>Puts the rows at the positions that the approval had.</summary>
        public void Replace(Guid id, List<JournalRow> chain)
        {
            var next = 0;
            Rows = [.. Rows.Where(row => row.ApprovalId != id || next < chain.Count).Select(row => row.ApprovalId == id ? row with { Row = chain[next++] } : row)];
        }

        public IAsyncEnumerable<StoredChain> ReadAsync(CancellationToken cancellationToken) => Heads.Keys.Union(Rows.Select(row => row.ApprovalId)).Order()
            .Select(id => new StoredChain(id, [.. Rows.Where(row => row.ApprovalId == id).Select(row => row.Row)])
            {
                Head = heads.TryGetValue(id, out var head) ? head : null,
                State = states[id],
            })
            .ToAsyncEnumerable();

        public Task<IReadOnlyDictionary<(Guid ApprovalId, int Version), string>> HashesAsync(IReadOnlyCollection<Guid> approvalIds, CancellationToken cancellationToken) =>
            Task.FromResult<IReadOnlyDictionary<(Guid ApprovalId, int Version), string>>(
                Rows.Where(row => approvalIds.Contains(row.ApprovalId)).ToDictionary(row => (row.ApprovalId, row.Row.Version), row => row.Row.Hash));

        public Task<IReadOnlyDictionary<long, (int Approvals, string Root)>> ComputeAsync(
            IReadOnlyCollection<long> positions, Action<long> progress, CancellationToken cancellationToken)
        {
            var roots = new MerkleRoots(positions);
            foreach (var chain in Rows.GroupBy(row => row.ApprovalId))
                roots.Add([.. chain.Select(row => (row.Position, row.Row.Hash))]);
            return Task.FromResult<IReadOnlyDictionary<long, (int Approvals, string Root)>>(roots.Complete());
        }

        public Task<StoredChain?> FindAsync(Guid id, CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task<IReadOnlyList<SignedRoot>> AllAsync(CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task<SignedRoot?> NewestAsync(CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task AddAsync(SignedRoot root, CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task<long> SettledPositionAsync(CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task ReadRowsAsync(long after, long upTo, Action<KnownRow> take, CancellationToken cancellationToken) => throw new NotSupportedException();
    }
}
