using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Agents;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Release")]
public sealed class PostgresAgentTests(PostgresServices services) : AgentTests(services);
