using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace Approvals.Testing;

/// <summary>A pool of RSA keys, because generating one takes longer than most tests. Rented keys always differ from each other.</summary>
public static class RsaKeys
{
    private static readonly ConcurrentQueue<RSAParameters> Unused = new();

    private static readonly Lazy<string> Shared = new(() =>
    {
        using var key = Rent();
        return key.ExportRSAPrivateKeyPem();
    });

    /// <summary>One private key for all tests that only need a valid one.</summary>
    public static string SharedPem => Shared.Value;

    public static RSA Rent() => Unused.TryDequeue(out var parameters) ? RSA.Create(parameters) : RSA.Create(2048);

    /// <summary>Disposes the key, and lets a later test use it.</summary>
    public static void Return(RSA key)
    {
        Unused.Enqueue(key.ExportParameters(includePrivateParameters: true));
        key.Dispose();
    }
}
