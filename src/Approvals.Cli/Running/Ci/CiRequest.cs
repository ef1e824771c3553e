using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Cli.Running.Ci;

/// <summary>Adds the facts of a CI run to a request. The request's own values take precedence.</summary>
internal static class CiRequest
{
    private const string NestedMember = "ci";

    /// <summary>
    /// A policy may have been written for requests without the facts, so they must not change who decides. Unless a preview confirms that,
    /// they move into the member <c>ci</c>.
    /// </summary>
    /// <returns>
    /// The forms of the request, the best first. An earlier run with the same key may have sent any of them. The last one lacks the run's
    /// initiator, who could then vote, so it may only resume a request.
    /// </returns>
    public static async Task<List<CreateApproval>> FormsAsync(
        CreateApproval request, CiFacts? facts, ServiceApi api, Terminal terminal, CancellationToken cancellationToken)
    {
        if (facts is null)
            return [request];
        var context = JsonObject.Create(request.Context!.Value)!;
        var added = facts.ToMembers();
        foreach (var (name, _) in context)
            added.Remove(name);
        var initiator = request.Initiator ?? (facts.User is { } user ? $"user:{user}" : null);
        var linked = request with { Link = request.Link ?? facts.Link, Initiator = initiator };
        var without = await PreviewAsync(linked, api, cancellationToken);
        // A person who uses their own token is the initiator, whatever the platform calls them.
        if (without.RefusesInitiator && request.Initiator is null)
        {
            linked = linked with { Initiator = null };
            without = await PreviewAsync(linked, api, cancellationToken);
        }

        var least = request with { Initiator = linked.Initiator };
        if (added.Count == 0)
            return [linked, least, request];
        var plain = linked with { Context = Merge(added, context) };
        var nested = linked with { Context = Merge(new JsonObject { [NestedMember] = added.DeepClone() }, context) };
        if (without.Json is null)
            return [nested, plain, least, request];
        if (await PreviewAsync(plain, api, cancellationToken) == without)
            return [plain, nested, least, request];
        terminal.Tell("The policy reads the commit, ref or repository, so they are sent under 'ci'. To route on them, use --context.");
        return [nested, plain, least, request];
    }

    private static JsonElement Merge(JsonObject defaults, JsonObject context)
    {
        var merged = context.DeepClone().AsObject();
        foreach (var (name, value) in defaults)
            merged.TryAdd(name, value?.DeepClone());
        return JsonElement.Parse(JsonText.Of(merged));
    }

    /// <returns>No JSON if the server gave no preview.</returns>
    private static async Task<(string? Json, bool RefusesInitiator)> PreviewAsync(
        CreateApproval request, ServiceApi api, CancellationToken cancellationToken)
    {
        try
        {
            var path = "api/approvals/preview";
            var preview = await api.PostAsync(
                path, request, ClientJson.Default.CreateApproval, AnswerJson.Default.JsonElement, cancellationToken);
            return (preview.GetRawText(), false);
        }
        catch (ApprovalsException refused)
        {
            return (null, refused.Code == ErrorCodes.InvalidRequest && refused.Problem?.Errors?.ContainsKey("initiator") == true);
        }
    }
}
