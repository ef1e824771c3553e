using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.People;

/// <summary>People with several names, over HTTP and on both databases: tokens with an issuer and a verified address beside those that say only a name.</summary>
public abstract class PersonTests(SharedServices services)
{
    private static readonly User Ci = User.Of("ci@company.com", ["requester"]);
    private static readonly User Operator = User.Of("ops@company.com", ["operator"]);

    private Service Service => services.One;

    [Fact]
    public async Task Person_counts_once_under_two_names()
    {
        var (ann, mail) = (Known("ann-1", "ann-1@company.com"), User.Approver("ann-1@company.com"));
        var approval = await Service.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:ann-1@company.com", "user:ann-1", "user:bob-1@company.com" }, requireMinApprovers = 2 });
        (await approval.Approve(ann)).Expect(200);
        (await approval.Approve(mail)).Expect(200).Json.GetProperty("votes").GetArrayLength().ShouldBe(1);
        (await approval.Reject(mail)).ExpectProblem(409, "already-voted");
        var waiting = (await approval.Get(Ci)).Json.GetProperty("progress");
        (waiting.GetProperty("approved").GetInt32(), waiting.GetProperty("waitingOn")[0].GetString(), waiting.GetProperty("waitingOn").GetArrayLength()).ShouldBe((1, "user:bob-1@company.com", 1));
        (await approval.Approve(User.Approver("bob-1@company.com"))).Expect(200).String("status").ShouldBe("approved");
        (await approval.Get(Operator, "/audit")).Text.ShouldContain("\"person\":");
    }

    [Fact]
    public async Task Nobody_approves_their_own_request_under_another_name()
    {
        var (ann, mail) = (Known("ann-2", "ann-2@company.com"), User.Approver("ann-2@company.com"));
        var approval = await Service.CreateAsync(ann, new { title = "Deploy", approvers = new[] { "user:ann-2@company.com", "user:bob-2@company.com" } });
        (await approval.Approve(mail)).ExpectProblem(403, "self-approval");
        (await approval.Post(User.Approver("bob-2@company.com"), "/delegate", new { to = "user:ann-2@company.com" })).ExpectProblem(409, "delegation-refused");
        (await Service.PostAsync(ann, "/api/approvals", new { title = "Deploy", approvers = new[] { "user:ann-2@company.com" } })).ExpectProblem(400, "invalid-request");
    }

    [Fact]
    public async Task Successor_with_a_reused_address_inherits_no_vote_and_the_requester_can_replace_the_approver()
    {
        var requester = User.Of("rea-3@company.com", ["requester"]);
        var old = Known("ann-3", "ann-3@company.com");
        (await Service.GetAsync(old, "/api/approvals/pending?mine=true")).Expect(200);
        var approval = await Service.CreateAsync(requester, new { title = "Deploy", approvers = new[] { "user:ann-3@company.com" } });
        (await approval.Get(old)).Expect(200);
        (await approval.Post(requester, "/replace", new { from = "user:ann-3@company.com", to = "user:bob-3@company.com" })).ExpectProblem(403, "forbidden");

        var successor = Known("bea-3", "ann-3@company.com");
        (await services.Two.GetAsync(successor, "/api/approvals/pending?mine=true")).Expect(200).Json.GetProperty("items").GetArrayLength().ShouldBe(0);
        (await approval.Approve(successor)).ExpectProblem(404, "not-found");
        await Eventually.Async(async () => (await approval.Get(old)).Status == 404, because: "the name is not theirs any more on any node");
        (await approval.Approve(old)).ExpectProblem(404, "not-found");
        await Eventually.Async(async () => (await Service.GetAsync(requester, "/api/notifications")).Text.Contains("undelivered", StringComparison.Ordinal), because: "the requester is told");

        (await approval.Post(requester, "/replace", new { from = "user:ann-3@company.com", to = "user:rea-3@company.com" })).ExpectProblem(409, "delegation-refused");
        (await approval.Post(requester, "/replace", new { from = "user:ann-3@company.com", to = "user:bob-3@company.com", reason = "Ann has left." })).Expect(200);
        (await approval.Approve(User.Approver("bob-3@company.com"))).Expect(200).String("status").ShouldBe("approved");
    }

    /// <summary>Somebody whose token shows who they are and a verified address.</summary>
    private static User Known(string subject, string address)
    {
        var now = TimeProvider.System.GetUtcNow();
        return new User(subject, Tokens.Of(new
        {
            iss = "https://id.company.com",
            sub = subject,
            email = address,
            email_verified = true,
            roles = new[] { "requester", "approver" },
            iat = now.ToUnixTimeSeconds(),
            exp = now.AddHours(1).ToUnixTimeSeconds(),
        }));
    }
}
