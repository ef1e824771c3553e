namespace Approvals.Host.Tests.Support;

/// <summary>The <c>source</c> of a checkout of a linear history. The hash of commit 2 starts with <c>c2c2c2c</c>.</summary>
internal static class Sources
{
    public const string Shop = "https://github.com/acme/shop.git";

    public static string IdOf(int commit) => string.Concat(Enumerable.Repeat($"{0xc0 + commit:x2}", 20));

    /// <param name="subject">The subject of the checked-out commit, instead of <c>Change N</c>.</param>
    public static object At(int head, int depth = 30, string? subject = null, string repository = Shop) => new
    {
        repository,
        @ref = "main",
        commits = Enumerable.Range(1, head).Reverse().Take(depth).Select(commit => new
        {
            id = IdOf(commit),
            subject = commit == head && subject is not null ? subject : $"Change {commit}",
            at = $"2020-03-02T10:{commit:00}:00+01:00",
        }),
    };
}
