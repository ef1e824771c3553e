using System.Text.Json.Nodes;
using Approvals.Application.Access;
using Approvals.Application.Scim;
using Approvals.Domain.Principals;

namespace Approvals.Api.Scim;

/// <summary>Creates, changes and removes the groups of the company's directory, and who is in them.</summary>
internal sealed class ScimGroups(IDirectoryGroupStore store, AccessCache cache, TimeProvider time)
{
    public const string Kind = "group";
    private const string Members = "members";

    /// <exception cref="ScimException">A value is missing or wrong, or another group has the name.</exception>
    public async Task<DirectoryGroup> CreateAsync(JsonObject body, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var blank = new DirectoryGroup
        {
            Id = Guid.CreateVersion7(now),
            Principal = null!,
            ExternalId = null,
            DisplayName = "",
            CreatedAt = now,
            ChangedAt = now,
            Version = null,
        };
        var group = Describe(blank, ScimSchema.Group.Clean(body));
        return await SaveAsync(group, MemberChange.None.Add(IdsIn(body[Members])), cancellationToken) ?? throw ScimException.Busy(group.Id);
    }

    /// <summary>Replaces name and members.</summary>
    /// <inheritdoc cref="ChangeAsync"/>
    public Task<DirectoryGroup> ReplaceAsync(Guid id, Action<DirectoryGroup> check, JsonObject body, CancellationToken cancellationToken) =>
        ChangeAsync(id, check, group => (Describe(group, ScimSchema.Group.Clean(body)), MemberChange.ReplaceBy(IdsIn(body[Members]))), cancellationToken);

    /// <inheritdoc cref="ChangeAsync"/>
    public Task<DirectoryGroup> PatchAsync(Guid id, Action<DirectoryGroup> check, IReadOnlyList<ScimOperation> operations, CancellationToken cancellationToken)
    {
        var ofMembers = operations.ToLookup(operation => Members.Equals(operation.Path.Attribute, StringComparison.OrdinalIgnoreCase));
        var members = ofMembers[true].Aggregate(MemberChange.None, Apply);
        return ChangeAsync(
            id, check,
            group =>
            {
                var attributes = new JsonObject(ScimSchema.AnyCase) { ["displayName"] = group.DisplayName, ["externalId"] = group.ExternalId };
                ScimPatch.Apply(attributes, ScimSchema.Group, ofMembers[false]);
                return (Describe(group, attributes), members);
            },
            cancellationToken);
    }

    /// <exception cref="ScimException">There is no such group.</exception>
    public async Task DeleteAsync(Guid id, Action<DirectoryGroup> check, CancellationToken cancellationToken)
    {
        await ScimWrites.RetryAsync(store, Kind, id, check, async group => await store.DeleteAsync(group, cancellationToken) ? group : null, cancellationToken);
        await cache.CommittedAsync();
    }

    /// <param name="check">Called with what is stored, before it is changed.</param>
    /// <exception cref="ScimException">There is no such group, or the change is refused.</exception>
    private Task<DirectoryGroup> ChangeAsync(
        Guid id, Action<DirectoryGroup> check, Func<DirectoryGroup, (DirectoryGroup Group, MemberChange Members)> change, CancellationToken cancellationToken) =>
        ScimWrites.RetryAsync(
            store, Kind, id, check,
            async before =>
            {
                var (after, members) = change(before);
                return after == before && members.IsNone ? before : await SaveAsync(after with { ChangedAt = time.GetUtcNow() }, members, cancellationToken);
            },
            cancellationToken);

    /// <returns>Null when the group was changed meanwhile.</returns>
    private async Task<DirectoryGroup?> SaveAsync(DirectoryGroup group, MemberChange members, CancellationToken cancellationToken)
    {
        var write = await store.PutAsync(group, members, cancellationToken);
        switch (write.Conflict)
        {
            case DirectoryConflict.NameTaken:
                throw ScimException.NameTaken($"A group with displayName '{group.DisplayName}' already exists. Group names must be unique because requests refer to groups by name.");
            case DirectoryConflict.UnknownMembers:
                throw ScimException.InvalidValue($"No user with ID {string.Join(", ", write.UnknownMembers)} was found. Create users before you add them to a group. Nested groups are not supported.");
        }

        if (write.Saved is not null)
            await cache.CommittedAsync();
        return write.Saved;
    }

    private static MemberChange Apply(MemberChange members, ScimOperation operation)
    {
        var named = operation.Path.Filter is { } filter ? IdsIn(filter).ToList() : null;
        return operation.Kind switch
        {
            ScimOperation.Verb.Add => members.Add(named ?? IdsIn(operation.Value)),
            ScimOperation.Verb.Replace when named is null => MemberChange.ReplaceBy(IdsIn(operation.Value)),
            ScimOperation.Verb.Remove when named is null && operation.Value is null => MemberChange.ReplaceBy([]),
            // Who is in no group cannot leave it, so an unknown id is no mistake here.
            ScimOperation.Verb.Remove => members.Remove(named ?? IdsIn(operation.Value, ignoreOthers: true)),
            _ => throw ScimException.InvalidPath("Members can only be added, removed, or replaced. Their attributes cannot be modified."),
        };
    }

    /// <param name="value">One member or a list of them, each with the id in <c>value</c>.</param>
    private static List<Guid> IdsIn(JsonNode? value, bool ignoreOthers = false)
    {
        var ids = new List<Guid>();
        foreach (var member in value is JsonArray all ? all.AsEnumerable() : [value])
        {
            var id = member is JsonObject complex ? complex["value"] : member;
            if (Guid.TryParseExact(id?.ToString(), "D", out var user))
                ids.Add(user);
            else if (id is not null && !ignoreOthers)
                throw ScimException.InvalidValue($"No user with ID '{id}' was found.");
        }

        return ids;
    }

    /// <summary>The ids in <c>members[value eq "…"]</c>, of which <c>or</c> joins several.</summary>
    private static IEnumerable<Guid> IdsIn(ScimFilter filter) => filter switch
    {
        ScimFilter.Or either => IdsIn(either.Left).Concat(IdsIn(either.Right)),
        ScimFilter.Comparison { Operator: "eq" } comparison when comparison.Path.Is("value") => Guid.TryParseExact(comparison.Value, "D", out var id) ? [id] : [],
        _ => throw ScimException.InvalidPath("Select members by ID: members[value eq \"…\"]."),
    };

    /// <exception cref="ScimException">The attributes describe no group that can be named in a request.</exception>
    private static DirectoryGroup Describe(DirectoryGroup group, JsonObject attributes)
    {
        if (attributes["displayName"]?.GetValue<string>() is not { Length: > 0 } name)
            throw ScimException.InvalidValue("displayName is required.");
        return Principal.TryParse("group:" + name, out var principal)
            ? group with { Principal = principal, DisplayName = name, ExternalId = attributes["externalId"]?.GetValue<string>() }
            : throw ScimException.InvalidValue(Principal.DescribeError("group:" + name, $"displayName '{name}' is not a valid group name. Rename the group in your directory."));
    }
}
