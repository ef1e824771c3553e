using System.Net;
using System.Text.Json.Nodes;
using Approvals.Host.Configuration;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Scim;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Operations;

/// <summary>The warnings about named policies, in <c>doctor</c> and on the policy page.</summary>
[Trait("Tier", "CI")]
public sealed class PolicyWarningTests : IDisposable
{
    private const string ObjectId = "0f8fad5b-d9cb-469f-a165-70867728950e";
    private const string MissingGroup = "The directory has no group that matches ";
    private const string UnsafePrefix = "autoApprove uses startsWith on /command.";

    private static readonly User Root = User.Of("root@example.com", ["operator"]);

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-warnings-");

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public async Task Doctor_and_the_policy_page_warn_about_a_missing_group_and_a_command_prefix()
    {
        var database = $"Data Source={Path.Combine(folder.FullName, "approvals.db")}";
        var scim = ("Auth:Scim:Token", ScimClient.Token);
        await using var service = new Service("sqlite", database, scim);
        var directory = new ScimClient(service.Client);
        await directory.CreateGroupAsync("Team A");
        (await directory.PostAsync("/Groups", $$"""
            {"schemas":["urn:ietf:params:scim:schemas:core:2.0:Group"],"displayName":"Entra","externalId":"{{ObjectId.ToUpperInvariant()}}"}
            """)).Expect(201);
        var saved = (await service.SendAsync(Root, HttpMethod.Put, "/api/policies/agents", new
        {
            requesters = new[] { "group:builders", "group:ops-*", "group:team a", "group:team*", "group:" + ObjectId, "user:kim@example.com" },
            autoApprove = new { path = "/command", op = "startsWith", value = "git status" },
        })).Expect(201);

        foreach (var text in new[] { saved.Text, await DoctorAsync(database, scim), await PageAsync(service, Root) })
        {
            text.ShouldContain(MissingGroup + "group:builders.");
            text.ShouldContain(MissingGroup + "group:ops-*.");
            text.Split(MissingGroup).Length.ShouldBe(3, text);
            text.ShouldContain(UnsafePrefix);
        }

        (await PageAsync(service, User.Of("kim@example.com", ["requester"]))).ShouldNotContain("Warning:");
        var withoutScim = await DoctorAsync(database);
        withoutScim.ShouldNotContain(MissingGroup);
        withoutScim.ShouldContain("notice policies       agents: " + UnsafePrefix);

        await directory.CreateGroupAsync("builders");
        (await PageAsync(service, Root)).ShouldNotContain(MissingGroup + "group:builders");
    }

    [Fact]
    public async Task Condition_on_a_group_gets_a_warning_until_the_group_is_known()
    {
        const string Warning = "which is not a known group";
        var database = $"Data Source={Path.Combine(folder.FullName, "approvals.db")}";
        await using var service = new Service("sqlite", database, ("Auth:Scim:Token", ScimClient.Token));
        var policy = JsonNode.Parse("""{"autoApprove":{"not":{"fact":"/initiator/groups","op":"contains","value":"Interns"}}}""");

        (await service.SendAsync(Root, HttpMethod.Put, "/api/policies/agents", policy)).Expect(201).Text.ShouldContain(Warning);
        (await PageAsync(service, Root)).ShouldContain(Warning);

        await new ScimClient(service.Client).CreateGroupAsync("interns");
        (await PageAsync(service, Root)).ShouldNotContain(Warning);
    }

    [Fact]
    public async Task Lookup_gets_a_warning_until_a_group_has_its_prefix()
    {
        const string Warning = "but no known group does";
        var database = $"Data Source={Path.Combine(folder.FullName, "approvals.db")}";
        await using var service = new Service("sqlite", database, ("Auth:Scim:Token", ScimClient.Token));
        var directory = new ScimClient(service.Client);
        await directory.CreateGroupAsync("owners-billing");
        var policy = JsonNode.Parse("""{"stages":[{"rules":[{"from":["group:owner-{/project}"],"fallback":["group:platform"]}]}]}""");

        (await service.SendAsync(Root, HttpMethod.Put, "/api/policies/agents", policy)).Expect(201).Text.ShouldContain(Warning);
        (await DoctorAsync(database)).ShouldContain(Warning);
        (await PageAsync(service, Root)).ShouldContain(Warning);

        await directory.CreateGroupAsync("Owner-42");
        (await PageAsync(service, Root)).ShouldNotContain(Warning);
    }

    private static async Task<string> PageAsync(Service service, User user) => WebUtility.HtmlDecode((await service.GetAsync(user, "/policies/agents")).Expect(200).Text);

    private static async Task<string> DoctorAsync(string database, params (string Key, string Value)[] settings)
    {
        using var output = new StringWriter();
        var configuration = Settings.Configuration([TestLimits.Setting, ("Database:ConnectionString", database), ("Auth:Jwt:SigningKey", Testing.Tokens.SigningKey), .. settings]);
        await OperatorCommands.RunAsync(["doctor"], () => ServiceSettings.Read(configuration, development: false), output, TextWriter.Null);
        return output.ToString();
    }
}
