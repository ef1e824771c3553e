using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Output;
using Approvals.Client.Contracts;
using Approvals.Common.Json;
using Approvals.Common.Text;

namespace Approvals.Cli.Running.Ci;

/// <summary>
/// Lets a CI job resume a request that another runner created. Each runner adds the same context member only if the commit and the request
/// identify all of its pins, so equal contexts prove equal files. The member also tells approvers that the host can change.
/// </summary>
internal static class RunnerChange
{
    public const string Member = "resumableOn";

    private static readonly string[] OfRunner = ["host", "workingDirectory"];

    /// <summary>Adds the member, or says why only this machine can resume the request.</summary>
    public static CreateApproval Allow(CreateApproval request, RunPins pins, Terminal terminal)
    {
        if (pins.DirectoryInCheckout() is not { } directory)
            return request;
        if (pins.FindLocalPin(request.Context!.Value) is { } local)
        {
            terminal.Note(HiddenCharacters.MarkLine(
                $"Other runners cannot resume this request, because {local} is not in the commit. To allow that, name it with --pin."));
            return request;
        }

        var context = JsonObject.Create(request.Context.Value)!;
        context[Member] = directory == "." ? "any CI runner at this commit" : $"any CI runner at this commit, in {directory}";
        return request with { Context = JsonElement.Parse(JsonText.Of(context)) };
    }

    public static bool IsAllowedBy(JsonElement context) => context.Member(Member).HasValue();

    /// <summary>True for a context member that may differ between this run and the stored request.</summary>
    public static bool MayDiffer(string name, JsonElement stored) => name == Member || (IsAllowedBy(stored) && OfRunner.Contains(name));

    /// <summary>The request as the earlier job sent it, if only the runner differs. The server compares everything else.</summary>
    public static CreateApproval AsSentBy(Approval earlier, CreateApproval request)
    {
        var context = JsonObject.Create(request.Context!.Value)!;
        if (!IsAllowedBy(earlier.Context))
        {
            context.Remove(Member);
            return request with { Context = JsonElement.Parse(JsonText.Of(context)) };
        }

        foreach (var name in OfRunner)
            context[name] = earlier.Context.Member(name).AsString();
        return request with { Context = JsonElement.Parse(JsonText.Of(context)), Link = earlier.Link };
    }
}
