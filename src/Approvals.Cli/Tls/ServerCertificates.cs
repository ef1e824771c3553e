using System.Net.Security;
using System.Runtime.CompilerServices;
using System.Security.Cryptography.X509Certificates;
using Approvals.Client;

namespace Approvals.Cli.Tls;

/// <summary>Validates server certificates without parsing all system roots, which would take most of an HTTPS call's CPU time.</summary>
/// <remarks>
/// <see cref="SslStream"/> still checks the host name, and <see cref="X509Chain"/> checks the chain. The first attempt trusts only the
/// system roots that the chain names. If it fails for any reason, .NET loads its root store as usual and decides.
/// Every HTTP handler of the CLI must come from this class, because any other handler would find the root store empty.
/// </remarks>
internal static class ServerCertificates
{
    /// <summary>Null if .NET validates certificates without this class.</summary>
    private static readonly RuntimeRootStore? Store = SuspendRootStore();

#pragma warning disable RS0030 // The ban leads other code to this method.
    public static SocketsHttpHandler NewHandler() => Configure(new SocketsHttpHandler());
#pragma warning restore RS0030

    /// <summary>Also applies to the handler's WebSockets and to its connections to an HTTPS proxy.</summary>
    public static SocketsHttpHandler Configure(SocketsHttpHandler handler)
    {
        if (Store is not { } store)
        {
            handler.SslOptions.RemoteCertificateValidationCallback = InvalidCertificateException.Validate;
            return handler;
        }

        // SslStream builds a chain before the callback. That chain has no root, and must not download the missing issuer.
        handler.SslOptions.CertificateChainPolicy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            DisableCertificateDownloads = true,
            RevocationMode = handler.SslOptions.CertificateRevocationCheckMode,
        };
        handler.SslOptions.RemoteCertificateValidationCallback =
            (sender, certificate, chain, errors) => Validate(store, sender, certificate, chain, errors);
        return handler;
    }

    private static RuntimeRootStore? SuspendRootStore()
    {
        // Only the native binary is certain to run on the runtime that it was tested with.
        if (!OperatingSystem.IsLinux() || RuntimeFeature.IsDynamicCodeSupported)
            return null;
        // The client library fetches the token of a GitHub Actions job with its own handler.
        if (!string.IsNullOrEmpty(Environment.GetEnvironmentVariable("APPROVALS_OIDC_AUDIENCE")))
            return null;

        try
        {
            var store = RuntimeRootStore.Find();
            store?.Suspend();
            return store;
        }
        catch (Exception unfamiliar) when (unfamiliar is MemberAccessException or NotSupportedException)
        {
            return null;
        }
    }

    /// <exception cref="InvalidCertificateException">The certificate is invalid. Returning false would hide the cause.</exception>
    private static bool Validate(
        RuntimeRootStore store, object sender, X509Certificate? certificate, X509Chain? rootless, SslPolicyErrors errors)
    {
        if (certificate is not X509Certificate2 leaf || rootless is null)
            return false;

        // SslStream has added the server's other certificates and the required key usage to this policy.
        var policy = rootless.ChainPolicy;
        if (!IsValidWithCandidates(store, leaf, policy))
            RequireValidWithAllRoots(store, sender, leaf, policy, errors);

        var otherErrors = errors & ~SslPolicyErrors.RemoteCertificateChainErrors;
        return InvalidCertificateException.Validate(sender, certificate, chain: null, otherErrors);
    }

    private static bool IsValidWithCandidates(RuntimeRootStore store, X509Certificate2 leaf, X509ChainPolicy policy)
    {
        try
        {
            if (UserCertificates(StoreName.Root).Count > 0)
                return false;

            // X509Chain also takes intermediate certificates from these two stores.
            var issuers = policy.ExtraStore
                .Concat(UserCertificates(StoreName.CertificateAuthority))
                .Concat(UserCertificates(StoreName.My))
                .Append(leaf)
                .Select(certificate => certificate.IssuerName);
            using var chain = new X509Chain { ChainPolicy = policy.Clone() };
            chain.ChainPolicy.CustomTrustStore.AddRange(CandidateRoots.Select(store.ReadFiles(), issuers));
            return chain.Build(leaf);
        }
        catch (Exception)
        {
            // The system is unfamiliar, so .NET decides with its own root store.
            return false;
        }
    }

    private static void RequireValidWithAllRoots(
        RuntimeRootStore store, object sender, X509Certificate2 leaf, X509ChainPolicy policy, SslPolicyErrors errors)
    {
        store.Restore();
        using var chain = new X509Chain { ChainPolicy = policy.Clone() };
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.System;
        chain.ChainPolicy.DisableCertificateDownloads = false;
        if (!chain.Build(leaf))
            throw InvalidCertificateException.Of(sender, chain, errors);
    }

    private static X509Certificate2Collection UserCertificates(StoreName name)
    {
        using var store = new X509Store(name, StoreLocation.CurrentUser, OpenFlags.ReadOnly);
        return store.Certificates;
    }
}
