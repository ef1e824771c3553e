using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Client.Transport;

namespace Approvals.Cli.Commands;

/// <summary>Sends the changed files and the deletions of <c>policy apply</c> as one change.</summary>
internal sealed class PolicyBatch(Session session, ServiceApi api, IReadOnlyList<PolicyFile> files, IReadOnlyList<string> deletions)
{
    public bool IsEmpty => files.Count + deletions.Count == 0;

    /// <summary>True if the requesters of an existing policy change.</summary>
    public bool MayUnbind { get; init; }

    public async Task SendAsync(bool isDryRun, CancellationToken cancellationToken)
    {
        if (MayUnbind)
            WarnAboutUnbound(await api.PutAsync(PolicyCommands.Policies + "?dryRun=true", Body(), cancellationToken));
        if (isDryRun)
            return;
        if (files.Count + deletions.Count > 1)
            await api.PutAsync(PolicyCommands.Policies, Body(), cancellationToken);
        else if (files.Count == 1)
            await SaveAsync(files[0], cancellationToken);
        else
            await api.DeleteAsync(PolicyCommands.PathOf(deletions[0]), cancellationToken);
    }

    private JsonElement Body()
    {
        var policies = new JsonObject();
        var sources = new JsonObject();
        foreach (var file in files)
        {
            policies[file.Name] = JsonNode.Parse(file.Document.GetRawText());
            sources[file.Name] = SourceOf(file);
        }

        foreach (var name in deletions)
            policies[name] = null;
        return JsonElement.Parse(new JsonObject { ["policies"] = policies, ["sources"] = sources }.ToJsonString());
    }

    private void WarnAboutUnbound(JsonElement result)
    {
        if (!result.TryGetProperty("unbound", out var unbound))
            return;
        foreach (var requester in unbound.EnumerateArray())
            session.Terminal.Tell(Format.Cell($"Warning: After this change, no policy binds {requester}. It chooses its own approvers."));
    }

    private async Task SaveAsync(PolicyFile file, CancellationToken cancellationToken)
    {
        var path = new Query(PolicyCommands.PathOf(file.Name)).Add("source", SourceOf(file));
        await api.PutAsync(path.ToString(), file.Document, cancellationToken);
    }

    /// <summary>The file, preceded by its repository if the CI system names one; null for standard input.</summary>
    private string? SourceOf(PolicyFile file)
    {
        if (!File.Exists(file.Path))
            return null;
        var repository = session.Environment("GITHUB_REPOSITORY") ?? session.Environment("CI_PROJECT_PATH");
        return repository is null ? Path.GetFileName(file.Path) : $"{repository}: {Path.GetFileName(file.Path)}";
    }
}
