using System.Security.Authentication;

namespace Approvals.Client.Tests.Transport;

public sealed class TlsFailureTests
{
    [Fact]
    public async Task Refusal_without_error_codes_is_reported_with_its_cause_and_no_guessed_remedy()
    {
        var failure = await FailureOfAsync(new AuthenticationException("The chain is partial."));

        failure.Code.ShouldBe(ErrorCodes.Unavailable);
        failure.Message.ShouldEndWith("The TLS handshake failed (The chain is partial).");
    }

    [Fact]
    public async Task Connection_that_is_lost_during_the_handshake_is_an_outage()
    {
        var failure = await FailureOfAsync(new IOException("The stream has ended."));

        failure.Message.ShouldStartWith("No response from https://service/");
        failure.Message.ShouldNotContain("certificate authority");
    }

    private static async Task<ApprovalsException> FailureOfAsync(Exception cause)
    {
        using var http = new HttpClient(new FailingHandshake(cause)) { BaseAddress = new Uri("https://service/") };
        var client = new ApprovalsClient(http, new ApprovalsClientOptions { MaxAttempts = 1 });
        return await Should.ThrowAsync<ApprovalsException>(() => client.GetAsync(Guid.Empty));
    }

    private sealed class FailingHandshake(Exception cause) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromException<HttpResponseMessage>(new HttpRequestException(HttpRequestError.SecureConnectionError, "No TLS.", cause));
    }
}
