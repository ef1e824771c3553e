using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Scim;

/// <summary>Tokens and the directory name people in different ways and in any order. Nobody becomes two by that, and no two become one. Each test has its own people.</summary>
[Trait("Tier", "CI")]
public abstract class SuccessorTests(SuccessorTests.Company company)
{
    private static readonly User Ci = Named("ci", "requester");
    private static readonly User Root = Named("root", "operator");

    private readonly Service service = company.Service;
    private readonly ScimClient directory = new(company.Service.Client);
    private readonly string suffix = Guid.NewGuid().ToString("N")[..8];

    private string Ann => $"ann-{suffix}@example.com";

    private string Bob => $"bob-{suffix}@example.com";

    private string Team => "team-" + suffix;

    [Theory]
    [InlineData("https://id.example.com", true)]
    [InlineData("https://id.example.com", false)]
    [InlineData("https://programs.example.com", true)]
    public async Task Two_accounts_with_one_verified_address_count_once_and_approve_nothing_of_each_other(string issuer, bool isDated)
    {
        var first = Account("first-" + suffix, "1", address: Ann);
        var second = Account("second-" + suffix, "2", issuer, Ann, isDated);
        var own = await service.CreateAsync(first, new { title = "Deploy", approvers = new[] { "group:" + Team } });
        var approval = await service.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "group:" + Team }, requireMinApprovers = 2 });
        (await approval.Approve(first)).Expect(200);
        await approval.Approve(second);
        (await approval.Get(Ci)).Expect(200).Json.GetProperty("votes").GetArrayLength().ShouldBe(1);
        (await own.Approve(second)).ExpectProblem(403, "self-approval");
    }

    [Fact]
    public async Task Account_that_shows_the_address_of_another_counts_once_with_it_also_when_it_acts_first()
    {
        // Because a token without a date takes no name away, the address stays with the first account.
        var (holder, other) = (Account("first-" + suffix, "1", address: Ann), Account("second-" + suffix, "2", address: Ann, isDated: false));
        await SignInAsync(holder);
        var request = new { title = "Deploy", approvers = new[] { "group:" + Team }, requireMinApprovers = 2 };
        var (own, voted, delegated) = (await service.CreateAsync(other, request), await service.CreateAsync(Ci, request), await service.CreateAsync(Ci, request));
        (await voted.Approve(other)).Expect(200);
        (await service.PostAsync(other, $"/api/approvals/{delegated.Id}/delegate", new { to = "user:" + Bob })).Expect(200);
        (await own.Approve(holder)).ExpectProblem(403, "self-approval");
        (await voted.Approve(holder)).ExpectProblem(409, "already-voted");
        (await delegated.Approve(holder)).ExpectProblem(403, "not-an-approver");
        (await voted.Approve(Account(Bob, "bob"))).Expect(200).String("status").ShouldBe("approved");
        (await voted.Get(Root, "/audit")).Expect(200).Text.ShouldContain(Ann);
        (await voted.Get(Ci, "/audit")).Expect(200).Text.ShouldNotContain(Ann);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Who_started_a_run_does_not_approve_it_with_a_second_account(bool isDated)
    {
        await SignInAsync(Account("first-" + suffix, "1", address: Ann));
        var key = (await service.PostAsync(Root, "/api/keys", new { name = "ci-" + suffix, roles = new[] { "requester" } })).Expect(201).String("key");
        var approval = await service.CreateAsync(new User("ci-" + suffix, key), new { title = "Deploy", approvers = new[] { "group:" + Team }, initiator = "user:first-" + suffix });
        (await approval.Approve(Account("second-" + suffix, "2", address: Ann, isDated: isDated))).ExpectProblem(403, "self-approval");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Allowance_that_one_account_granted_covers_no_run_that_the_other_starts(bool isDated)
    {
        await SignInAsync(Account("first-" + suffix, "1", address: Ann));
        var agent = new User("agent-" + suffix, (await service.PostAsync(Root, "/api/keys", new { name = "agent-" + suffix, roles = new[] { "requester" } })).Expect(201).String("key"));
        var policy = new { requesters = new[] { "service:" + agent.Name }, approvers = new[] { "group:" + Team }, allowance = new { sameAs = new[] { "/tool" }, uses = 5, forMs = 3_600_000 } };
        (await service.SendAsync(Root, HttpMethod.Put, "/api/policies/" + agent.Name, policy)).Expect(201);
        var granted = await service.CreateAsync(agent, RunOf(Bob));
        (await granted.Approve(Account("second-" + suffix, "2", address: Ann, isDated: isDated), new { allowance = new { uses = 5, forMs = 3_600_000 } })).Expect(200);

        (await service.PostAsync(agent, "/api/approvals", RunOf("first-" + suffix))).Expect(201).String("status").ShouldBe("pending");
        (await service.PostAsync(agent, "/api/approvals", RunOf(Bob))).Expect(201).String("status").ShouldBe("approved");

        static object RunOf(string initiator) => new { title = "Run", context = new { tool = "write_file" }, initiator = "user:" + initiator };
    }

    [Fact]
    public async Task Address_that_passes_through_a_third_account_counts_once()
    {
        var request = new { title = "Deploy", approvers = new[] { "group:" + Team }, requireMinApprovers = 2 };
        var (early, late) = (await service.CreateAsync(Ci, request), await service.CreateAsync(Ci, request));
        var third = Account("third-" + suffix, "3", address: Ann);
        (await early.Approve(Account("first-" + suffix, "1", address: Ann))).Expect(200);
        await SignInAsync(Account("second-" + suffix, "2", address: Ann));
        (await early.Approve(third)).ExpectProblem(409, "already-voted");
        (await late.Approve(third)).Expect(200);
        (await late.Approve(Account("first-" + suffix, "1"))).ExpectProblem(409, "already-voted");
    }

    [Fact]
    public async Task People_between_whom_a_name_went_before_the_request_count_as_two()
    {
        await SignInAsync(Account(Ann, "1"));
        var (married, newcomer) = (Account("jones-" + suffix, "1"), Account(Ann, "2"));
        await SignInAsync(married, newcomer);
        var approval = await service.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "group:" + Team }, requireMinApprovers = 2 });
        (await approval.Approve(married)).Expect(200);
        (await approval.Approve(newcomer)).Expect(200).String("status").ShouldBe("approved");
    }

    [Fact]
    public async Task Successor_of_somebody_who_left_gets_neither_their_settings_nor_their_place_as_delegate()
    {
        var user = await directory.CreateUserAsync(Ann, "1" + suffix);
        var bob = Account(Bob, "bob");
        await StandInAsync(Account(Ann, "1"), "friend");
        await StandInAsync(bob, Ann);
        (await directory.DeleteAsync("/Users/" + user)).Expect(204);
        await directory.CreateUserAsync(Ann, "2" + suffix);
        foreach (var person in new[] { Account(Ann, "2"), bob })
            (await service.GetAsync(person, "/api/preferences")).Expect(200).Text.ShouldContain("\"outOfOffice\":null");
    }

    [Fact]
    public async Task Out_of_office_hands_no_vote_to_the_requester_under_another_name_nor_to_somebody_who_left()
    {
        var requester = Account("first-" + suffix, "1", address: Ann);
        await SignInAsync(requester);
        await StandInAsync(Account(Bob, "bob"), Ann);
        (await DelegationsAsync(requester)).ShouldBe(0);
        (await DelegationsAsync(Ci)).ShouldBe(1);
        await directory.SetActiveAsync(await directory.CreateUserAsync(Ann, "1" + suffix), isActive: false);
        await Eventually.Async(async () => await DelegationsAsync(Ci) == 0);

        async Task<int> DelegationsAsync(User by) =>
            (await service.PostAsync(by, "/api/approvals", new { title = "Deploy", approvers = new[] { "user:" + Bob } })).Expect(201).Json.GetProperty("delegations").GetArrayLength();
    }

    [Fact]
    public async Task User_whom_the_directory_writes_under_the_name_of_a_predecessor_is_somebody_else_from_the_first_token_on()
    {
        var predecessor = Account(Ann, "1");
        await SignInAsync(predecessor);
        var asked = await service.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:" + Ann } });
        await directory.AddAsync(await directory.CreateGroupAsync("new " + Team), await directory.CreateUserAsync(Ann, "2" + suffix));
        var successor = Account(Ann, "2");
        (await asked.Approve(successor)).Expect(404);
        var ofGroup = await service.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "group:new " + Team } });
        await Eventually.Async(async () => (await ofGroup.Get(successor)).Status == 200, because: "the groups of the directory did not follow");
        (await ofGroup.Get(predecessor)).Expect(404);
    }

    [Fact]
    public async Task Two_users_of_the_directory_are_two_people_also_without_an_externalId()
    {
        var first = (await directory.PostAsync("/Users", $$"""{"userName":"{{Ann}}"}""")).Expect(201).String("id");
        (await directory.PatchAsync("/Users/" + first, $$"""{"op":"Replace","path":"userName","value":"{{Bob}}"}""")).Expect(200);
        var second = (await directory.PostAsync("/Users", $$"""{"userName":"{{Ann}}"}""")).Expect(201).String("id");
        (await directory.DeleteAsync("/Users/" + second)).Expect(204);
        await SignInAsync(Account(Bob, "1"));
    }

    [Fact]
    public async Task Whoever_left_without_ever_signing_in_stays_out_and_the_directory_lets_a_successor_in()
    {
        var user = await directory.CreateUserAsync(Ann, "a nickname " + suffix);
        await directory.SetActiveAsync(user, isActive: false);
        var late = Account(Ann, "1");
        (await service.GetAsync(late, "/api/approvals/pending")).Expect(401).String("detail").ShouldContain("has been deactivated");
        (await directory.DeleteAsync("/Users/" + user)).Expect(204);
        await directory.CreateUserAsync(Ann, "1" + suffix);
        await SignInAsync(late);
    }

    [Fact]
    public async Task Stream_tells_of_a_request_whoever_may_read_it_when_a_name_has_changed_hands()
    {
        var (predecessor, successor, renamed) = (Account(Ann, "1", issuedIn: -10), Account(Ann, "2"), Account("renamed-" + suffix, "1", issuedIn: 25));
        await SignInAsync(predecessor);
        var asked = await service.CreateAsync(Ci, new { title = "Asked of the predecessor", approvers = new[] { "user:" + Ann } });
        var own = await service.CreateAsync(predecessor, new { title = "Asked by the predecessor", approvers = new[] { "user:" + Bob } });
        await SignInAsync(successor, renamed);
        await using var toSuccessor = await service.ListenAsync(successor);
        await using var toRenamed = await service.ListenAsync(renamed);
        var since = await toSuccessor.PositionAsync();
        await toRenamed.PositionAsync();

        foreach (var earlier in new[] { asked, own })
        {
            (await earlier.Get(successor)).Expect(404);
            (await earlier.Post(Root, "/cancel", new { })).Expect(200);
        }

        (await toRenamed.NextChangeAsync()).Id.ShouldBe(own.Id);
        // The successor hears of this one first, so not of the others.
        var later = await service.CreateAsync(Ci, new { title = "Asked of the successor", approvers = new[] { "user:" + Ann } });
        (await toSuccessor.NextChangeAsync()).Id.ShouldBe(later.Id);
        await using var resumed = await service.ListenAsync(successor, $"?since={since}");
        await resumed.PositionAsync();
        (await resumed.NextChangeAsync()).Id.ShouldBe(later.Id);
    }

    [Fact]
    public async Task Stream_tells_who_started_the_run_also_without_the_role_approver()
    {
        var key = (await service.PostAsync(Root, "/api/keys", new { name = "ci-" + suffix, roles = new[] { "requester" } })).Expect(201).String("key");
        var ci = new User("ci-" + suffix, key);
        await using var listener = await service.ListenAsync(Named(Ann, "requester"));
        await listener.PositionAsync();
        await service.CreateAsync(ci, new { title = "Names her without the role", approvers = new[] { "user:" + Ann } });
        var started = await service.CreateAsync(ci, new { title = "Started by her", approvers = new[] { "user:" + Bob }, initiator = "user:" + Ann });
        (await listener.NextChangeAsync()).Id.ShouldBe(started.Id);
    }

    [Fact]
    public async Task Key_of_a_predecessor_does_not_lead_to_their_request()
    {
        var body = new { title = "Deploy", approvers = new[] { "user:" + Bob } };
        (await service.SendAsync(Account(Ann, "1"), HttpMethod.Post, "/api/approvals", body, ("Idempotency-Key", "run-1"))).Expect(201);
        var refused = await service.SendAsync(Account(Ann, "2"), HttpMethod.Post, "/api/approvals", body, ("Idempotency-Key", "run-1"));
        refused.ExpectProblem(422, "idempotency-key-reused");
        refused.Text.ShouldNotContain("Deploy");
    }

    [Fact]
    public async Task Delegate_who_got_the_name_after_the_request_was_made_votes()
    {
        await SignInAsync(Account(Ann, "1"));
        var approval = await service.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:" + Bob } });
        var successor = Account(Ann, "2");
        await SignInAsync(successor);
        (await approval.Post(Account(Bob, "bob"), "/delegate", new { to = "user:" + Ann })).Expect(200);
        (await approval.Approve(successor)).Expect(200).String("status").ShouldBe("approved");
    }

    [Fact]
    public async Task Replacement_who_leaves_too_is_replaced_and_the_requester_takes_the_vote_from_nobody_who_is_there()
    {
        var (ann, bob) = (await directory.CreateUserAsync(Ann), await directory.CreateUserAsync(Bob));
        var approval = await service.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:" + Ann } });
        await directory.SetActiveAsync(ann, isActive: false);
        (await ReplaceAsync(Root, Ann, Bob)).Expect(200);
        (await ReplaceAsync(Ci, Bob, "carl")).ExpectProblem(403, "forbidden");
        await directory.SetActiveAsync(bob, isActive: false);
        (await ReplaceAsync(Root, Ann, "carl")).Expect(409).String("detail").ShouldStartWith($"{Bob} votes on behalf");
        (await ReplaceAsync(Ci, Bob, "carl")).Expect(200);
        (await approval.Approve(Named("carl", "approver"))).Expect(200).String("status").ShouldBe("approved");

        Task<Reply> ReplaceAsync(User by, string from, string to) => approval.Post(by, "/replace", new { from = "user:" + from, to = "user:" + to, reason = "Has left." });
    }

    private static User Named(string name, string role) =>
        new(name, Testing.Tokens.Of(new { preferred_username = name, roles = new[] { role }, exp = TimeProvider.System.GetUtcNow().AddHours(12).ToUnixTimeSeconds() }));

    /// <summary>A dated token is from 20 of the 30 s ahead that the service accepts, so that it is newer than whatever the test does before it is used.</summary>
    private User Account(string name, string subject, string issuer = "https://id.example.com", string? address = null, bool isDated = true, int issuedIn = 20)
    {
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        var claims = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["iss"] = issuer,
            ["sub"] = subject + suffix,
            ["preferred_username"] = name,
            ["roles"] = new[] { "requester", "approver" },
            ["groups"] = new[] { Team },
            ["exp"] = now + 3600,
        };
        if (isDated)
            claims["iat"] = now + issuedIn;
        if (address is not null)
            (claims["email"], claims["email_verified"]) = (address, true);
        return new User(name, Testing.Tokens.Of(claims));
    }

    private async Task SignInAsync(params User[] people)
    {
        foreach (var person in people)
            (await service.GetAsync(person, "/api/approvals/pending")).Expect(200);
    }

    private async Task StandInAsync(User away, string standIn)
    {
        var now = TimeProvider.System.GetUtcNow();
        var outOfOffice = new { from = now.AddDays(-1), to = now.AddDays(1), @delegate = "user:" + standIn };
        (await service.SendAsync(away, HttpMethod.Put, "/api/preferences", new { outOfOffice })).Expect(200);
    }

    public sealed class OnSqlite(OnSqlite.Fixture company) : SuccessorTests(company), IClassFixture<OnSqlite.Fixture>
    {
        public sealed class Fixture() : Company("sqlite");
    }

    [Trait("Tier", "Release")]
    public sealed class OnPostgres(OnPostgres.Fixture company) : SuccessorTests(company), IClassFixture<OnPostgres.Fixture>
    {
        public sealed class Fixture() : Company("postgres");
    }

    public abstract class Company(string provider) : IAsyncLifetime
    {
        public Service Service { get; private set; } = null!;

        public async Task InitializeAsync() => Service = new Service(
            provider, provider == "postgres" ? await PreparedDatabase.OnPostgresAsync() : null, ("Auth:Scim:Token", ScimClient.Token), ("Auth:Jwt:NameClaim", "preferred_username"));

        public async Task DisposeAsync() => await Service.DisposeAsync();
    }
}
