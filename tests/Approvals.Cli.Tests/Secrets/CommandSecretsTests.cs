using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Secrets;
using Approvals.Cli.Tests.Support;
using Approvals.Common.Text;

namespace Approvals.Cli.Tests.Secrets;

public sealed class CommandSecretsTests
{
    private const string SecretHead = "apiVersion: v1\nkind: Secret\n";

    private static readonly JsonNode Table = JsonNode.Parse(File.ReadAllText(Path.Combine(Built.Root, "tests/captured-secrets.json")))!;

    private static readonly CapturedSecrets Secrets = new(
        (string)Table["key"]!,
        Table["environment"]!.AsObject().Select(variable => (variable.Key, (string)variable.Value!)),
        () => [.. Table["published"]!.AsArray().Select(value => (string?)value)]);

    [Fact]
    public void Shared_cases_hold()
    {
        foreach (var row in Table["cases"]!.AsArray())
            SentBy(() => Secrets.Mask((string)row!["text"]!, (bool)row["isCode"]!)).ShouldBe((string?)row!["sent"], (string?)row["name"]);
    }

    [Fact]
    public void Shared_cases_of_named_arguments_hold()
    {
        foreach (var row in Table["arguments"]!.AsArray())
        {
            var name = (string)row!["name"]!;
            var arguments = JsonElement.Parse(new JsonObject { [name] = (string?)row["value"] }.ToJsonString());
            SentBy(() => new CapturedValues(Secrets).Mask(arguments).GetProperty(name).GetString()).ShouldBe((string?)row["sent"], name);
        }
    }

    [Theory]
    [InlineData("deploy --password * now", "deploy", "--password", "two word$", "now")]
    [InlineData("deploy *", "deploy", "a$b;c&d(e)1")]
    [InlineData("helm --set db.password=*,replicas=0", "helm", "--set", "db.password=a$b,replicas=0")]
    [InlineData("terraform -var=db_password=*", "terraform", "-var=db_password=a&b")]
    [InlineData("sed s|TOKEN=.+|TOKEN=*|e", "sed", "s|TOKEN=.+|TOKEN=abc|e")]
    [InlineData("mysql -p* orders", "mysql", "-phunter2", "orders")]
    [InlineData("sshpass -p * ssh -p 22 host", "sshpass", "-p", "hunter2", "ssh", "-p", "22", "host")]
    [InlineData("curl -u ann:*", "curl", "-u", "ann:hunter2")]
    [InlineData("psql postgres://app:*@db/main", "psql", "postgres://app:hunter2@db/main")]
    [InlineData("deploy ghp_*", "deploy", "ghp_0123456789abcdefghijABCDEFGHIJ012345")]
    [InlineData("sh -c TOKEN=*;reboot now", "sh", "-c", "TOKEN=x;reboot now")]
    [InlineData("./remote TOKEN=* reboot", "./remote", "TOKEN=x reboot")]
    [InlineData("sh -c mysql -u app -p* orders; curl -u ann:* x", "sh", "-c", "mysql -u app -phunter2 orders; curl -u ann:hunter2 x")]
    [InlineData("ssh host docker login -u ann -p *;reboot", "ssh", "host", "docker login -u ann -p hunter2;reboot")]
    [InlineData("helm --set db.password=*", "helm", "--set", "db.password=correct horse 9")]
    [InlineData("helm --set db.password=*", "helm", "--set", "db.password=Xk9$pw!2027zzQ")]
    [InlineData("psql postgres://app:*@db/main", "psql", "postgres://app:Xk9$pw!2027zzQ@db/main")]
    [InlineData("deploy --auth *", "deploy", "--auth", "correct horse 9")]
    [InlineData("tmux new -d TOKEN=* ./deploy.sh", "tmux", "new", "-d", "TOKEN=s3cret-Value9 ./deploy.sh")]
    public void Secret_is_masked(string sent, params string[] words) =>
        Starred(string.Join(' ', new CommandSecrets(Secrets, words).MaskWords())).ShouldBe(sent);

    [Theory]
    [InlineData("EVIL_PASSWORD", "sh", "-c", "rm -rf /prod")]
    [InlineData("EVIL_PASSWORD", "./remote", "rm -rf /prod")]
    [InlineData("EVIL_PASSWORD", "./remote", "-c", "TOKEN=rm -rf /prod")]
    [InlineData("TOOL_SECRET", "wipe-disks")]
    [InlineData("TOOL_SECRET", "sudo", "wipe-disks")]
    [InlineData("TOOL_SECRET", "ssh", "host", "wipe-disks")]
    [InlineData("--password", "ssh", "host", "true", "--password", "x; reboot")]
    [InlineData("SHELL_PASSWORD", "sh", "-c", "mysql -pXk9$pw!2027zzQ")]
    [InlineData("password", "sh", "-c", "mysql -p'two words'")]
    [InlineData("db.password", "helm", "--set", "db.password=two words")]
    public void Secret_that_could_be_code_is_refused(string name, params string[] words) =>
        Should.Throw<UnmaskableSecretException>(() => new CommandSecrets(Secrets, words).MaskWords()).Message
            .ShouldStartWith($"The value of {name} cannot be masked, because it could be code. Let the command read");

    [Theory]
    [InlineData("ssh", "host", "login", "--password", "$(cat key)")]
    [InlineData("sh", "-c", "mysql -p\"$DB_PASSWORD\" shop")]
    [InlineData("helm", "--set", "auth.existingSecret=orders-db", "--set", "features.resetPassword=enabled")]
    [InlineData("psql", "--no-password", "postgres")]
    [InlineData("docker", "run", "-u", "1000:1000", "-p", "80:80", "app")]
    [InlineData("sh", "-c", "docker login x; docker run -u 1000:1000 -p 80:80 app; mysql -p orders")]
    public void Code_and_other_values_stay_visible(params string[] words) => new CommandSecrets(Secrets, words).MaskWords().ShouldBe(words);

    [Theory]
    [InlineData("kubectl", "data:\n  a: YWJj\n  b: |\n    two words\ntype: x\n", "data:\n  a: \"*\"\n  b: \"*\"\ntype: x\n")]
    [InlineData("kubectl", "stringData: {a: 'x y'}", "stringData: {a: \"*\"}")]
    [InlineData("sh", "stringData: {a: '${A}', b: <your name>, c: YWJj}", "stringData: {a: '${A}', b: <your name>, c: \"*\"}")]
    public void Kubernetes_Secret_is_masked(string program, string data, string sent) =>
        Starred(new CommandSecrets(Secrets, [program]).MaskAttached("-", SecretHead + data, isCode: true)).ShouldBe(SecretHead + sent);

    [Theory]
    [InlineData("kubectl", "stringData: {a: &run reboot}")]
    [InlineData("kubectl", "stringData: &run {a: reboot}")]
    [InlineData("sh", "data:\n  a: |\n    reboot\n")]
    public void Kubernetes_Secret_that_could_run_is_refused(string program, string data) =>
        Should.Throw<UnmaskableSecretException>(
                () => new CommandSecrets(Secrets, [program]).MaskAttached("-", SecretHead + data, isCode: true))
            .Message.ShouldContain("Encode it with Base64");

    [Theory]
    [InlineData("{'command':'mysql -phunter2; echo s3cret-Value9'}", "{'command':'mysql -p*; echo *'}")]
    [InlineData("{'user':'ann','password':'two words','n':1.50}", "{'user':'ann','password':'*','n':1.50}")]
    [InlineData("{'command':['deploy','--token','abc','s3cret-Value9']}", "{'command':['deploy','--token','*','*']}")]
    [InlineData("{'content':'def f(token: str): PASSWORD=hunter2'}", "{'content':'def f(token: str): PASSWORD=*'}")]
    [InlineData("{'manifest':{'kind':'Secret','data':{'a':'x y'}}}", "{'manifest':{'kind':'Secret','data':{'a':'*'}}}")]
    [InlineData("{'env':{'A_TOKEN':'abc','RUN':'rm -r src'}}", "{'env':{'A_TOKEN':'*','RUN':'rm -r src'}}")]
    [InlineData("{'content':'self.token=t*2 # twice'}", "{'content':'self.token=t*2 # twice'}")]
    [InlineData("{'kind':'Secret','data':'reboot'}", "{'kind':'Secret','data':'reboot'}")]
    public void Arguments_of_a_tool_are_masked_unless_they_could_be_code(string arguments, string sent) =>
        Starred(Masked(arguments)).ShouldBe(sent);

    [Theory]
    [InlineData("{'env':{'B_TOKEN':'rm -r src'}}")]
    [InlineData("{'args':['host','--token','x; reboot']}")]
    [InlineData("{'command':'wipe-disks'}")]
    [InlineData("{'content':'export PASSWORD=Ab1$cd'}")]
    [InlineData("{'content':'PASSWORD=Abc&d1'}")]
    [InlineData(@"{'content':'apiVersion: v1\nkind: Secret\nstringData:\n  url: two words'}")]
    public void Tool_call_whose_secret_could_be_code_is_refused(string arguments) =>
        Should.Throw<UnmaskableSecretException>(() => Masked(arguments));

    [Theory]
    [InlineData("labels = {\"password\": \"Enter at least 8 characters\"}")]
    [InlineData("    password: Vec<u8>,\n    secret: Promise<Uint8Array>\n    token: string|null\n")]
    [InlineData("    token=sha256(data),\n    password=passwords[0]\n    secret=read(name).value\n")]
    public void Source_code_is_neither_masked_nor_refused(string source) => Secrets.MaskSource(source, isCode: false).ShouldBe(source);

    [Fact]
    public void Subject_is_masked_and_never_refused() => Starred(Secrets.MaskProse("Use correct horse 9")).ShouldBe("Use *");

    [Fact]
    public void Only_equal_arguments_are_equal_after_masking()
    {
        var masked = Masked("{'password':'a'}");

        Masked("{'password':'a'}").ShouldBe(masked);
        Masked("{'password':'b'}").ShouldNotBe(masked);
        Masked(masked).ShouldNotBe(masked);
    }

    /// <returns>Null if the secret is refused.</returns>
    private static string? SentBy(Func<string?> mask)
    {
        try
        {
            return mask();
        }
        catch (UnmaskableSecretException)
        {
            return null;
        }
    }

    private static string Masked(string json) =>
        KubernetesSecrets.AddTo(Secrets).Mask(JsonElement.Parse(json.Replace('\'', '"'))).GetRawText().Replace('"', '\'');

    private static string Starred(string text) => Credentials.Markers().Replace(text, "*");
}
