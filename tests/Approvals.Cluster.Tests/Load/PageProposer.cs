using System.Text.RegularExpressions;
using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Load;

/// <summary>Proposes groups on a page and has most of them approved. It never applies one, because the server does that.</summary>
internal sealed partial class PageProposer(RecordingClient client, Func<HttpClient> chooseNode)
{
    public const string NamePrefix = "page-";

    /// <returns>The ID of the administration request; null if there was no answer.</returns>
    public static async Task<Guid?> ProposeGroupAsync(HttpClient node, string name, CancellationToken cancellationToken)
    {
        using var page = await SendAsync(HttpMethod.Get, null);
        var token = FormToken().Match(await page.Content.ReadAsStringAsync(cancellationToken)).Groups["token"].Value;
        using var form = new FormUrlEncodedContent([new("name", name), new("__RequestVerificationToken", token)]);
        using var response = await SendAsync(HttpMethod.Post, form);
        var address = response.Headers.Location ?? response.RequestMessage!.RequestUri!;
        return Id().Match(address.OriginalString) is { Success: true } id ? Guid.Parse(id.Value) : null;

        async Task<HttpResponseMessage> SendAsync(HttpMethod method, HttpContent? content)
        {
            using var request = new HttpRequestMessage(method, "/groups") { Content = content };
            request.Headers.Authorization = new("Bearer", AdminClient.Operator.Token);
            return await node.SendAsync(request, cancellationToken);
        }
    }

    public async Task<List<(string Name, Guid Id, Operation? Vote)>> RunAsync(CancellationToken cancellationToken)
    {
        var proposals = new List<(string, Guid, Operation?)>();
        for (var round = 0; !cancellationToken.IsCancellationRequested; round++)
        {
            if (await TryProposeAsync(NamePrefix + round) is { } id)
            {
                var approve = new RecordedRequest(Verb.Approve, AdminClient.Approver, HttpMethod.Post, $"/api/approvals/{id}/approve");
                var vote = round % 4 == 3 ? null : await client.RepeatUntilAnsweredAsync(approve, cancellationToken);
                proposals.Add((NamePrefix + round, id, vote));
            }

            await client.PauseAsync(500, cancellationToken);
        }

        return proposals;
    }

    [GeneratedRegex("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Id();

    [GeneratedRegex("name=\"__RequestVerificationToken\"[^>]*value=\"(?<token>[^\"]+)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex FormToken();

    private async Task<Guid?> TryProposeAsync(string name)
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(3));
        try
        {
            return await ProposeGroupAsync(chooseNode(), name, patience.Token);
        }
        catch (Exception lost) when (lost is HttpRequestException or OperationCanceledException or IOException)
        {
            return null;
        }
    }
}
