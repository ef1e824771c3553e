using System.Globalization;
using System.Security.Cryptography;

namespace Approvals.Testing;

/// <summary>
/// The seed and the number of cases of a randomized test. The release tier uses fresh seeds and ten times the cases.
/// </summary>
public static class Rounds
{
    /// <summary>The environment variable <c>APPROVALS_ROUNDS</c> says how many times as many.</summary>
    private static readonly int Times = Setting("APPROVALS_ROUNDS") ?? 1;

    public static int Of(int usual) => usual * Times;

    /// <summary>The seed is fixed, unless <c>APPROVALS_SEED</c> is another number or <c>random</c>.</summary>
    public static int Seed() => Environment.GetEnvironmentVariable("APPROVALS_SEED") switch
    {
        null or "" => 1,
        "random" => RandomNumberGenerator.GetInt32(1_000_000_000),
        _ => Setting("APPROVALS_SEED") ?? throw new InvalidOperationException("APPROVALS_SEED must be a whole number or 'random'."),
    };

    /// <summary>Runs so many rounds, each with a seed of its own.</summary>
    public static void Each(int count, Action<int> round)
    {
        var first = Seed();
        for (var seed = first; seed < first + count; seed++)
            Run(seed, round);
    }

    /// <summary>Runs one round. If it fails, the message has its seed, which <c>APPROVALS_SEED</c> makes the first one.</summary>
    public static void Run(int seed, Action<int> round)
    {
        try
        {
            round(seed);
        }
        catch (Exception fault)
        {
            throw WithSeed(seed, fault);
        }
    }

    /// <summary>Runs a test that draws all its cases from one seed. If it fails, the message has the seed.</summary>
    public static async Task RunAsync(Func<int, Task> test)
    {
        var seed = Seed();
        try
        {
            await test(seed);
        }
        catch (Exception fault)
        {
            throw WithSeed(seed, fault);
        }
    }

    private static InvalidOperationException WithSeed(int seed, Exception fault) =>
        new($"APPROVALS_SEED={seed.ToString(CultureInfo.InvariantCulture)}: {fault.Message}", fault);

    private static int? Setting(string name) =>
        int.TryParse(Environment.GetEnvironmentVariable(name), NumberStyles.None, CultureInfo.InvariantCulture, out var given) ? given : null;
}
