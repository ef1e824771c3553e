using Approvals.Actors.Cluster;
using Approvals.Application.Cluster;

namespace Approvals.Actors.Tests.Cluster;

public sealed class ConfigurationTests
{
    /// <summary>With one more line, because the service does not check exactly this text again at each start.</summary>
    [Fact]
    public void Default_configuration_has_no_errors() => new ApprovalsClusterSettings { Hocon = ClusterFile.Default + "\n" }.FindErrors().ShouldBeEmpty();

    [Theory]
    [InlineData("akka.cluster.gosip-interval = 1s", "akka.cluster.gosip-interval is not a known Akka setting")]
    [InlineData("akka.cluster.sharding.state-store-mode = persistence", "state-store-mode is 'persistence' but must be ddata")]
    [InlineData("akka.cluster.sharding.remember-entities = on", "remember-entities is 'on'")]
    [InlineData("akka.cluster.sharding.coordinator-singleton = x", "coordinator-singleton is 'x'")]
    [InlineData("akka.cluster.sharding.distributed-data.durable.keys = [\"shard-*\"]", "durable.keys must be []")]
    [InlineData("akka.loglevel = ${absent}", "is not valid HOCON")]
    public void Invalid_setting_is_reported_in_one_line(string hocon, string line) =>
        new ApprovalsClusterSettings { Hocon = hocon }.FindErrors().ShouldHaveSingleItem().ShouldContain(line);

    [Theory]
    [InlineData("akka.cluster.gossip-interval = 1s")]
    [InlineData("akka.coordinated-shutdown.phases.service-requests-done.timeout = 60s")]
    [InlineData("Cluster { NodeTimeout = 7s }")]
    [InlineData("")]
    public void Valid_setting_is_accepted(string hocon) => new ApprovalsClusterSettings { Hocon = hocon }.FindErrors().ShouldBeEmpty();

    [Fact]
    public void Configuration_file_overrides_single_settings_of_the_default_configuration()
    {
        var config = ClusterConfiguration.Create("akka.cluster.failure-detector.acceptable-heartbeat-pause = 7s");
        config.GetTimeSpan("akka.cluster.failure-detector.acceptable-heartbeat-pause").ShouldBe(TimeSpan.FromSeconds(7));
        config.GetTimeSpan("akka.cluster.failure-detector.heartbeat-interval").ShouldBe(TimeSpan.FromMilliseconds(500));
    }

    [Fact]
    public void Default_configuration_sets_the_cluster_settings_of_Akka()
    {
        var config = ClusterConfiguration.Create(null);
        config.GetString("akka.cluster.downing-provider-class").ShouldBe("Akka.Cluster.NoDowning, Akka.Cluster");
        config.GetBoolean("akka.cluster.run-coordinated-shutdown-when-down").ShouldBeFalse();
        config.GetTimeSpan("akka.cluster.failure-detector.acceptable-heartbeat-pause").ShouldBe(TimeSpan.FromSeconds(3));
        config.GetTimeSpan("akka.remote.retry-gate-closed-for").ShouldBe(TimeSpan.FromMilliseconds(500));
        config.GetByteSize("akka.remote.dot-netty.tcp.maximum-frame-size").ShouldBe(16 * 1024 * 1024);
        config.GetInt("akka.cluster.sharding.distributed-data.majority-min-cap").ShouldBe(2);
    }

    [Fact]
    public void Settings_of_the_service_are_read_with_their_full_names()
    {
        var settings = ClusterFile.Settings("""
            # about "everything"
            Cluster { NodeTimeout = 5s, Remoting { Host = "10.0.0.1" } } // the end
            Approvals.Policies = [{ WorkflowId = "prod*", MinApprovers = 2 }]
            akka.loglevel = DEBUG
            """);
        settings.ShouldBe(
            new Dictionary<string, string?>(StringComparer.Ordinal)
            {
                ["Cluster:NodeTimeout"] = "5s",
                ["Cluster:Remoting:Host"] = "10.0.0.1",
                ["Approvals:Policies:0:WorkflowId"] = "prod*",
                ["Approvals:Policies:0:MinApprovers"] = "2",
            },
            ignoreOrder: true);
    }

    [Fact]
    public void Shard_of_an_id_never_changes_and_ids_are_spread_evenly()
    {
        ((int)Shard.Of(Guid.Parse("019a0000-0000-7000-8000-00000000abcd"))).ShouldBe(0xABCD % 30);
        var extractor = new ApprovalMessageExtractor();
        var id = Guid.Parse("019a0000-0000-7000-8000-00000000ffff");
        extractor.ShardId(id.ToString("D")).ShouldBe("15", "65,535 modulo 30");
        var counts = Enumerable.Range(0, 30_000).CountBy(_ => Shard.Of(Guid.CreateVersion7())).ToDictionary();
        counts.Count.ShouldBe(30);
        counts.Values.ShouldAllBe(count => count > 800 && count < 1200);
    }
}
