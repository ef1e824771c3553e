using Approvals.Application.Audit;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;

namespace Approvals.Application.Evidence;

/// <summary>Knows from the administration log who saw the link with which an account's password was set.</summary>
internal sealed class SeenLinks
{
    private static readonly TimeSpan RecentReset = TimeSpan.FromDays(1);

    private readonly Dictionary<string, SeenLink> lastShown = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<(DateTimeOffset UsedAt, SeenLink? Link)>> used = new(StringComparer.Ordinal);
    private bool hasEmail;

    /// <summary>True if a link was used that the server could not have emailed.</summary>
    public bool HasLinksWithoutEmail { get; private set; }

    /// <param name="row">The next entry of the log.</param>
    public void Add(AdminRow row)
    {
        if (row.Subject is not { } subject)
            return;
        if (subject == "settings:Channels")
            hasEmail = row.ReadPayload()?.After?["channels:email:host"] is not null;
        if (row.Type is "account.invited" or "account.reset" && row.ReadPayload() is { } payload && !IsEmailed(row))
            lastShown[subject] = new SeenLink(LoggedAct.Of(row, payload), row.Type == "account.reset", hasEmail);
        if (row.Type != "account.activated")
            return;
        // The activation says which kind of link was used. Forgot password has no other entry.
        var link = IsEmailed(row) ? null : lastShown.GetValueOrDefault(subject);
        used.TryAdd(subject, []);
        used[subject].Add((row.At, link));
        HasLinksWithoutEmail |= link is { CouldBeEmailed: false };
    }

    /// <summary>
    /// Finds the link that an account last used before a time, if its issuer saw it. Without email every link is seen, so only a recent
    /// reset, or a link that was issued while the request was open, says anything about the request.
    /// </summary>
    public SeenLink? FindSeen(IEnumerable<Principal> names, DateTimeOffset until, DateTimeOffset requestedAt)
    {
        var link = names.SelectMany(name => used.GetValueOrDefault(name.Text) ?? [])
            .Where(use => use.UsedAt <= until)
            .OrderBy(use => use.UsedAt)
            .LastOrDefault().Link;
        if (link is null || link.IsUnusual(requestedAt))
            return link;
        return link.IsReset && requestedAt - link.Issue.At <= RecentReset ? link : null;
    }

    private static bool IsEmailed(AdminRow row) => AdminRows.TextOf(row.ReadPayload()?.After?["link"]) == "emailed";
}
