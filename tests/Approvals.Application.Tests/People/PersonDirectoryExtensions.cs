using Approvals.Application.People;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Application.Tests.People;

internal static class PersonDirectoryExtensions
{
    /// <summary>The person behind the claims, found in the same two steps as for a request.</summary>
    public static async ValueTask<Person?> IdentifyAsync(this PersonDirectory directory, ShownPerson claims, CancellationToken cancellationToken)
    {
        var query = PersonQuery.Of(claims.Name, claims);
        return (await directory.IdentifyAsync(claims, query, await directory.GetAsync(query), cancellationToken)).Person;
    }
}
