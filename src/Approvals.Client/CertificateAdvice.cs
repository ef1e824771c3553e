using System.Globalization;
using System.Security.Cryptography.X509Certificates;

namespace Approvals.Client;

/// <summary>The remedies for an invalid certificate. They quote no text from it, because agents read them and it is not trusted.</summary>
internal static class CertificateAdvice
{
    /// <summary>On Windows and macOS, .NET ignores <c>SSL_CERT_FILE</c>.</summary>
    public static string ForUnknownIssuer => OperatingSystem.IsWindows() || OperatingSystem.IsMacOS()
        ? "To trust a private certificate authority, add it to the system's trust store."
        : "To trust a private certificate authority, set SSL_CERT_FILE to its PEM file.";

    public static string ForOtherHost(string? host) =>
        $"The certificate is for another host. Check the URL, or install a certificate for {host ?? "this host"}.";

    /// <returns>Null if every certificate of the chain is within its validity period.</returns>
    public static string? ForValidity(X509Chain chain)
    {
        var (position, element) = chain.ChainElements.Index().FirstOrDefault(entry => IsOutsideValidity(entry.Item));
        if (element is null)
            return null;

        var subject = position == 0 ? "The certificate" : "The certificate of an issuer";
        var start = element.Certificate.NotBefore.ToUniversalTime();
        if (start > TimeProvider.System.GetUtcNow().UtcDateTime)
            return $"{subject} is not valid until {TextOf(start)}. Check this machine's clock.";
        return $"{subject} expired on {TextOf(element.Certificate.NotAfter.ToUniversalTime())}. Renew it, or check this machine's clock.";
    }

    private static bool IsOutsideValidity(X509ChainElement element) =>
        element.ChainElementStatus.Any(fault => fault.Status.HasFlag(X509ChainStatusFlags.NotTimeValid));

    private static string TextOf(DateTime time) => time.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
}
