using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Secrets;
using Approvals.Cli.Tests.Support;
using Approvals.Common.Text;

namespace Approvals.Cli.Tests.Secrets;

public sealed class CommandSecretsTests
{
    private static readonly JsonNode Table = JsonNode.Parse(File.ReadAllText(Path.Combine(Built.Root, "tests/captured-secrets.json")))!;

    private static readonly CapturedSecrets Secrets =
        new((string)Table["key"]!, Table["environment"]!.AsObject().Select(variable => (variable.Key, (string)variable.Value!)));

    [Fact]
    public void Shared_cases_hold()
    {
        foreach (var row in Table["cases"]!.AsArray())
            Secrets.Mask((string)row!["text"]!, (bool)row["isCode"]!).ShouldBe((string)row["sent"]!, (string?)row["name"]);
    }

    [Fact]
    public void Shared_cases_of_named_arguments_hold()
    {
        foreach (var row in Table["arguments"]!.AsArray())
        {
            var name = (string)row!["name"]!;
            var arguments = JsonElement.Parse(new JsonObject { [name] = (string?)row["value"] }.ToJsonString());
            new CapturedValues(Secrets).Mask(arguments).GetProperty(name).GetString().ShouldBe((string?)row["sent"], name);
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
    [InlineData("sh -c TOKEN=*;reboot", "sh", "-c", "TOKEN=x;reboot")]
    [InlineData("./remote TOKEN=* reboot", "./remote", "TOKEN=x reboot")]
    [InlineData("sh -c mysql -u app -p* orders; curl -u ann:* x", "sh", "-c", "mysql -u app -phunter2 orders; curl -u ann:hunter2 x")]
    [InlineData("ssh host docker login -u ann -p *;reboot", "ssh", "host", "docker login -u ann -p hunter2;reboot")]
    public void Secret_is_masked(string sent, params string[] words) =>
        Starred(string.Join(' ', new CommandSecrets(Secrets, words).MaskWords())).ShouldBe(sent);

    [Theory]
    [InlineData("sh", "-c", "rm -rf /prod")]
    [InlineData("./remote", "rm -rf /prod")]
    [InlineData("wipe-disks")]
    [InlineData("sudo", "wipe-disks")]
    [InlineData("ssh", "host", "wipe-disks")]
    [InlineData("ssh", "host", "true", "--password", "x; reboot")]
    [InlineData("psql", "--no-password", "postgres")]
    [InlineData("docker", "run", "-u", "1000:1000", "-p", "80:80", "app")]
    [InlineData("sh", "-c", "docker login x; docker run -u 1000:1000 -p 80:80 app; mysql -p orders")]
    public void Code_and_other_values_stay_visible(params string[] words) => new CommandSecrets(Secrets, words).MaskWords().ShouldBe(words);

    [Fact]
    public void Secret_that_stays_visible_causes_a_warning() =>
        new CommandSecrets(Secrets, ["sh"]).WarningsFor(["rm -rf /prod"]).ShouldHaveSingleItem().ShouldContain("EVIL_PASSWORD");

    [Theory]
    [InlineData("kubectl", "data:\n  a: YWJj\n  b: |\n    two words\ntype: x\n", "data:\n  a: \"*\"\n  b: \"*\"\ntype: x\n")]
    [InlineData("kubectl", "stringData: {a: 'x y'}", "stringData: {a: \"*\"}")]
    [InlineData("kubectl", "stringData: {a: &run reboot}", "stringData: {a: &run reboot}")]
    [InlineData("sh", "data:\n  a: |\n    reboot\n", "data:\n  a: |\n    reboot\n")]
    public void Kubernetes_Secret_is_masked_unless_it_could_run(string program, string data, string sent)
    {
        const string Head = "apiVersion: v1\nkind: Secret\n";

        Starred(new CommandSecrets(Secrets, [program]).MaskAttached("-", Head + data, isCode: true)).ShouldBe(Head + sent);
    }

    [Theory]
    [InlineData("{'command':'mysql -phunter2; echo s3cret-Value9'}", "{'command':'mysql -p*; echo *'}")]
    [InlineData("{'user':'ann','password':'two words','n':1.50}", "{'user':'ann','password':'*','n':1.50}")]
    [InlineData("{'command':['deploy','--token','abc','s3cret-Value9']}", "{'command':['deploy','--token','*','*']}")]
    [InlineData("{'content':'def f(token: str): PASSWORD=hunter2'}", "{'content':'def f(token: str): PASSWORD=*'}")]
    [InlineData("{'manifest':{'kind':'Secret','data':{'a':'x y'}}}", "{'manifest':{'kind':'Secret','data':{'a':'*'}}}")]
    [InlineData("{'env':{'A_TOKEN':'abc','B_TOKEN':'rm -r src'}}", "{'env':{'A_TOKEN':'*','B_TOKEN':'rm -r src'}}")]
    [InlineData("{'args':['host','--token','x; reboot']}", "{'args':['host','--token','x; reboot']}")]
    [InlineData("{'kind':'Secret','data':'reboot','command':'wipe-disks'}", "{'kind':'Secret','data':'reboot','command':'wipe-disks'}")]
    public void Arguments_of_a_tool_are_masked_unless_they_could_be_code(string arguments, string sent) =>
        Starred(Masked(arguments)).ShouldBe(sent);

    [Fact]
    public void Only_equal_arguments_are_equal_after_masking()
    {
        var masked = Masked("{'password':'a'}");

        Masked("{'password':'a'}").ShouldBe(masked);
        Masked("{'password':'b'}").ShouldNotBe(masked);
        Masked(masked).ShouldNotBe(masked);
    }

    private static string Masked(string json) =>
        KubernetesSecrets.AddTo(Secrets).Mask(JsonElement.Parse(json.Replace('\'', '"'))).GetRawText().Replace('"', '\'');

    private static string Starred(string text) => Credentials.Markers().Replace(text, "*");
}
