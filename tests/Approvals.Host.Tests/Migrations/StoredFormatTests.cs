using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.Journal;
using Approvals.Application.Lifecycle;
using Approvals.Application.Maintenance;
using Approvals.Channels.Email;
using Approvals.Channels.Tests.Support;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Host.Tests.Support.Services;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Host.Tests.Migrations;

/// <summary>
/// Opens databases that released versions made, and asks everything again that those were asked. Answers may have new fields, and are the same otherwise.
/// The databases and the answers are in <c>StoredFormats</c>; <c>record.py</c> there makes them with a real host. Format 1 had other migrations, 0001 to 0009.
/// Format 2 has today's 0001 to 0014. Formats 3 to 10 (versions 0.1.0 to 0.8.0) end with 0028, 0035, 0043, 0047, 0052, 0056, 0059
/// and 0066.
/// </summary>
[Trait("Tier", "CI")]
public sealed partial class StoredFormatTests : IDisposable
{
    private const string Key = "ak_of_the_program_that_asks_in_these_tests";

    private readonly LocalIssuer issuer = new();
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-formats-").FullName;

    /// <summary>How far the clock of the service is ahead of the system clock.</summary>
    private TimeSpan clockOffset;

    private User Auditor => UserOf("alice", ["auditor"], []);

    public void Dispose()
    {
        issuer.Dispose();
        Directory.Delete(directory, recursive: true);
    }

    [MatrixTheory(CiCases = 7)]
    [InlineData(10, "sqlite")]
    [InlineData(10, "postgres")]
    [InlineData(9, "sqlite")]
    [InlineData(9, "postgres")]
    [InlineData(8, "sqlite")]
    [InlineData(8, "postgres")]
    [InlineData(7, "sqlite")]
    [InlineData(7, "postgres")]
    [InlineData(6, "sqlite")]
    [InlineData(6, "postgres")]
    [InlineData(5, "sqlite")]
    [InlineData(5, "postgres")]
    [InlineData(4, "sqlite")]
    [InlineData(4, "postgres")]
    [InlineData(3, "sqlite")]
    [InlineData(3, "postgres")]
    [InlineData(2, "sqlite")]
    [InlineData(2, "postgres")]
    [InlineData(1, "sqlite")]
    [InlineData(1, "postgres")]
    public async Task Database_of_a_released_version_gives_the_same_answers(int format, string provider)
    {
        var lines = File.ReadLines(PathOf(format, provider + ".jsonl")).Select(line => JsonElement.Parse(line)).ToList();
        var database = await RestoreAsync(format, provider);
        await using var webhooks = await Receiver.StartAsync();
        var clock = await SetClockAsync(format, provider, database);
        await using var service = Start(provider, database, webhooks, [clock, .. SettingsOf(format), .. KeySettingsOf(format, provider)]);
        var rebuilds = service.Services.GetRequiredService<IRebuildStatus>();
        await service.Services.GetRequiredService<Readiness>().WhenSchemaPrepared;
        await Eventually.Async(async () => (await rebuilds.PendingAsync(default)).Count == 0, because: "a rebuild did not finish");

        // The service sends the messages that wait, so what it says of them changes meanwhile.
        var waiting = lines[0].GetProperty("waiting").EnumerateObject().ToDictionary(message => message.Name, message => message.Value.GetString());
        var differences = new List<Difference>();
        // The keys are listed first, because a call with a stored key changes its time of last use.
        foreach (var line in lines.Skip(1).OrderByDescending(line => line.GetProperty("path").ValueEquals("/api/keys")))
        {
            var path = line.GetProperty("path").GetString()!;
            var now = await service.GetAsync(UserOf(line.GetProperty("as")), path);
            var expected = format == 6 ? WithTimePerStage(line.GetProperty("answer"), lines[0]) : line.GetProperty("answer");
            var wasUsableAfterErasure = IsErasedAndApproved(expected);
            if (wasUsableAfterErasure && path.EndsWith("/gate", StringComparison.Ordinal))
            {
                now.ExpectProblem(410, "expired");
                continue;
            }

            now.Expect(line.GetProperty("status").GetInt32());
            if (wasUsableAfterErasure)
                expected = AsRevoked(expected);
            if (format == 8 && path.StartsWith("/api/approvals/statistics", StringComparison.Ordinal))
                expected = WithSupersededApproval(expected);
            differences.AddRange(Compare(path, expected, now.Json, waiting.ContainsKey));
        }

        differences.Where(difference => !IsReadByVote(difference) && (format > 1 || !IsNewInFormat2(difference))).ShouldBeEmpty();

        foreach (var repeat in lines[0].GetProperty("repeats").EnumerateArray())
        {
            var again = await service.SendAsync(
                UserOf(repeat.GetProperty("as")), HttpMethod.Post, repeat.GetProperty("path").GetString()!, repeat.GetProperty("body"),
                ("Idempotency-Key", repeat.GetProperty("key").GetString()!));
            again.Expect(200).String("id").ShouldBe(repeat.GetProperty("id").GetString());
        }

        if (lines[0].GetProperty("key").GetString() is { } key)
            (await service.GetAsync(new User("nightly", key), "/api/approvals/pending")).Expect(200);

        if (format >= 4)
            await UseAllowanceAndAccountsAsync(service, lines[0]);

        if (format >= 5)
            await ApplyChangesAsync(service, lines[0].GetProperty("changes"));

        if (format >= 6)
            await ContinueRequestsAsync(service, lines[0].GetProperty("continued"));

        if (format >= 7)
        {
            await ContinueHeldRequestsAsync(service, lines[0].GetProperty("held"));
            await SignInWithPasskeyAsync(service, lines[0].GetProperty("passkey"));
        }

        if (format >= 8)
            await ContinueStartsAsync(service, lines[0].GetProperty("starts"));

        if (format >= 9)
        {
            await ContinueAttemptsAsync(service, lines[0].GetProperty("attempts"));
            await ContinueFeedbackAsync(service, lines[0].GetProperty("feedback"));
        }

        if (format >= 10)
            await ContinueDeploymentsAsync(service, lines[0].GetProperty("deployments"));

        var overdue = new Approval(service, lines[0].GetProperty("overdue").GetString()!);
        (await overdue.Decided(Auditor)).Cause.ShouldBe("timeout");

        // Requests for a vote are not sent after the decision.
        var decisions = waiting.Where(message => message.Value == "decided").Select(message => message.Key).ToList();
        await Eventually.Async(() => decisions.All(SentIds().Contains), because: "a message that waited was not sent");
        SentIds().Except(waiting.Keys).ShouldBeEmpty("what was sent before is not sent again");

        await ExportCheck.RunAsync(service.Client, Auditor.Token);
        (await RunAsync(provider, database, "audit", "verify")).ShouldEndWith(" 0 faults\n");
        (await RunAsync(provider, database, "rebuild", "--check")).ShouldContain(" 0 different");

        IReadOnlyList<string> SentIds() => [.. webhooks.Calls.Select(call => call.Headers["webhook-id"])];
    }

    [MatrixTheory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Policy_announcements_of_version_0_3_are_still_sent_and_keep_their_read_state(string provider)
    {
        var database = await RestoreAsync(5, provider);
        var clock = await SetClockAsync(5, provider, database);
        var mailbox = new Mailbox();
        await using var service = new Service(provider, database, clock, ("Channels:Email:Host", "127.0.0.1"))
        {
            ChangeServices = services => services.AddSingleton<IMailTransport>(mailbox),
        };

        var page = (await service.GetAsync(UserOf("bob@example.com", ["approver"], []), "/notifications")).Expect(200).Text;

        page.ShouldContain("Mark as read: change 3 to noticed");
        page.ShouldNotContain("Mark as read: change 2 to noticed");
        var mails = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => mailbox.NextAsync()));
        mails.Select(mail => mail.To).Order(StringComparer.Ordinal)
            .ShouldBe(["bob@example.com", "bob@example.com", "bob@example.com", "carol@example.com"]);
        mails.Count(mail => mail.Subject.Contains("noticed", StringComparison.Ordinal)).ShouldBe(2);
    }

    [Fact]
    public async Task Receipt_of_a_released_version_is_verified_with_the_key_set_of_today()
    {
        using var jose = new Jose();
        var database = await RestoreAsync(2, "sqlite");
        await using var service = new Service("sqlite", database, await SetClockAsync(2, "sqlite", database));
        var receipt = (await File.ReadAllTextAsync(PathOf(2, "sqlite.jws"))).Trim();
        var verified = await jose.VerifyAsync(receipt, await service.Client.GetStringAsync("/.well-known/jwks.json"));
        JsonElement.Parse(verified).GetProperty("payload").GetProperty("cause").GetString().ShouldNotBeNullOrEmpty();
    }

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Interrupted_migration_of_the_first_format_changes_nothing_and_can_be_repeated(string provider)
    {
        await using var storage = Storage(provider, await RestoreAsync(1, provider));
        var schema = storage.GetRequiredService<ISchema>();
        var missing = (await schema.CompareAsync(default)).Missing;
        missing[0].ShouldBe("0000_first_format");
        await Should.ThrowAsync<TimeoutException>(schema.PrepareAsync(default, (_, _) => throw new TimeoutException()));
        (await schema.CompareAsync(default)).Missing.ShouldBe(missing);
        (await schema.PrepareAsync(default)).Missing.ShouldBe(missing);
        (await schema.CompareAsync(default)).IsNone.ShouldBeTrue();
    }

    [Fact]
    public async Task Node_of_the_first_version_stops_the_migration_and_cannot_vote_after_it()
    {
        var database = await RestoreAsync(1, "postgres");
        await using var storage = Storage("postgres", database);
        var schema = storage.GetRequiredService<ISchema>();
        await PostgresServer.ExecuteAsync(database, "UPDATE cluster_nodes SET heartbeat_at = now()");
        (await Should.ThrowAsync<JournalUnavailableException>(schema.PrepareAsync(default))).Message.ShouldContain("Stop them all");
        await PostgresServer.ExecuteAsync(database, "UPDATE cluster_nodes SET heartbeat_at = now() - interval '1 minute'");
        await schema.PrepareAsync(default);
        var vote = PostgresServer.ExecuteAsync(database, """UPDATE approval_requests SET version = version + 1, state = '{"votes":[],"comments":[]}'""");
        (await Should.ThrowAsync<PostgresException>(vote)).ConstraintName.ShouldBe("approval_requests_refuse_first_format");
    }

    [Fact]
    public async Task Views_that_the_first_version_saved_over_https_are_shown()
    {
        await using var service = new Service("sqlite", null);
        _ = service.Client;
        var page = await service.Server.SendAsync(context =>
        {
            (context.Request.Scheme, context.Request.Path, context.Request.QueryString) = ("https", "/", new("?tab=all"));
            context.Request.Headers.Authorization = "Bearer " + Auditor.Token;
            context.Request.Headers.Cookie = "approvals-views=" + Uri.EscapeDataString("""{"Frozen deploys":"?q=frozen"}""");
        });
        (await new StreamReader(page.Response.Body).ReadToEndAsync()).ShouldContain("Frozen deploys");
    }

    private async Task UseAllowanceAndAccountsAsync(Service service, JsonElement recorded)
    {
        var request = new { title = "Covered after the upgrade", context = new { path = "/srv/1", size = 4 } };
        (await service.PostAsync(UserOf("agent", ["requester"], []), "/api/approvals", request)).Expect(201).Cause.ShouldBe("allowance");

        var name = recorded.GetProperty("account").GetProperty("name").GetString()!;
        var password = recorded.GetProperty("account").GetProperty("password").GetString()!;
        foreach (var path in new[] { "/sign-in", recorded.GetProperty("invitation").GetString()! })
        {
            using var browser = new BrowserClient(service.NewClient(clockOffset));
            (await LocalSite.SubmitAsync(browser, path, ("name", name), ("password", password))).Status.ShouldBe(303, path);
            (await browser.GetAsync("/api/me")).Text.ShouldContain("group:local-team");
        }
    }

    /// <summary>Of the recorded administration requests, one was applied, one approved, and one is pending.</summary>
    private async Task ApplyChangesAsync(Service service, JsonElement changes)
    {
        var proposer = UserOf("oliver", ["operator"], []);
        string PathTo(string change, string action) => $"/api/approvals/{changes.GetProperty(change).GetString()}/{action}";

        (await service.PostAsync(proposer, PathTo("pending", "apply"))).Status.ShouldBeGreaterThanOrEqualTo(400);
        (await service.GetAsync(proposer, "/api/policies/pending")).Expect(404);
        (await service.PostAsync(UserOf("carol@example.com", ["approver"], []), PathTo("pending", "approve"))).Expect(200);
        foreach (var change in (string[])["applied", "approved", "pending"])
        {
            await service.PostAsync(proposer, PathTo(change, "apply"));
            var policy = (await service.GetAsync(proposer, $"/api/policies/{change}")).Expect(200);
            policy.String("description").ShouldBe($"The {change} change");
            policy.Json.GetProperty("version").GetInt32().ShouldBe(1);
        }
    }

    /// <summary>A used approval stays used, and pending requests keep their stages and looked-up approvers.</summary>
    private async Task ContinueRequestsAsync(Service service, JsonElement requests)
    {
        string PathTo(string request, string action) => $"/api/approvals/{requests.GetProperty(request).GetString()}/{action}";

        var collection = await service.PostAsync(UserOf("ann@example.com", ["requester"], []), PathTo("collected", "collect"));
        collection.Expect(409).String("code").ShouldBe("already-collected");

        (string Request, string Voter, string Status)[] votes =
        [
            ("manager", "local@example.com", "pending"),
            ("manager", "jürgen@example.com", "approved"),
            ("timeoutWithOneStage", "bob@example.com", "approved"),
            ("timeoutInFirstStage", "carol@example.com", "pending"),
            ("timeoutInLastStage", "bob@example.com", "approved"),
            ("stageTimeoutInFirstStage", "carol@example.com", "pending"),
            ("stageTimeoutInLastStage", "bob@example.com", "approved"),
        ];
        foreach (var (request, voter, status) in votes)
        {
            var answer = await service.PostAsync(UserOf(voter, ["approver"], []), PathTo(request, "approve"));
            answer.Expect(200).String("status").ShouldBe(status, request);
        }

        var opened = (await service.GetAsync(Auditor, PathTo("timeoutInFirstStage", "").TrimEnd('/'))).Expect(200).Json;
        var time = opened.GetProperty("deadline").GetDateTimeOffset() - opened.GetProperty("updatedAt").GetDateTimeOffset();
        time.ShouldBe(TimeSpan.FromDays(1), "the second stage has its full time");
    }

    /// <summary>Versions before 0.6.0 let an action run under an erased approval. By ADR 0017, it counts as revoked.</summary>
    private static bool IsErasedAndApproved(JsonElement answer) =>
        answer.ValueKind == JsonValueKind.Object
        && answer.TryGetProperty("effectiveStatus", out var status) && status.ValueEquals("approved")
        && answer.GetProperty("title").ValueEquals("(erased)");

    private static JsonElement AsRevoked(JsonElement answer)
    {
        var approval = JsonNode.Parse(answer.GetRawText())!;
        approval["effectiveStatus"] = "revoked";
        return JsonSerializer.SerializeToElement(approval);
    }

    /// <summary>Version 0.4.0 rejected at the deadline if a later stage had its own time. By ADR 0012, that stage opens instead.</summary>
    private static JsonElement WithTimePerStage(JsonElement answer, JsonElement recorded)
    {
        var id = recorded.GetProperty("continued").GetProperty("stageTimeoutInFirstStage").GetString();
        if (JsonNode.Parse(answer.GetRawText()) is not JsonObject root)
            return answer;
        foreach (var item in (root["items"] as JsonArray ?? []).OfType<JsonObject>().Append(root))
        {
            if (item["id"]?.ToString() == id && item.ContainsKey("timeoutAction"))
                item["timeoutAction"] = "approve";
        }

        return JsonSerializer.SerializeToElement(root);
    }

    /// <summary>The settings that a format was recorded with. Format 6 adds a legal hold.</summary>
    private IEnumerable<(string, string)> SettingsOf(int format) => format switch
    {
        < 5 => [],
        5 => WorkloadAndAdministration(),
        _ => [.. WorkloadAndAdministration(), ("Retention:Minimum", "365d")],
    };

    private IEnumerable<(string, string)> WorkloadAndAdministration() =>
    [
        ("Channels:Default", "in-app"),
        ("Approvals:Admin:Approvers:0", "user:carol@example.com"),
        .. issuer.Settings("shop-deploy", "repository_id", "123456", ["run_id"], "{actor}@example.com")
            .Select(pair => (pair.Key, pair.Value!)),
    ];

    private User WorkloadOf(JsonElement claims)
    {
        var clock = new ManualTime();
        clock.Advance(TimeProvider.System.GetUtcNow() + clockOffset - clock.GetUtcNow());
        issuer.Time = clock;
        return new User("shop-deploy", issuer.Token(JsonObject.Create(claims)!, lifetime: TimeSpan.FromHours(1)));
    }

    /// <summary>Who has voted knows what had happened until then, so it counts as read.</summary>
    private static bool IsReadByVote(Difference difference) => difference.Path.Split('/')[^1] switch
    {
        "readAt" => difference.Then.ValueKind == JsonValueKind.Null && difference.Now is not null,
        "unread" => difference.Now is { } now && now.GetInt32() < difference.Then.GetInt32(),
        _ => false,
    };

    /// <summary>What the second format answers otherwise than the first, whatever the data.</summary>
    private static bool IsNewInFormat2(Difference difference) => difference.Path.Split('/')[^1] switch
    {
        // The items of lists have no comments.
        "comments" => difference.Now is null,
        // The deadline stays after the decision, and the decision resolves requests for a vote.
        "deadline" or "resolvedAt" => difference.Then.ValueKind == JsonValueKind.Null,
        "nextCursor" => difference.Then.ValueKind == difference.Now?.ValueKind,
        _ => false,
    };

    /// <param name="isLeftOut">Takes the id of an item.</param>
    private static IEnumerable<Difference> Compare(string path, JsonElement then, JsonElement now, Func<string, bool> isLeftOut) => (then.ValueKind, now.ValueKind) switch
    {
        (JsonValueKind.Object, JsonValueKind.Object) => then.EnumerateObject().SelectMany(member => now.TryGetProperty(member.Name, out var value)
            ? Compare($"{path}/{member.Name}", member.Value, value, isLeftOut)
            : [new Difference($"{path}/{member.Name}", member.Value, null)]),
        (JsonValueKind.Array, JsonValueKind.Array) when then.GetArrayLength() == now.GetArrayLength() => then.EnumerateArray().Zip(now.EnumerateArray())
            .Where(pair => pair.First.ValueKind != JsonValueKind.Object || !pair.First.TryGetProperty("id", out var id) || !isLeftOut(id.GetString()!))
            .SelectMany((pair, i) => Compare($"{path}/{i}", pair.First, pair.Second, isLeftOut)),
        _ => JsonElement.DeepEquals(then, now) ? [] : [new Difference(path, then, now)],
    };

    private User UserOf(JsonElement user) => user.ValueKind == JsonValueKind.Null ? Auditor
        : user.TryGetProperty("key", out var key) ? new User("ci", key.GetString()!)
        : user.TryGetProperty("claims", out var claims) ? WorkloadOf(claims)
        : UserOf(user.GetProperty("name").GetString()!, Texts(user.GetProperty("roles")), Texts(user.GetProperty("groups")));

    private User UserOf(string name, string[] roles, string[] groups) => new(name, Testing.Tokens.Create(name, roles, groups, clockOffset + TimeSpan.FromHours(12)));

    private static string[] Texts(JsonElement list) => [.. list.EnumerateArray().Select(text => text.GetString()!)];

    private static Service Start(string provider, string database, Receiver webhooks, (string, string)[] settings) => new(
        provider, database,
        [
            .. settings, ("Auth:ApiKeys:0:Key", Key), ("Auth:ApiKeys:0:Name", "ci"), ("Auth:ApiKeys:0:Roles:0", "requester"),
            ("Channels:Webhook:SigningSecret", "whsec_c2VjcmV0LW9mLXRoZS10ZXN0cw=="), ("Channels:Webhook:AllowPrivateNetworks", "true"),
            .. new[] { "ok", "busy", "gone" }.Select(name => ($"Channels:Webhook:Endpoints:{name}:Url", new Uri(webhooks.Url, name).ToString())),
        ]);

    private static async Task<string> RunAsync(string provider, string database, params string[] command)
    {
        var (output, settings) = (new StringWriter { NewLine = "\n" }, Settings.Read(TestLimits.Setting, ("Database:Provider", provider), ("Database:ConnectionString", database)));
        await OperatorCommands.RunAsync(command, () => settings, output, output);
        return output.ToString();
    }

    private static ServiceProvider Storage(string provider, string database) =>
        new ServiceCollection().AddStorage(new DatabaseOptions { Provider = provider, ConnectionString = database, TimeLimits = TestTimeLimits.High }).BuildServiceProvider();

    internal static string PathOf(int format, string file) =>
        Path.Combine(AppContext.BaseDirectory, "../../../StoredFormats", format.ToString(CultureInfo.InvariantCulture), file);

    /// <summary>
    /// Sets the clocks of the service and its database to one hour after the recording. Then the recorded retries and the overdue
    /// deadline are due, and nothing else has expired, whatever today's date is.
    /// </summary>
    /// <returns>The setting for the service.</returns>
    private async Task<(string, string)> SetClockAsync(int format, string provider, string database)
    {
        // The id of the approval that was created last is a version 7 UUID, which starts with its creation time.
        var newest = JsonElement.Parse(File.ReadLines(PathOf(format, provider + ".jsonl")).First()).GetProperty("overdue").GetGuid();
        var recorded = DateTimeOffset.FromUnixTimeMilliseconds(Convert.ToInt64(newest.ToString("N")[..12], 16));
        clockOffset = recorded.AddHours(1) - TimeProvider.System.GetUtcNow();
        var seconds = clockOffset.TotalSeconds.ToString("F0", CultureInfo.InvariantCulture);
        if (provider == "postgres")
        {
            // A function hides the built-in one if its schema precedes pg_catalog in the search path.
            var functions = new[] { "now", "clock_timestamp" }.Select(name =>
                $"CREATE FUNCTION clock.{name}() RETURNS timestamptz LANGUAGE sql RETURN pg_catalog.{name}() + interval '{seconds} seconds';");
            await PostgresServer.ExecuteAsync(database, $"""
                CREATE SCHEMA clock;
                {string.Concat(functions)}
                -- After a recent start of the database server, a new node would wait for the heartbeat of the recorded one.
                CREATE FUNCTION clock.pg_postmaster_start_time() RETURNS timestamptz LANGUAGE sql RETURN clock.now() - interval '1 day';
                ALTER DATABASE {new NpgsqlConnectionStringBuilder(database).Database} SET search_path = public, clock, pg_catalog
                """);
        }

        var file = Path.Combine(directory, "clock-offset");
        await File.WriteAllTextAsync(file, seconds);
        return ("Testing:ClockOffsetFile", file);
    }

    /// <returns>The connection string.</returns>
    private async Task<string> RestoreAsync(int format, string provider)
    {
        if (provider == "sqlite")
        {
            var copy = Path.Combine(directory, "approvals.db");
            File.Copy(PathOf(format, "sqlite.db"), copy);
            if (format >= 10)
                File.Copy(PathOf(format, "sqlite.key"), copy + ".key");
            return copy;
        }

        var database = await SharedPostgres.CreateDatabaseAsync();
        await PostgresServer.ExecuteAsync(database, await File.ReadAllTextAsync(PathOf(format, "postgres.sql")));
        await MarkAsOriginalAsync(format, database);
        return database;
    }

    /// <summary>From format 8, a loaded dump counts as a restore. Here it stands for the database that is upgraded.</summary>
    internal static async Task MarkAsOriginalAsync(int format, string postgres)
    {
        const string Sql = "UPDATE public.database_origin SET table_oid = 'public.approval_requests'::regclass::oid::bigint";
        if (format >= 8)
            await PostgresServer.ExecuteAsync(postgres, Sql);
    }

    /// <param name="Now">Null if the answer does not have the value any more.</param>
    private sealed record Difference(string Path, JsonElement Then, JsonElement? Now);
}
