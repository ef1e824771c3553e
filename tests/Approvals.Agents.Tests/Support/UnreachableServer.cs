using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Agents.Tests.Support;

/// <summary>Fails every call before it connects.</summary>
internal sealed class UnreachableServer(HttpRequestException cause) : HttpMessageHandler
{
    /// <summary>The exception that the client throws if it cannot connect for this reason.</summary>
    public static async Task<ApprovalsException> FailureAsync(HttpRequestException cause)
    {
        using var http = new HttpClient(new UnreachableServer(cause)) { BaseAddress = new Uri("http://service/") };
        var client = new ApprovalsClient(http, new ApprovalsClientOptions { MaxAttempts = 1 });
        return await Should.ThrowAsync<ApprovalsException>(() => client.CreateAsync(new CreateApproval { Title = "Deploy" }));
    }

    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) => throw cause;
}
