using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Allowances;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "CI")]
public sealed class PostgresAllowanceTests(PostgresServices services) : AllowanceTests(services);
