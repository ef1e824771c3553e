namespace Approvals.Testing;

/// <summary>Version 7 UUIDs for tests that assert an order. Ordinary ones have a random order within the same millisecond.</summary>
public static class OrderedIds
{
    private static long lastMillisecond = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Returns an id that sorts after all earlier ones.</summary>
    public static Guid Next() => Guid.CreateVersion7(DateTimeOffset.FromUnixTimeMilliseconds(Interlocked.Increment(ref lastMillisecond)));
}
