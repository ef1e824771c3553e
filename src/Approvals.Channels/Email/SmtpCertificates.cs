using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Approvals.Channels.Email;

/// <summary>
/// Reads the certificates of <c>Channels:Email</c>. They are read for each session, because renewed certificates replace the same files.
/// </summary>
internal static class SmtpCertificates
{
    /// <summary>The policy for the server's certificate; null: the system's own, with the authorities that it trusts.</summary>
    public static X509ChainPolicy? PolicyOf(EmailOptions options)
    {
        if (options.Authority is not { } file)
            return null;
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = options.CheckRevocation ? X509RevocationMode.Online : X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.ImportFromPemFile(file);
        return policy;
    }

    public static X509Certificate2? ClientOf(EmailOptions options) =>
        options.Certificate is { } file ? X509Certificate2.CreateFromPemFile(file, options.CertificateKey) : null;

    /// <returns>What is wrong with <see cref="EmailOptions.Authority"/>; null when it is usable or not set.</returns>
    public static string? AuthorityError(EmailOptions options) =>
        ErrorIn(() => PolicyOf(options) is { CustomTrustStore.Count: 0 } ? $"'{options.Authority}' contains no certificates" : null, options.Authority);

    /// <returns>What is wrong with <see cref="EmailOptions.Certificate"/>; null when it is usable or not set.</returns>
    public static string? CertificateError(EmailOptions options) => ErrorIn(
        () =>
        {
            using var certificate = ClientOf(options);
            return null;
        },
        options.Certificate);

    private static string? ErrorIn(Func<string?> load, string? file)
    {
        try
        {
            return load();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            return $"'{file}' cannot be read: {fault.Message}";
        }
    }
}
