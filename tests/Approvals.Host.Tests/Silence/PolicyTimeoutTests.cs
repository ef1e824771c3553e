using Approvals.Channels.Tests.Slack;
using Approvals.Host.Configuration;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Silence;

/// <summary>The policy review and <c>doctor</c> name a policy whose timeout cannot approve today.</summary>
[Trait("Tier", "CI")]
public sealed class PolicyTimeoutTests : IDisposable
{
    private const string Warning = "The timeout cannot approve today";

    private static readonly User Root = User.Of("root@example.com", ["operator"]);

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-timeouts-");

    private string Database => $"Data Source={Path.Combine(folder.FullName, "approvals.db")}";

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public async Task Warning_lasts_until_every_stage_has_its_own_silent_approver()
    {
        await using var service = new Service("sqlite", Database);
        var policy = new { stages = new[] { StageOf("group:leads"), StageOf("group:finance") }, timeoutAction = "approve" };

        var saved = (await service.SendAsync(Root, HttpMethod.Put, "/api/policies/pay", policy)).Expect(201);
        saved.Text.ShouldContain("(1 missing from group:leads). Stage 1 needs votes");

        (await service.GetAsync(User.Approver("ann@example.com", "leads", "finance"), "/api/me")).Expect(200);
        await Testing.Eventually.Async(async () =>
            (await service.GetAsync(Root, "/policies/pay")).Text.Contains("Stage 2 needs votes", StringComparison.Ordinal));
        (await DoctorAsync()).ShouldContain("pay: " + Warning);

        (await service.GetAsync(User.Approver("bob@example.com", "finance"), "/api/me")).Expect(200);
        await Testing.Eventually.Async(async () =>
            !(await service.GetAsync(Root, "/policies/pay")).Expect(200).Text.Contains(Warning, StringComparison.Ordinal));
        (await DoctorAsync()).ShouldNotContain(Warning);
    }

    [Fact]
    public async Task Shared_destination_stands_for_a_group_only_on_a_channel_that_the_policy_uses()
    {
        await using var service = new Service("sqlite", Database);
        var policies = new[] { ("chat", "slack", "approve"), ("inbox", "in-app", "approve"), ("strict", "in-app", "reject") };
        foreach (var (name, channel, action) in policies)
        {
            var policy = new { stages = new[] { StageOf("group:leads") }, timeoutAction = action, notifyChannels = new[] { channel } };
            (await service.SendAsync(Root, HttpMethod.Put, "/api/policies/" + name, policy)).Expect(201);
        }

        await using var slack = await FakeSlack.StartAsync();
        var report = await DoctorAsync(
            ("Channels:Slack:BotToken", FakeSlack.Token), ("Channels:Slack:SigningSecret", FakeSlack.Secret),
            ("Channels:Slack:BaseUrl", slack.Url.ToString()), ("Channels:Groups:leads:SlackChannel", "C0LEADS"));

        report.ShouldContain("inbox: " + Warning);
        report.ShouldNotContain("chat: " + Warning);
        report.ShouldNotContain("strict: " + Warning);
    }

    [Fact]
    public async Task Policy_whose_last_stage_is_mandatory_is_told_that_its_timeout_never_approves()
    {
        await using var service = new Service("sqlite", Database);
        var mandatory = new { mandatory = true, rules = new[] { new { from = new[] { "group:finance" } } } };
        var lead = StageOf("group:leads");

        (await SaveAsync("last", lead, mandatory)).ShouldContain("The timeout can never approve");
        (await SaveAsync("first", mandatory, lead)).ShouldNotContain("The timeout can never approve");

        async Task<string> SaveAsync(string name, params object[] stages)
        {
            var policy = new { stages, timeoutAction = "approve" };
            return (await service.SendAsync(Root, HttpMethod.Put, "/api/policies/" + name, policy)).Expect(201).Text;
        }
    }

    private static object StageOf(string group) => new { rules = new[] { new { from = new[] { group } } } };

    private async Task<string> DoctorAsync(params (string Key, string Value)[] settings)
    {
        using var output = new StringWriter();
        var configuration = Settings.Configuration(
            [TestLimits.Setting, ("Database:ConnectionString", Database), ("Auth:Jwt:SigningKey", Testing.Tokens.SigningKey), .. settings]);
        await OperatorCommands.RunAsync(["doctor"], () => ServiceSettings.Read(configuration, development: false), output, TextWriter.Null);
        return output.ToString();
    }
}
