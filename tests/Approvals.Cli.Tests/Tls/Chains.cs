using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Approvals.Cli.Tests.Tls;

/// <summary>Valid and invalid certificate chains for a server at 127.0.0.1.</summary>
internal static class Chains
{
    private const string ClientAuthentication = "1.3.6.1.5.5.7.3.2";

    public static Party Root { get; } = new("Root");

    public static Party Issuer { get; } = new("Issuer");

    public static Party Server { get; } = new("Server");

    public static X509Certificate2 RootCertificate { get; } = Root.NewRoot();

    public static X509Certificate2 IssuerCertificate { get; } = Root.Certify(Issuer, [Party.CaRole]);

    public static X509Certificate2 ServerCertificate { get; } = Issuer.Certify(Server, [Party.HostName()]);

    public static X509Certificate2[] Valid => [ServerCertificate, IssuerCertificate];

    /// <returns>The certificates that the server sends, and those in the system's store.</returns>
    public static (X509Certificate2[] Sent, X509Certificate2[] Stored) Of(string name)
    {
        var leaf = ServerCertificate;
        var issuer = IssuerCertificate;
        var root = RootCertificate;
        var oldRoot = new Party("Old root");
        var crossSigned = oldRoot.Certify(Root, [Party.CaRole]);
        var selfSigned = Server.Certify(Server, [Party.HostName()]);
        var impostor = Root with { Key = Party.NewKey() };
        var clientOnly = new X509EnhancedKeyUsageExtension([new Oid(ClientAuthentication)], critical: false);
        var notCa = new X509BasicConstraintsExtension(false, false, 0, true);
        return name switch
        {
            "valid" => ([leaf, issuer], [root]),
            "cross-signed" => ([leaf, issuer, crossSigned], [oldRoot.NewRoot()]),
            "cross-signed by an expired root" => ([leaf, issuer, crossSigned], [root, Expired(oldRoot, oldRoot, Party.CaRole)]),
            "expired" => ([Expired(Issuer, Server, Party.HostName()), issuer], [root]),
            "not yet valid" => ([Issuer.Certify(Server, [Party.HostName()], fromDay: 1, untilDay: 2), issuer], [root]),
            "expired issuer" => ([leaf, Expired(Root, Issuer, Party.CaRole)], [root]),
            "expired, self-signed and for another host" => ([Expired(Server, Server, Party.HostName("127.0.0.2"))], [root]),
            "wrong host" => ([Issuer.Certify(Server, [Party.HostName("127.0.0.2")]), issuer], [root]),
            "wrong usage" => ([Issuer.Certify(Server, [Party.HostName(), clientOnly]), issuer], [root]),
            "self-signed" => ([selfSigned], [root]),
            "self-signed and trusted" => ([selfSigned], [selfSigned]),
            "inside a name constraint" => ([leaf, Root.Certify(Issuer, [Party.CaRole, OnlyNetwork("7F")])], [root]),
            "outside a name constraint" => ([leaf, Root.Certify(Issuer, [Party.CaRole, OnlyNetwork("0A")])], [root]),
            "incomplete" => ([leaf], [root]),
            "completed by the store" => ([leaf], [root, issuer]),
            "issuer is not a CA" => ([leaf, Root.Certify(Issuer, [notCa])], [root]),
            "impostor with the root's name" => ([leaf, impostor.Certify(Issuer, [Party.CaRole])], [root]),
            "two roots with one name" => ([leaf, issuer], [new Party(Root.Name).NewRoot(), root]),
            "unknown private CA" => ([leaf, issuer], [oldRoot.NewRoot()]),
            _ => throw new ArgumentException($"There is no chain '{name}'.", nameof(name)),
        };
    }

    private static X509Certificate2 Expired(Party issuer, Party subject, X509Extension extension) =>
        issuer.Certify(subject, [extension], untilDay: -1);

    /// <summary>A name constraint that permits one /8 network.</summary>
    private static X509Extension OnlyNetwork(string firstByte) =>
        new("2.5.29.30", Convert.FromHexString($"300EA00C300A8708{firstByte}000000FF000000"), critical: true);
}
