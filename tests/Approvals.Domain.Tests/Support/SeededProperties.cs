using Approvals.Testing;
using FsCheck;
using FsCheck.Fluent;

namespace Approvals.Domain.Tests.Support;

internal static class SeededProperties
{
    /// <summary>Checks an FsCheck property with the seed from <see cref="Rounds"/>, and reports that seed on failure.</summary>
    /// <param name="afterwards">Assertions about all cases together, which also depend on the seed.</param>
    public static void CheckSeeded(this Property property, int cases, Action? afterwards = null) => Rounds.Run(Rounds.Seed(), seed =>
    {
        property.Check(Config.QuickThrowOnFailure.WithMaxTest(cases).WithReplay(new Replay(new Rnd((ulong)seed), size: null)));
        afterwards?.Invoke();
    });
}
