using Approvals.Application.Accounts;
using Approvals.Application.People;
using Approvals.Application.Scim;
using Approvals.Domain.Principals;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Testing;

/// <summary>Writes users and their groups directly to the stores.</summary>
public sealed class MemberWrites(IServiceProvider services)
{
    private static readonly DateTimeOffset LongAgo = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static int credentials;

    /// <returns>The digest of the invitation.</returns>
    public async Task<string> InviteAsync(string name, Roles roles, params Principal[] groups)
    {
        var digest = Guid.NewGuid().ToString();
        var spec = new InvitationSpec(Principal.User(name), roles, groups);
        var link = new NewLink(digest, Some.Operator.Self, TimeSpan.FromHours(1), IsEmailed: false);
        await services.GetRequiredService<IInvitationStore>().AddAsync(link, spec, default);
        return digest;
    }

    /// <summary>Creates a local account that has a password.</summary>
    public async Task JoinAsync(string name, Roles roles, params Principal[] groups)
    {
        var digest = await InviteAsync(name, roles, groups);
        var password = new StoredPassword(Guid.NewGuid(), "hash");
        await services.GetRequiredService<IInvitationStore>().AcceptAsync(digest, Principal.User(name), null, password, default);
    }

    /// <summary>Records a credential that is newer than all earlier ones.</summary>
    public Task ShowAsync(UserKey user, Roles roles, params Principal[] groups)
    {
        var rights = new KnownRights(groups.ToHashSet(), roles, LongAgo.AddSeconds(Interlocked.Increment(ref credentials)), IsDated: true);
        return services.GetRequiredService<IKnownPeopleStore>().RecordAsync([new SeenPerson(user, rights)], default);
    }

    public async Task<DirectoryUser> ProvisionAsync(string name)
    {
        var user = new DirectoryUser
        {
            Id = Guid.CreateVersion7(),
            Principal = Principal.User(name),
            ExternalId = null,
            PersonId = Guid.Empty,
            IsActive = true,
            Attributes = "{}",
            CreatedAt = LongAgo,
            ChangedAt = LongAgo,
            Version = null,
        };
        return (await services.GetRequiredService<IDirectoryUserStore>().PutAsync(user, default)).Saved!;
    }

    public async Task<DirectoryGroup> AddDirectoryGroupAsync(Principal name, IEnumerable<DirectoryUser> members, string? externalId = null)
    {
        var group = new DirectoryGroup
        {
            Id = Guid.CreateVersion7(),
            Principal = name,
            ExternalId = externalId,
            DisplayName = name.Name,
            CreatedAt = LongAgo,
            ChangedAt = LongAgo,
            Version = null,
        };
        var change = MemberChange.ReplaceBy(members.Select(user => user.Id));
        return (await services.GetRequiredService<IDirectoryGroupStore>().PutAsync(group, change, default)).Saved!;
    }
}
