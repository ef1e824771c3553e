using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Client;
using Approvals.Client.Transport;

namespace Approvals.Cli.Commands;

/// <summary>Sends the changed files and the deletions of <c>policy apply</c> as one change.</summary>
internal sealed class PolicyBatch(Session session, ServiceApi api, IReadOnlyList<PolicyFile> files, IReadOnlyList<string> deletions)
{
    public bool IsEmpty => files.Count + deletions.Count == 0;

    /// <summary>The policies that a server without batches has changed so far.</summary>
    public HashSet<string> SentSingly { get; } = new(StringComparer.Ordinal);

    /// <summary>True if the requesters of an existing policy change.</summary>
    public bool MayUnbind { get; init; }

    public async Task SendAsync(bool isDryRun, CancellationToken cancellationToken)
    {
        try
        {
            if (MayUnbind)
                WarnAboutUnbound(await api.PutAsync(PolicyCommands.Policies + "?dryRun=true", Body(), cancellationToken));
            if (!isDryRun && files.Count + deletions.Count > 1)
            {
                await api.PutAsync(PolicyCommands.Policies, Body(), cancellationToken);
                return;
            }
        }
        catch (ApprovalsException unknown) when (unknown.Status is HttpStatusCode.NotFound or HttpStatusCode.MethodNotAllowed)
        {
            if (!isDryRun && files.Count + deletions.Count > 1)
                session.Terminal.Tell("The server is older than version 0.4.0, so the policies are changed one at a time.");
        }

        if (!isDryRun)
            await SendSinglyAsync(cancellationToken);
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

    private async Task SendSinglyAsync(CancellationToken cancellationToken)
    {
        foreach (var file in files)
        {
            await SaveAsync(file, cancellationToken);
            SentSingly.Add(file.Name);
        }

        foreach (var name in deletions)
        {
            await api.DeleteAsync(PolicyCommands.PathOf(name), cancellationToken);
            SentSingly.Add(name);
        }
    }

    private async Task SaveAsync(PolicyFile file, CancellationToken cancellationToken)
    {
        var path = PolicyCommands.PathOf(file.Name);
        try
        {
            await api.PutAsync(new Query(path).Add("source", SourceOf(file)).ToString(), file.Document, cancellationToken);
        }
        catch (ApprovalsException refused) when (refused.Problem?.Errors?.ContainsKey("source") == true)
        {
            // Servers before version 0.2.0 refuse the parameter.
            await api.PutAsync(path, file.Document, cancellationToken);
        }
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
