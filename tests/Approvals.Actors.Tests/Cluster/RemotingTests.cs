using Approvals.Actors.Tests.Support;

namespace Approvals.Actors.Tests.Cluster;

[Trait("Tier", "Release")]
public sealed class RemotingTests : ClusterTest, IDisposable
{
    private readonly TestCertificates certificates = new();

    public void Dispose() => certificates.Dispose();

    [Fact]
    public async Task Nodes_with_certificates_of_one_authority_form_a_cluster_and_refuse_other_nodes()
    {
        var authority = certificates.NewAuthority("nodes");
        var nodes = await Task.WhenAll(new[] { "a", "b" }.Select(id => StartAsync(id, configure: settings => settings with { Remoting = certificates.Tls(authority, id) })));
        await WaitForOneClusterAsync(nodes);
        var stranger = await StartAsync("c", configure: settings => settings with { Remoting = certificates.Tls(certificates.NewAuthority("others"), "c") });
        (await stranger.Exit.Ended.WaitAsync(Patience.Deadline)).ShouldContain("TlsHandshakeFailure", Case.Insensitive, "Akka.Remote ends a node whose certificate is refused");
        var plain = await StartAsync("d");
        await Until(() => plain.Log.Any(line => line.Contains("did not accept d into the cluster")), plain);
        plain.Members.ShouldBeEmpty();
        nodes.ShouldAllBe(node => node.Members.Count == 2);
    }
}
