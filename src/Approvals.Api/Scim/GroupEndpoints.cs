using Approvals.Application.Scim;

namespace Approvals.Api.Scim;

internal static class GroupEndpoints
{
    private const string Members = "members";

    public static void MapGroups(this RouteGroupBuilder scim)
    {
        var groups = scim.MapGroup("/Groups");
        groups.MapGet("", List);
        groups.MapPost("", Create);
        groups.MapGet("/{id}", Read);
        groups.MapPut("/{id}", Replace);
        groups.MapPatch("/{id}", Patch);
        groups.MapDelete("/{id}", Delete);
    }

    private static async Task<ScimAnswer> List(HttpContext context, IDirectoryGroupStore store, ScimResources resources, CancellationToken cancellationToken)
    {
        var query = ScimQuery.Read(context.Request);
        var (items, total) = await ScimList.FindAsync(
            store, query, "group:", "displayName",
            async comparison => comparison.Path.Is(Members) || comparison.Path.Is(Members, "value") ? await GroupsOfAsync(store, comparison.Value!, cancellationToken) : null,
            entries => resources.OfAsync(context, query.ForFilter(Members), entries, cancellationToken), cancellationToken);
        return ScimList.Answer([.. (await resources.OfAsync(context, query, items, cancellationToken)).Select(query.Trim)], total, query.Skip);
    }

    private static async Task<ScimAnswer> Create(HttpContext context, ScimGroups groups, ScimResources resources)
    {
        var group = await groups.CreateAsync(await ScimRequest.ReadBodyAsync(context), CancellationToken.None);
        return await AnswerAsync(context, resources, group, StatusCodes.Status201Created, ScimResources.PathOf(group));
    }

    private static async Task<ScimAnswer> Read(HttpContext context, IDirectoryGroupStore store, ScimResources resources, CancellationToken cancellationToken)
    {
        var id = ScimRequest.IdOf(context, ScimGroups.Kind);
        var group = await store.FindAsync(id, cancellationToken) ?? throw ScimException.NotFound(ScimGroups.Kind, id.ToString());
        return ScimRequest.HasVersion(context, ScimResources.VersionOf(group)) ? new ScimAnswer(StatusCodes.Status304NotModified) : await AnswerAsync(context, resources, group);
    }

    private static async Task<ScimAnswer> Replace(HttpContext context, ScimGroups groups, ScimResources resources)
    {
        var id = ScimRequest.IdOf(context, ScimGroups.Kind);
        return await AnswerAsync(context, resources, await groups.ReplaceAsync(id, Check(context), await ScimRequest.ReadBodyAsync(context), CancellationToken.None));
    }

    /// <summary>Answers without the group, as Entra advises, because its members may be many.</summary>
    private static async Task<ScimAnswer> Patch(HttpContext context, ScimGroups groups)
    {
        var id = ScimRequest.IdOf(context, ScimGroups.Kind);
        await groups.PatchAsync(id, Check(context), ScimOperation.ReadAll(await ScimRequest.ReadBodyAsync(context)), CancellationToken.None);
        return new ScimAnswer(StatusCodes.Status204NoContent);
    }

    private static async Task<ScimAnswer> Delete(HttpContext context, ScimGroups groups)
    {
        await groups.DeleteAsync(ScimRequest.IdOf(context, ScimGroups.Kind), Check(context), CancellationToken.None);
        return new ScimAnswer(StatusCodes.Status204NoContent);
    }

    private static async Task<IReadOnlyList<DirectoryGroup>> GroupsOfAsync(IDirectoryGroupStore store, string member, CancellationToken cancellationToken)
    {
        var found = new List<DirectoryGroup>();
        foreach (var membership in Guid.TryParseExact(member, "D", out var user) ? await store.GroupsOfAsync([user], cancellationToken) : [])
        {
            if (await store.FindAsync(membership.GroupId, cancellationToken) is { } group)
                found.Add(group);
        }

        return found;
    }

    private static Action<DirectoryGroup> Check(HttpContext context) => group => ScimRequest.CheckVersion(context, ScimResources.VersionOf(group));

    private static async Task<ScimAnswer> AnswerAsync(HttpContext context, ScimResources resources, DirectoryGroup group, int status = StatusCodes.Status200OK, string? created = null)
    {
        var query = ScimQuery.Read(context.Request);
        return new ScimAnswer(status, query.Trim((await resources.OfAsync(context, query, [group], context.RequestAborted))[0])) { Created = created };
    }
}
