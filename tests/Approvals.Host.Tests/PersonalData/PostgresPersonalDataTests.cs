using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.PersonalData;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Release")]
public sealed class PostgresPersonalDataTests(PostgresServices services) : PersonalDataTests(services);
