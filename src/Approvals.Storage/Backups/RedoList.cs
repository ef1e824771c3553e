namespace Approvals.Storage.Backups;

/// <summary>The changes that a restore has undone.</summary>
/// <param name="Tasks">Each kind of change, with the affected items.</param>
/// <param name="Unknown">The kinds of changes that could not be read from the previous database.</param>
public sealed record RedoList(IReadOnlyList<(string Instruction, IReadOnlyList<string> Items)> Tasks, IReadOnlyList<string> Unknown)
{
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
