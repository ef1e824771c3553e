using Approvals.Application.AdminLog;
using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>Writes the names that people have on other platforms. They are read as <see cref="Person.Logins"/>.</summary>
public interface ILoginStore
{
    /// <summary>Returns why <see cref="SetAsync"/> would refuse the logins, or null. It changes nothing.</summary>
    /// <remarks>A taken login is reported even for an unknown person, so that an invitation can be checked.</remarks>
    Task<LoginRefusal?> CheckAsync(Principal name, IReadOnlyList<Principal> logins, CancellationToken cancellationToken);

    /// <summary>Replaces the logins of the name's current or last holder, and logs the change.</summary>
    /// <returns>Why nothing was changed, or null on success.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<LoginRefusal?> SetAsync(Principal name, IReadOnlyList<Principal> logins, AdminCall call, CancellationToken cancellationToken);
}
