using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.People;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Release")]
public sealed class PostgresPersonTests(PostgresServices services) : PersonTests(services);
