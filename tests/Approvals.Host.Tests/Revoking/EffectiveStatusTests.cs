using System.Buffers.Text;
using System.Text.Json;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Revoking;

/// <summary>Every response and page that shows a request reports whether its approval still holds.</summary>
[Collection(WithSqliteServices.Name)]
public sealed class EffectiveStatusTests(SqliteServices services)
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);

    private readonly string name = "effective-" + Guid.NewGuid().ToString("N");

    private Service Service => services.One;

    private User Shop => User.Of($"shop-{name}@company.com", ["requester"]);

    private User Ann => User.Approver($"ann-{name}@company.com");

    private User Deputy => User.Approver($"deputy-{name}@company.com");

    [MatrixTheory]
    [InlineData("approved", "Approved")]
    [InlineData("expired", "Expired")]
    [InlineData("revoked", "Revoked")]
    public async Task Responses_lists_and_pages_agree(string status, string label)
    {
        var approval = await ApprovalThatIsAsync(status);

        var read = (await approval.Get(Shop)).Expect(200);
        read.String("status").ShouldBe("approved");
        read.String("effectiveStatus").ShouldBe(status);
        var lateVote = (await approval.Post(Shop, "/cancel", new { reason = "Late" })).Expect(409);
        lateVote.Json.GetProperty("approval").GetProperty("effectiveStatus").GetString().ShouldBe(status);
        foreach (var filter in new[] { "approved", "expired", "revoked" })
        {
            var listed = (await Service.GetAsync(Shop, "/api/approvals/history?effectiveStatus=" + filter)).Expect(200);
            var statuses = listed.Json.GetProperty("items").EnumerateArray()
                .Select(item => item.GetProperty("effectiveStatus").GetString());
            statuses.ShouldBe(filter == status ? [status] : []);
            var page = (await Service.GetAsync(Shop, "/history?effectiveStatus=" + filter)).Expect(200);
            page.Text.Contains(approval.Id, StringComparison.Ordinal).ShouldBe(filter == status);
        }

        foreach (var page in new[] { "/approvals/" + approval.Id, "/history", "/?tab=all&status=approved" })
            (await Service.GetAsync(Shop, page)).Expect(200).Text.ShouldContain($"</svg>{label}</span>", Case.Sensitive, page);
    }

    [Fact]
    public async Task Csv_statistics_and_receipt_report_a_revocation()
    {
        var approval = await ApprovalThatIsAsync("revoked");

        var csv = await Service.SendAsync(Shop, HttpMethod.Get, "/api/approvals/history", null, ("Accept", "text/csv"));
        csv.Text.ShouldContain(",revokedAt,effectiveStatus,revokedBy,revokedReason,");
        csv.Text.ShouldContain($"\"revoked\",\"user:{Ann.Name}\",\"'=Wrong build\",");
        var createdAt = (await approval.Get(Shop)).Json.GetProperty("createdAt").GetDateTimeOffset().UtcDateTime;
        var statistics = await Service.GetAsync(Root, $"/api/approvals/statistics?from={createdAt:O}&to={createdAt.AddMilliseconds(1):O}");
        statistics.Expect(200).Json.GetProperty("revoked").GetInt32().ShouldBe(1);
        var receipt = (await approval.Get(Shop, "/receipt")).Expect(200).Text;
        var revoked = JsonElement.Parse(Base64Url.DecodeFromChars(receipt.Split('.')[1])).GetProperty("revoked");
        revoked.EnumerateObject().Select(member => member.Name).ShouldBe(["by", "at"]);
        revoked.GetProperty("by").GetString().ShouldBe("user:" + Ann.Name);
    }

    [Theory]
    [InlineData("approved", 304)]
    [InlineData("revoked", 304)]
    [InlineData("expired", 200)]
    public async Task Cached_copy_of_an_expired_approval_is_never_confirmed(string status, int expected)
    {
        var approval = await ApprovalThatIsAsync(status);
        var tag = (await approval.Get(Shop)).ETag!;

        (await Service.SendAsync(Shop, HttpMethod.Get, "/api/approvals/" + approval.Id, null, ("If-None-Match", tag))).Expect(expected);
    }

    [Fact]
    public async Task Grantor_revokes_a_covered_request_and_is_offered_to_end_the_allowance()
    {
        await PutPolicyAsync(new { sameAs = new[] { "/path" }, uses = 5, forMs = 600_000 });
        var granting = await AskUnderPolicyAsync();
        (await granting.Post(Ann, "/delegate", new { to = "user:" + Deputy.Name })).Expect(200);
        (await granting.Approve(Deputy, new { allowance = new { uses = 5, forMs = 600_000 } })).Expect(200);
        var covered = await AskUnderPolicyAsync();
        var offer = $"action=\"/approvals/{granting.Id}/end-allowance\"";
        (await Service.GetAsync(Deputy, "/approvals/" + covered.Id)).Expect(200).Text.ShouldNotContain(offer);

        var revoked = (await covered.Post(Deputy, "/revoke", new { reason = "Wrong file" })).Expect(200);

        revoked.Decision.GetProperty("allowance").GetString().ShouldBe(granting.Id);
        (await Service.GetAsync(Deputy, "/approvals/" + covered.Id)).Text.ShouldContain(offer);
        (await granting.Post(Ann, "/revoke", new { reason = "My deputy was wrong" })).Expect(200);
        (await Service.GetAsync(Deputy, "/approvals/" + covered.Id)).Text.ShouldNotContain(offer);
    }

    [Fact]
    public async Task Approver_revokes_an_automatic_approval()
    {
        var body = new { title = "Refund", approvers = new[] { "user:" + Ann.Name }, autoApprove = new { path = "", op = "exists" } };
        var approval = await Service.CreateAsync(Shop, body);

        (await approval.Post(Ann, "/revoke", new { reason = "Fraud" })).Expect(200).String("effectiveStatus").ShouldBe("revoked");
    }

    private async Task PutPolicyAsync(object allowance)
    {
        var policy = new { requesters = new[] { "user:" + Shop.Name }, approvers = new[] { "user:" + Ann.Name }, allowance };
        (await Service.SendAsync(Root, HttpMethod.Put, "/api/policies/" + name, policy)).Expect(201);
    }

    private Task<Approval> AskUnderPolicyAsync() => Service.CreateAsync(Shop, new { title = "Write", context = new { path = "/srv/a" } });

    private async Task<Approval> ApprovalThatIsAsync(string status)
    {
        var validForMs = status == "expired" ? 1 : 3_600_000;
        var approval = await Service.CreateAsync(Shop, new { title = "Deploy", approvers = new[] { "user:" + Ann.Name }, validForMs });
        (await approval.Approve(Ann)).Expect(200);
        if (status == "revoked")
            (await approval.Post(Ann, "/revoke", new { reason = "=Wrong build" })).Expect(200);
        await Eventually.Async(async () => (await approval.Get(Shop, "/gate")).Status == (status == "approved" ? 200 : 410));
        return approval;
    }
}
