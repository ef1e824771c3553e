namespace Approvals.Cluster.Tests.Support;

/// <summary>These tests run after the others of this project, one at a time, because a service under load needs much of the processors.</summary>
[CollectionDefinition("Under load", DisableParallelization = true)]
public sealed class UnderLoad;
