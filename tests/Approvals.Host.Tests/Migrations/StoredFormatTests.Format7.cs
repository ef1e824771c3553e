using System.Security.Cryptography;
using System.Text.Json;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Migrations;

/// <summary>Uses the holds, starters, silent stages and passkeys that version 0.5.0 stored.</summary>
public sealed partial class StoredFormatTests
{
    private async Task ContinueHeldRequestsAsync(Service service, JsonElement requests)
    {
        var requester = UserOf("jürgen@example.com", ["requester"], []);
        var bob = UserOf("bob@example.com", ["approver"], ["platform"]);
        string PathTo(string request) => $"/api/approvals/{requests.GetProperty(request).GetString()}";
        Task<Reply> ApproveAsync(string request) => service.PostAsync(bob, PathTo(request) + "/approve");

        (await service.PostAsync(requester, PathTo("unused") + "/collect")).Expect(409).String("code").ShouldBe("frozen");
        (await ApproveAsync("reopened")).Expect(200).String("status").ShouldBe("pending");
        (await ApproveAsync("exempt")).Expect(200).String("status").ShouldBe("approved");
        (await ApproveAsync("silent")).Expect(200).Cause.ShouldBe("timeout");
        (await ApproveAsync("started")).Expect(403).String("code").ShouldBe("self-approval");
        foreach (var (request, kind) in new[] { ("ready", "freeze"), ("scheduled", "start-time") })
        {
            var held = (await service.GetAsync(Auditor, PathTo(request))).Expect(200).Json;
            held.GetProperty("hold").GetProperty("kind").GetString().ShouldBe(kind);
        }

        await LiftIncidentAsync(service);

        var ready = new Approval(service, requests.GetProperty("ready").GetString()!);
        (await ready.Decided(Auditor)).String("status").ShouldBe("approved");
        var reopened = new Approval(service, requests.GetProperty("reopened").GetString()!);
        (await reopened.Decided(Auditor)).String("status").ShouldBe("approved");
        (await service.PostAsync(requester, PathTo("unused") + "/collect")).Expect(200);
    }

    /// <summary>The database is under two-person administration, so the lift needs an approval.</summary>
    private async Task LiftIncidentAsync(Service service)
    {
        var proposer = UserOf("oliver", ["operator"], []);
        var freezes = (await service.GetAsync(proposer, "/api/freezes")).Expect(200).Json.GetProperty("items").EnumerateArray();
        var incident = freezes.Single(freeze => freeze.GetProperty("reason").GetString() == "Incident");
        var proposal = await service.SendAsync(proposer, HttpMethod.Delete, $"/api/freezes/{incident.GetProperty("id")}");
        var change = proposal.Expect(403).Json.GetProperty("approval").GetProperty("id");
        (await service.PostAsync(UserOf("carol@example.com", ["approver"], []), $"/api/approvals/{change}/approve")).Expect(200);
        await service.PostAsync(proposer, $"/api/approvals/{change}/apply");
    }

    private async Task SignInWithPasskeyAsync(Service service, JsonElement passkey)
    {
        using var key = ECDsa.Create();
        key.ImportECPrivateKey(passkey.GetProperty("key").GetBytesFromBase64(), out _);
        var authenticator = new SoftwareAuthenticator("http://localhost")
        {
            Id = passkey.GetProperty("id").GetString()!,
            Key = key.ExportParameters(includePrivateParameters: true),
            UserHandle = passkey.GetProperty("userHandle").GetString(),
        };
        using var browser = new BrowserClient(service.NewClient(clockOffset));

        (await browser.SignInWithPasskeyAsync(authenticator)).Status.ShouldBe(303);

        (await browser.GetAsync("/api/me")).Text.ShouldContain("passkey@example.com");
    }
}
