using Approvals.Cli.Pins.Files;

namespace Approvals.Cli.Tests.Secrets;

public sealed class ScriptSecretsTests
{
    [Theory]
    [InlineData("export PGPASSWORD=Tr0ub4dor-xyz")]
    [InlineData("API_KEY='abc123'")]
    [InlineData("password = \"hunter2\"")]
    [InlineData("connect({\"password\": \"hunter2\"})")]
    [InlineData("mysql -uroot -phunter2secret")]
    [InlineData("docker login -u ci -p hunter2")]
    [InlineData("helm repo add x --password hunter2")]
    [InlineData("curl -u admin:S3cr3tpw9 https://example.com")]
    [InlineData("psql postgres://app:hunter2@db/shop")]
    [InlineData("CREATE USER app WITH PASSWORD 'Tr0ub4dor-xyz';")]
    [InlineData("CREATE USER app IDENTIFIED WITH caching_sha2_password BY 'Tr0ub4dor-xyz';")]
    public void Literal_password_is_found(string line) => ScriptSecrets.AreIn($"#!/bin/sh\n{line}\n").ShouldBeTrue();

    [Theory]
    [InlineData("export PGPASSWORD=\"$DB_PASSWORD\"")]
    [InlineData("TOKEN=$(vault read secret/deploy); : \"${PASSWORD:?}\"")]
    [InlineData("password = os.environ[\"PASSWORD\"]; connect(password=os.environ[\"P\"])")]
    [InlineData("mysql -u root -p\"$PASSWORD\" -P3306 shop")]
    [InlineData("docker login --password-stdin < token.txt; mkdir -p out")]
    [InlineData("curl -u \"admin:$PASSWORD\" https://example.com; docker run -u 1000:1000 shop")]
    [InlineData("kubectl create secret generic db --from-file=password=./password.txt")]
    [InlineData("ALTER TABLE users ADD password text; ALTER ROLE app PASSWORD :'password';")]
    public void Reference_to_a_password_is_not(string line) => ScriptSecrets.AreIn($"#!/bin/sh\n{line}\n").ShouldBeFalse();
}
