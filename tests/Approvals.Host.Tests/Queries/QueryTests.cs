using System.Net;
using System.Text.Json;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Domain.Audit;
using Approvals.Host.Tests.Support.Api;
using Approvals.Http.Queries;
using Npgsql;

namespace Approvals.Host.Tests.Queries;

public sealed class QueryTests : IDisposable
{
    private readonly ApiHost host = new();

    [Fact]
    public async Task Read_returns_an_ETag_and_304_while_the_approval_is_unchanged()
    {
        var id = await host.As("ci").CreateAsync();

        using var read = await host.As("ann").GetAsync($"/api/approvals/{id}");
        using var same = await host.As("ann").SendAsync("GET", $"/api/approvals/{id}", null, ("If-None-Match", "\"7\", , W/\"1\","));
        using var other = await host.As("ann").SendAsync("GET", $"/api/approvals/{id}", null, ("If-None-Match", "\"2\""));

        read.StatusCode.ShouldBe(HttpStatusCode.OK);
        read.Headers.ETag!.Tag.ShouldBe("\"1\"");
        same.StatusCode.ShouldBe(HttpStatusCode.NotModified);
        same.Headers.ETag!.Tag.ShouldBe("\"1\"");
        other.StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [Theory]
    [InlineData("\"1\"", 200)]
    [InlineData("\"9\"", 412)]
    [InlineData("1", 400)]
    public async Task Read_with_If_Match_returns_only_this_version(string tag, int status)
    {
        var id = await host.As("ci").CreateAsync();

        using var read = await host.As("ann").SendAsync("GET", $"/api/approvals/{id}", null, ("If-Match", tag));

        ((int)read.StatusCode).ShouldBe(status);
    }

    [Theory]
    [InlineData("text/csv", true)]
    [InlineData("application/json", false)]
    [InlineData("*/*", false)]
    [InlineData("text/csv; charset=utf-8", true)]
    [InlineData("text/csv, */*", true)]
    [InlineData("text/csv, application/json", false)]
    [InlineData("text/csv, */*;q=0.8", true)]
    [InlineData("text/csv;q=0.5, */*", false)]
    [InlineData("application/*, text/csv;q=0.9", false)]
    [InlineData("text/*", true)]
    public async Task History_is_CSV_if_the_client_prefers_it(string accept, bool isCsv)
    {
        using var history = await host.As("ann").SendAsync("GET", "/api/approvals/history", null, ("Accept", accept));

        (history.Content.Headers.ContentType!.MediaType == "text/csv").ShouldBe(isCsv);
    }

    [Theory]
    [InlineData("\"1\"", 200)]
    [InlineData("*", 200)]
    [InlineData("\"9\", \"1\"", 200)]
    [InlineData("\"2\"", 412)]
    [InlineData("W/\"1\"", 412)]
    [InlineData("\"abc\"", 412)]
    public async Task If_Match_with_a_weak_tag_or_another_version_returns_412(string tags, int status)
    {
        var id = await host.As("ci").CreateAsync();

        using var response = await host.As("ann").PostAsync($"/api/approvals/{id}/approve", null, ("If-Match", tags));

        ((int)response.StatusCode).ShouldBe(status);
        host.World.Version(id).ShouldBe(status == 200 ? 2 : 1);
    }

    [Theory]
    [InlineData("GET", "")]
    [InlineData("GET", "/audit")]
    [InlineData("GET", "/decision")]
    [InlineData("GET", "/events")]
    [InlineData("POST", "/approve")]
    [InlineData("DELETE", "/vote")]
    public async Task Request_without_credentials_returns_401(string method, string call)
    {
        var id = await host.As("ci").CreateAsync();

        using var response = await host.Anonymous().SendAsync(method, $"/api/approvals/{id}{call}");

        await response.ShouldBeProblemAsync(401, "unauthenticated");
        response.Headers.WwwAuthenticate.ShouldHaveSingleItem().Scheme.ShouldBe("Bearer");
    }

    [Theory]
    [InlineData("deadline")]
    [InlineData("created")]
    [InlineData("priority")]
    public async Task Pages_of_a_list_have_no_gap_and_no_repetition(string sort)
    {
        for (var i = 0; i < 5; i++)
        {
            host.World.Now += TimeSpan.FromSeconds(1);
            await host.As("ci").CreateAsync("{\"title\":\"t\",\"timeoutMs\":" + (i == 4 ? "null" : "3600000") + "}");
        }

        var seen = new List<Guid>();
        string? cursor = "";
        while (cursor is not null)
        {
            using var response = await host.As("ann").GetAsync($"/api/approvals/pending?sort={sort}&limit=2&cursor={cursor}");
            var page = await response.JsonAsync();
            seen.AddRange(page.GetProperty("items").EnumerateArray().Select(item => item.GetProperty("id").GetGuid()));
            cursor = page.GetProperty("nextCursor").GetString();
        }

        seen.Count.ShouldBe(5);
        seen.Distinct().Count().ShouldBe(5);
        host.Reader.LastPending!.After.ShouldNotBeNull();
    }

    [Fact]
    public async Task Cursor_is_refused_for_another_list_filter_or_sort_order()
    {
        await host.As("ci").CreateAsync("""{"title":"t"}""");
        await host.As("ci").CreateAsync("""{"title":"t"}""");
        using var first = await host.As("ann").GetAsync("/api/approvals/pending?limit=1");
        var cursor = (await first.JsonAsync()).GetProperty("nextCursor").GetString();

        using var otherLimit = await host.As("ann").GetAsync($"/api/approvals/pending?limit=7&cursor={cursor}");
        using var otherFilter = await host.As("ann").GetAsync($"/api/approvals/pending?priority=high&cursor={cursor}");
        using var otherSort = await host.As("ann").GetAsync($"/api/approvals/pending?sort=created&cursor={cursor}");
        using var otherList = await host.As("ann").GetAsync($"/api/approvals/history?cursor={cursor}");

        otherLimit.StatusCode.ShouldBe(HttpStatusCode.OK);
        await otherFilter.ShouldBeProblemAsync(400, "invalid-request");
        await otherSort.ShouldBeProblemAsync(400, "invalid-request");
        await otherList.ShouldBeProblemAsync(400, "invalid-request");
    }

    [Fact]
    public async Task Own_requests_and_requests_to_vote_on_are_separate_lists()
    {
        using var both = await host.As("ann").GetAsync("/api/approvals/pending?mine=true&own=true");

        (await both.JsonAsync()).GetProperty("errors").GetProperty("own")[0].GetString().ShouldBe("Cannot be combined with mine.");
    }

    [Fact]
    public async Task Filters_reach_the_reader_in_normalized_form()
    {
        using var pending = await host.As("ann").GetAsync("/api/approvals/pending?mine=true&q=Deploy,%20PROD&priority=high&workflowId=w&requester=User:CI&tag=team:a:b&sort=created&limit=7");
        using var history = await host.As("ann").GetAsync("/api/approvals/history?status=rejected&from=2026-01-01&to=2026-02-01T00:00:00%2B02:00&approver=user:bob&sort=oldest&limit=");

        pending.StatusCode.ShouldBe(HttpStatusCode.OK);
        var filter = host.Reader.LastPending!;
        filter.Mine.ShouldBeTrue();
        filter.Words.ShouldBe(["deploy", "prod"]);
        filter.Requester!.Text.ShouldBe("user:ci");
        filter.Tag.ShouldBe("team:a:b");
        filter.Sort.ShouldBe(PendingSort.Created);
        history.StatusCode.ShouldBe(HttpStatusCode.OK);
        host.Reader.LastHistory!.To.ShouldBe(new DateTimeOffset(2026, 1, 31, 22, 0, 0, TimeSpan.Zero));
        host.Reader.LastHistory.Approver!.Text.ShouldBe("user:bob");
        host.Reader.LastHistory.Sort.ShouldBe(HistorySort.Oldest);
    }

    [Theory]
    [InlineData("user:Ann+ci@example.com", "user:ann+ci@example.com")]
    [InlineData("user:ann%2Bci@example.com", "user:ann+ci@example.com")]
    [InlineData("group:Security+Team", "group:security team")]
    public async Task Plus_sign_in_the_address_of_a_query_need_not_be_escaped(string written, string read)
    {
        using var pending = await host.As("ann").GetAsync("/api/approvals/pending?requester=" + written);

        pending.StatusCode.ShouldBe(HttpStatusCode.OK);
        host.Reader.LastPending!.Requester!.Text.ShouldBe(read);
    }

    [Theory]
    [InlineData(200, 200)]
    [InlineData(201, 400)]
    public async Task Tag_of_a_query_is_as_long_as_a_tag_can_be(int length, int status)
    {
        var tag = $"{new string('k', 200)}:{new string('v', length)}";

        using var pending = await host.As("ann").GetAsync("/api/approvals/pending?tag=" + tag);

        ((int)pending.StatusCode).ShouldBe(status);
        (host.Reader.LastPending?.Tag).ShouldBe(status == 200 ? tag : null);
    }

    [Theory]
    [InlineData("2026-02-01T00:00:00%2B02:00")]
    [InlineData("2026-02-01T00:00:00.000000+02:00")]
    [InlineData("2026-01-31T22:00:00.000000001Z")]
    [InlineData("2026-01-31T22:00:00")]
    [InlineData("2026-02-01T00:00+02:00")]
    [InlineData("2026-01-31%2022:00:00.000000%2B00:00")]
    public async Task Times_of_a_query_may_be_written_as_the_usual_libraries_do(string time)
    {
        using var history = await host.As("ann").GetAsync("/api/approvals/history?to=" + time);

        history.StatusCode.ShouldBe(HttpStatusCode.OK);
        host.Reader.LastHistory!.To.ShouldBe(new DateTimeOffset(2026, 1, 31, 22, 0, 0, TimeSpan.Zero));
    }

    [Theory]
    [InlineData("true", true)]
    [InlineData("True", true)]
    [InlineData("False", false)]
    public async Task Flag_of_a_query_may_have_capitals(string flag, bool isMine)
    {
        using var pending = await host.As("ann").GetAsync("/api/approvals/pending?mine=" + flag);

        pending.StatusCode.ShouldBe(HttpStatusCode.OK);
        host.Reader.LastPending!.Mine.ShouldBe(isMine);
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("true", true)]
    [InlineData("False", false)]
    public async Task History_and_statistics_filter_by_automatic_approval_only_on_request(string flag, bool? isAutomatic)
    {
        using var history = await host.As("ann").GetAsync("/api/approvals/history?automatic=" + flag);
        using var statistics = await host.As("audit", "Auditor").GetAsync("/api/approvals/statistics?policy=deploy&automatic=" + flag);

        host.Reader.LastHistory!.IsAutomatic.ShouldBe(isAutomatic);
        host.Reader.LastStatistics!.IsAutomatic.ShouldBe(isAutomatic);
        host.Reader.LastStatistics.Policy.ShouldBe("deploy");
    }

    [Theory]
    [InlineData("", 200)]
    [InlineData("&automatic=false", 400)]
    public async Task History_cursor_of_version_0_5_0_is_valid_only_without_the_automatic_filter(string filter, int status)
    {
        var digest = Cursor.DigestOf("history", null, null, null, null, null, null, null, null, "", HistorySort.Newest);
        var cursor = Cursor.Write(digest, new PageKey(DateTimeOffset.UnixEpoch, null, Guid.Empty));

        using var page = await host.As("ann").GetAsync($"/api/approvals/history?cursor={cursor}{filter}");

        ((int)page.StatusCode).ShouldBe(status);
    }

    [Fact]
    public async Task History_lists_decided_approvals()
    {
        var id = await host.As("ci").CreateAsync("""{"title":"t"}""");
        using var vote = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");

        using var response = await host.As("ann").GetAsync("/api/approvals/history?status=approved");

        var page = await response.JsonAsync();
        page.GetProperty("items")[0].GetProperty("id").GetGuid().ShouldBe(id);
        page.GetProperty("nextCursor").ValueKind.ShouldBe(JsonValueKind.Null);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task History_as_CSV_contains_every_page_and_no_formula()
    {
        for (var i = 0; i < 201; i++)
        {
            var id = await host.As("ci").CreateAsync("""{"title":"=1+1, \"x\""}""");
            using var vote = await host.As("ann").PostAsync($"/api/approvals/{id}/reject", """{"reason":"-2"}""");
        }

        using var response = await host.As("ann").SendAsync("GET", "/api/approvals/history?limit=1", null, ("Accept", "text/csv, */*;q=0.1"));

        response.Content.Headers.ContentType!.MediaType.ShouldBe("text/csv");
        var lines = (await response.Content.ReadAsStringAsync()).Split("\r\n", StringSplitOptions.RemoveEmptyEntries);
        lines.Length.ShouldBe(202);
        lines[0].TrimStart('\ufeff').ShouldStartWith("id,title,status,");
        lines[1].ShouldContain(",\"'=1+1, \"\"x\"\"\",\"rejected\",\"votes\",\"user:ci\",");
        lines[1].ShouldContain(",\"'-2\",");
        (await response.Content.ReadAsByteArrayAsync())[..3].ShouldBe([0xef, 0xbb, 0xbf], "spreadsheets read UTF-8 only with the mark");
    }

    [Theory]
    [InlineData("/api/approvals/pending?requestor=x", "requestor")]
    [InlineData("/api/approvals/pending?mine=true&workflow=w", "workflow")]
    [InlineData("/api/approvals/pending?page=2", "page")]
    [InlineData("/api/approvals/pending?status=pending", "status")]
    [InlineData("/api/approvals/pending?=x", "")]
    [InlineData("/api/approvals/history?state=approved", "state")]
    [InlineData("/api/approvals/history?decidedBy=user:ann", "decidedBy")]
    [InlineData("/api/approvals/0199a0a0-0000-7000-8000-000000000000?verbose", "verbose")]
    [InlineData("/api/approvals/0199a0a0-0000-7000-8000-000000000000/decision?timeout=30", "timeout")]
    [InlineData("/api/approvals/0199a0a0-0000-7000-8000-000000000000/gate?cancel=410", "cancel")]
    [InlineData("/api/approvals/0199a0a0-0000-7000-8000-000000000000/audit?limit=1", "limit")]
    [InlineData("/api/notifications?read=false", "read")]
    [InlineData("/api/preferences?person=ann", "person")]
    public async Task Unknown_query_name_returns_400_and_the_error_names_it(string address, string name)
    {
        using var anonymous = await host.Anonymous().GetAsync(address);
        using var refused = await host.As("ann").GetAsync(address);
        await anonymous.ShouldBeProblemAsync(401, "unauthenticated");
        await refused.ShouldBeProblemAsync(400, "invalid-request");
        (await refused.JsonAsync()).GetProperty("errors").GetProperty(name)[0].GetString()!.ShouldStartWith("Unknown query name; ");
    }

    [Theory]
    [InlineData("?from=2026-01-02&to=2026-01-01", "to")]
    [InlineData("?from=yesterday", "from")]
    public async Task Statistics_over_an_impossible_period_return_400(string query, string field)
    {
        using var refused = await host.As("audit", "Auditor").GetAsync("/api/approvals/statistics" + query);
        await refused.ShouldBeProblemAsync(400, "invalid-request");
        (await refused.JsonAsync()).GetProperty("errors").TryGetProperty(field, out _).ShouldBeTrue(field);
    }

    [Theory]
    [InlineData("")]
    [InlineData("?from=2020-01-01T00:00:00Z")]
    [InlineData("?from=0001-01-01&to=9999-12-31")]
    [InlineData("?from=2026-01-01&to=2026-01-01")]
    public async Task Statistics_over_a_period_of_any_length_are_returned(string query)
    {
        using var answer = await host.As("audit", "Auditor").GetAsync("/api/approvals/statistics" + query);
        ((int)answer.StatusCode).ShouldBe(200, await answer.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Audit_lets_an_auditor_verify_the_hash_chain_and_hides_addresses_from_others()
    {
        var id = await host.As("ci").CreateAsync();
        using var vote = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");

        using var full = await host.As("audit", "Auditor").GetAsync($"/api/approvals/{id}/audit");
        using var bare = await host.As("ann").GetAsync($"/api/approvals/{id}/audit");

        var items = (await full.JsonAsync()).GetProperty("items").EnumerateArray().ToList();
        var rows = items.ConvertAll(item => new JournalRow
        {
            Version = item.GetProperty("version").GetInt32(),
            Type = item.GetProperty("type").GetString()!,
            At = item.GetProperty("at").GetDateTimeOffset(),
            Payload = item.GetProperty("payload").GetString(),
            Record = item.GetProperty("record").GetString()!,
            PrevHash = item.GetProperty("prevHash").GetString()!,
            Hash = item.GetProperty("hash").GetString()!,
            IdempotencyKey = null,
        });
        ChainVerifier.Fault(rows).ShouldBeNull();
        items[1].GetProperty("data").GetProperty("address").GetString().ShouldBe("203.0.113.7");
        items[1].GetProperty("channel").GetString().ShouldBe("api");
        (await bare.Content.ReadAsStringAsync()).ShouldNotContain("203.0.113.7");
        var seen = (await bare.JsonAsync()).GetProperty("items")[1];
        seen.GetProperty("actor").GetString().ShouldBe("user:ann");
        // The salt is hidden too, because with it a reader could hash every possible address and compare it with the hash in the record.
        seen.GetProperty("data").GetProperty("salt").ValueKind.ShouldBe(JsonValueKind.Null);
        items[1].GetProperty("data").GetProperty("salt").GetString().ShouldBe("salt");
    }

    [Fact]
    public async Task Statistics_are_for_auditors_and_operators()
    {
        using var approver = await host.As("ann").GetAsync("/api/approvals/statistics");
        using var auditor = await host.As("audit", "Auditor").GetAsync("/api/approvals/statistics?from=2026-01-01T00:00:00Z");

        await approver.ShouldBeProblemAsync(403, "forbidden");
        var figures = await auditor.JsonAsync();
        figures.GetProperty("timeToDecisionMs").GetProperty("p95").GetDouble().ShouldBe(2);
        figures.GetProperty("perApprover")[0].GetProperty("approver").GetString().ShouldBe("user:ann");
        figures.GetProperty("byOutcome").GetProperty("pending").GetInt64().ShouldBe(1);
    }

    [Fact]
    public async Task Database_outage_returns_503_and_an_unexpected_error_returns_500_without_details()
    {
        var id = await host.As("ci").CreateAsync();
        host.World.Failure = new JournalUnavailableException("down");
        using var down = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");
        host.World.Failure = new JournalOverloadedException("full");
        using var full = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");
        host.World.Failure = new InvalidOperationException("secret detail");
        using var broken = await host.As("ann").GetAsync($"/api/approvals/{id}");

        await down.ShouldBeProblemAsync(503, "unavailable");
        down.Headers.RetryAfter.ShouldNotBeNull();
        await full.ShouldBeProblemAsync(503, "unavailable");
        full.Headers.RetryAfter!.Delta.ShouldBe(TimeSpan.FromSeconds(1));
        await broken.ShouldBeProblemAsync(500, "internal-error");
        (await broken.Content.ReadAsStringAsync()).ShouldNotContain("secret");
        host.Log.Errors.ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Query_that_takes_too_long_is_answered_with_the_advice_to_ask_for_less()
    {
        host.World.Failure = new JournalUnavailableException("slow", new PostgresException("canceling statement due to statement timeout", "ERROR", "ERROR", PostgresErrorCodes.QueryCanceled));
        using var list = await host.As("audit", "Auditor").GetAsync("/api/approvals/history");
        await list.ShouldBeProblemAsync(503, "unavailable");
        (await list.JsonAsync()).GetProperty("detail").GetString().ShouldNotBeNull().ShouldContain("add filters or choose a shorter time range");
        using var statistics = await host.As("audit", "Auditor").GetAsync("/api/approvals/statistics");
        await statistics.ShouldBeProblemAsync(400, "invalid-request");
        (await statistics.JsonAsync()).GetProperty("errors").GetProperty("from")[0].GetString().ShouldNotBeNull().ShouldContain("The statistics query timed out. Choose a shorter time range.");
    }

    public void Dispose() => host.Dispose();
}
