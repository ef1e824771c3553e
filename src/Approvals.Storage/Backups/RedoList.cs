namespace Approvals.Storage.Backups;

/// <summary>The changes that a restore has undone.</summary>
/// <param name="Tasks">Each kind of change, with the affected items.</param>
/// <param name="Unknown">The kinds of changes that could not be read from the previous database.</param>
public sealed record RedoList(IReadOnlyList<(string Instruction, IReadOnlyList<string> Items)> Tasks, IReadOnlyList<string> Unknown)
{
    /// <summary>Such a run cannot report its result, so only a release frees its group.</summary>
    internal RedoList WithLostRuns(IReadOnlyList<Guid> runs)
    {
        const string Instruction = "These runs still hold a concurrency group, but their requests are lost. "
            + "Release each run after it has ended, with the ID of an approval that waits for it:";
        var commands = runs.Select(run => $"approvals release ID --running {run} --reason \"Lost in a restore\"").ToList();
        return runs.Count == 0 ? this : this with { Tasks = [.. Tasks, (Instruction, commands)] };
    }

    public IEnumerable<string> Lines(int itemsPerTask)
    {
        foreach (var (instruction, items) in Tasks)
        {
            yield return instruction;
            foreach (var item in items.Take(itemsPerTask))
                yield return "  " + string.Concat(item.Select(character => char.IsControl(character) ? ' ' : character));
            if (items.Count > itemsPerTask)
                yield return $"  and {items.Count - itemsPerTask} more";
        }

        if (Unknown.Count > 0)
            yield return $"The previous database could not be read completely. Check the server's logs for: {string.Join(", ", Unknown)}.";
    }
}
