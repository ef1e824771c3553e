using System.Buffers.Binary;
using Approvals.Domain;

namespace Approvals.Application.Changes;

/// <summary>
/// The states that this node committed last, for the work that follows a commit at once. Another node may have changed an approval since, so a state from
/// here must be confirmed by the database before anything depends on it.
/// </summary>
/// <remarks>Memory is bounded: each id has one of a fixed number of slots, and large approvals are not kept.</remarks>
public sealed class RecentCommits
{
    private const int Slots = 2048;
    private const int MaxTextLength = 8192;
    private const int MaxNames = 32;

    private readonly Approval?[] states = new Approval?[Slots];

    public void Add(Approval committed)
    {
        if (IsSmall(committed))
            Volatile.Write(ref SlotOf(committed.Id), committed);
        else if (Find(committed.Id) is { } earlier)
            Remove(earlier);
    }

    public Approval? Find(Guid id) => Volatile.Read(ref SlotOf(id)) is { } state && state.Id == id ? state : null;

    /// <summary>Removes this state, unless a newer one has replaced it.</summary>
    public void Remove(Approval state) => Interlocked.CompareExchange(ref SlotOf(state.Id), null, state);

    private static bool IsSmall(Approval approval)
    {
        var request = approval.Request;
        var length = request.Context.Text.Length + (request.Description?.Length ?? 0);
        foreach (var vote in approval.Votes)
            length += (vote.Comment?.Length ?? 0) + (vote.Reason?.Length ?? 0) + (vote.Inputs?.Text.Length ?? 0);
        return length <= MaxTextLength && approval is { Comments.Count: 0, Delegations.Count: 0 } && request.Inputs.Count == 0 && request.NamedInRules().Count() <= MaxNames;
    }

    /// <summary>The last bytes of an id are random.</summary>
    private ref Approval? SlotOf(Guid id)
    {
        Span<byte> bytes = stackalloc byte[16];
        id.TryWriteBytes(bytes);
        return ref states[BinaryPrimitives.ReadUInt16BigEndian(bytes[12..]) % Slots];
    }
}
