namespace Approvals.Client.Starting;

/// <summary>The run keys of the latest gates, so that a gate and a later start or collection of its approval are one use.</summary>
internal sealed class GateKeys
{
    /// <summary>A program can run gates indefinitely. A forgotten approval is refused as already collected.</summary>
    private const int Capacity = 4096;

    private readonly Lock gate = new();
    private readonly OrderedDictionary<Guid, string> keys = [];

    public void Add(Guid id, string runKey)
    {
        lock (gate)
        {
            keys[id] = runKey;
            if (keys.Count > Capacity)
                keys.RemoveAt(0);
        }
    }

    public string? Find(Guid id)
    {
        lock (gate)
            return keys.GetValueOrDefault(id);
    }
}
