using System.Security.Authentication;

namespace Approvals.Client;

/// <summary>Explains a failed TLS handshake, for which .NET itself says only "see inner exception".</summary>
internal static class TlsFailure
{
    /// <returns>The cause and any remedy; null for any other failure, including a connection that is lost during the handshake.</returns>
    public static string? Explain(Exception? failure)
    {
        if (failure is not HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError })
            return null;
        if (failure.InnerException is not AuthenticationException refusal)
            return null;

        var cause = refusal.GetBaseException();
        var advice = (cause as InvalidCertificateException)?.Advice ?? [];
        return string.Join(' ', advice.Prepend($"The TLS handshake failed ({cause.Message.TrimEnd('.')})."));
    }
}
