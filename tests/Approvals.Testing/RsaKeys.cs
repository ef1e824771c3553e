using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace Approvals.Testing;

/// <summary>A pool of RSA keys, because generating one takes longer than most tests. Keys that are in use together always differ.</summary>
public static class RsaKeys
{
    private static readonly ConcurrentQueue<RSAParameters> Unused = new();

    public static RSA Rent() => Unused.TryDequeue(out var parameters) ? RSA.Create(parameters) : RSA.Create(2048);

    /// <summary>Disposes the key, and lets a later test use it.</summary>
    public static void Return(RSA key)
    {
        Unused.Enqueue(key.ExportParameters(includePrivateParameters: true));
        key.Dispose();
    }
}
