namespace Approvals.Domain.Tests.Combinations.Simulation;

internal static class RandomChoices
{
    public static bool OneIn(this Random random, int cases) => random.Next(cases) == 0;

    public static T Pick<T>(this Random random, IReadOnlyList<T> values) => values[random.Next(values.Count)];

    /// <summary>Usually picks a likely value, so that histories make progress. Any other value tests the refusals.</summary>
    public static T Prefer<T>(this Random random, IReadOnlyList<T> values, Func<T, bool> isLikely)
    {
        List<T> likely = [.. values.Where(isLikely)];
        return random.Pick(likely.Count == 0 || random.OneIn(7) ? values : likely);
    }
}
