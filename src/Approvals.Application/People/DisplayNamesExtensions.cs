using Approvals.Application.Journal;
using Approvals.Domain.Principals;

namespace Approvals.Application.People;

public static class DisplayNamesExtensions
{
    /// <summary>Returns null if the database is unavailable, because a page or message is still correct without full names.</summary>
    /// <param name="at">As for <see cref="IDisplayNames.FindAsync"/>.</param>
    public static async Task<IReadOnlyDictionary<Principal, string>?> TryFindAsync(
        this IDisplayNames names, IEnumerable<Principal> principals, DateTimeOffset at, CancellationToken cancellationToken)
    {
        var users = principals.Where(principal => principal.IsUser).Distinct().ToList();
        try
        {
            return users.Count == 0 ? null : await names.FindAsync(users, at, cancellationToken);
        }
        catch (Exception fault) when (fault is JournalException or TimeoutException)
        {
            return null;
        }
    }
}
