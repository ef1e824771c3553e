using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace Approvals.Client;

/// <summary>Keeps the reasons for which .NET refused a certificate, which its own exception has only as text.</summary>
/// <param name="message">The names of the error codes, which people can search for.</param>
/// <param name="advice">The cause and the remedy for each common error; empty if there is none.</param>
internal sealed class InvalidCertificateException(string message, IReadOnlyList<string> advice) : AuthenticationException(message)
{
    public IReadOnlyList<string> Advice => advice;

    /// <summary>A <see cref="RemoteCertificateValidationCallback"/> that accepts exactly the certificates that .NET accepts.</summary>
    /// <exception cref="InvalidCertificateException">The certificate is invalid. Returning false would hide the cause.</exception>
    public static bool Validate(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        var isValid = errors == SslPolicyErrors.None;
        if (!isValid)
            throw Of(sender, chain, errors);
        return isValid;
    }

    /// <param name="sender">The first argument of the validation callback.</param>
    private static InvalidCertificateException Of(object sender, X509Chain? chain, SslPolicyErrors errors)
    {
        var faults = (chain?.ChainStatus ?? []).Aggregate(X509ChainStatusFlags.NoError, (all, fault) => all | fault.Status);
        var otherErrors = errors & ~SslPolicyErrors.RemoteCertificateChainErrors;
        List<string> codes = [];
        if (otherErrors != SslPolicyErrors.None)
            codes.Add(otherErrors.ToString());
        if (faults != X509ChainStatusFlags.NoError)
            codes.Add(faults.ToString());

        List<string> advice = [];
        if (errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch))
            advice.Add(CertificateAdvice.ForOtherHost((sender as SslStream)?.TargetHostName));
        if (chain is not null && CertificateAdvice.ForValidity(chain) is { } validity)
            advice.Add(validity);
        if (faults.HasFlag(X509ChainStatusFlags.UntrustedRoot) || faults.HasFlag(X509ChainStatusFlags.PartialChain))
            advice.Add(CertificateAdvice.ForUnknownIssuer);
        return new InvalidCertificateException($"The certificate is invalid: {string.Join(", ", codes)}", advice);
    }
}
