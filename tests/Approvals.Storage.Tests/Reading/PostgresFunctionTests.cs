using System.Text.Json;
using Approvals.Application.Reading;
using Approvals.Application.Statistics;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Reading;

/// <summary>The SQL functions for users of the database give the same results as the service.</summary>
[Collection(SeededPostgres.Name)]
[Trait("Tier", "CI")]
public sealed class PostgresFunctionTests(SeededPostgres seeded)
{
    [Theory]
    [InlineData("p1@example.com", "g1")]
    [InlineData("user:p2@example.com", "group:g0")]
    [InlineData("User:P3@Example.com", "G2")]
    [InlineData("p4@example.com", null)]
    public async Task Pending_approvals_function_returns_the_inbox_of_the_user(string user, string? group)
    {
        var name = user.Contains(':', StringComparison.Ordinal) ? Principal.Parse(user) : Principal.User(user);
        Principal[] groups = group is null ? [] : [group.Contains(':', StringComparison.Ordinal) ? Principal.Parse(group) : Principal.Group(group)];
        var inbox = await seeded.Services.GetRequiredService<IApprovalReader>().PendingAsync(
            new Caller(name, groups, Roles.Approver), new PendingFilter { Mine = true, Sort = PendingSort.Deadline, Limit = 1000 }, default);
        var listed = await seeded.Database.QueryAsync(
            $"SELECT id FROM get_user_pending_approvals('{user}'{(group is null ? "" : $", ARRAY['{group}']")})");
        listed.Select(row => (Guid)row[0]!).ShouldBe(inbox.Items.Select(approval => approval.Id));
        listed.ShouldNotBeEmpty();
    }

    [Theory]
    [InlineData("user:Stra\u00dfe", "user:stra\u00dfe")]
    [InlineData("user:\u03a3\u03c4\u03ad\u03bb\u03b9\u03bf\u03c2", "user:\u03c3\u03c4\u03ad\u03bb\u03b9\u03bf\u03c3")]
    [InlineData("user:Zo\u0065\u0308", "user:zo\u00eb")]
    [InlineData("group:A\u030aSA", "group:\u00e5sa")]
    [InlineData("GROUP:Security Team", "group:security team")]
    [InlineData("group:\u017ftaff", "group:staff")]
    [InlineData("group:CN=Security Team,OU=Groups,DC=example,DC=com", "group:cn=security team,ou=groups,dc=example,dc=com")]
    public async Task Name_is_normalized_as_in_the_service(string written, string kept)
    {
        Principal.Parse(written).Text.ShouldBe(kept);
        (await seeded.Database.QueryAsync($"SELECT approval_fold('{written}')"))[0][0].ShouldBe(kept);
    }

    [Fact]
    public async Task Every_letter_is_normalized_as_in_the_service()
    {
        var names = Enumerable.Range(0x41, 0x1FFFF - 0x41).Where(code => code is < 0xD800 or > 0xDFFF)
            .Select(char.ConvertFromUtf32).Select(letter => "x" + letter).Where(name => Principal.TryParse("user:" + name, out _) && !name.Contains('\'', StringComparison.Ordinal)).ToList();
        names.Count.ShouldBeGreaterThan(50_000);
        // Fifty names are folded together, because the function looks up every character in a long list, also those of "user:". The x keeps each letter
        // apart from the one before, so that the result is the same as for each name alone.
        foreach (var groups in names.Chunk(50).Chunk(400))
        {
            var folded = await seeded.Database.QueryAsync(
                $"SELECT approval_fold(names) FROM unnest(ARRAY[{string.Join(',', groups.Select(group => $"'{string.Concat(group)}'"))}]) WITH ORDINALITY AS given (names, place) ORDER BY place");
            folded.Select(row => (string)row[0]!).ShouldBe(groups.Select(group => string.Concat(group.Select(name => Principal.User(name).Name))));
        }
    }

    [Theory]
    [InlineData("p1@EXAMPLE.com", "G1")]
    [InlineData("User:P1@Example.com", "Group:g1")]
    public async Task Pending_approvals_function_accepts_every_spelling_of_a_name(string user, string group)
    {
        async Task<IReadOnlyList<object?>> Listed(string name, string held) =>
            [.. (await seeded.Database.QueryAsync($"SELECT id FROM get_user_pending_approvals('{name}', ARRAY['{held}'])")).Select(row => row[0])];
        (await Listed(user, group)).ShouldBe(await Listed("p1@example.com", "g1"));
        (await Listed(user, group)).ShouldNotBeEmpty();
    }

    [Fact]
    public async Task Timeout_function_uses_the_clock_of_the_database()
    {
        var overdue = seeded.Approvals.OfType<Approval.Pending>().First(approval => approval.Deadline is not null);
        var endless = seeded.Approvals.OfType<Approval.Pending>().First(approval => approval.Deadline is null);
        var decided = seeded.Approvals.OfType<Approval.Decided>().First();
        (await TimedOut(overdue.Id)).ShouldBe(overdue.Deadline < DateTimeOffset.FromUnixTimeMilliseconds(TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds()));
        (await TimedOut(endless.Id)).ShouldBe(false);
        (await TimedOut(decided.Id)).ShouldBe(false);
        (await TimedOut(Guid.CreateVersion7())).ShouldBeNull();
    }

    [Fact]
    public async Task Statistics_function_includes_the_start_and_excludes_the_end()
    {
        var created = seeded.Approvals.Select(approval => approval.CreatedAt).Order().ToList();
        var (start, end) = (created[50], created[90]);
        var rows = await seeded.Database.QueryAsync(
            $"SELECT total FROM get_approval_statistics('{start:O}', '{end:O}') UNION ALL SELECT total FROM get_approval_statistics()");
        rows.Select(row => (long)row[0]!).Order().ShouldBe([created.Count(at => at >= start && at < end), created.Count]);
    }

    [Fact]
    public async Task Statistics_function_returns_exactly_the_figures_of_the_service()
    {
        var report = await seeded.Services.GetRequiredService<IApprovalReader>().StatisticsAsync(new(), default);

        var figures = (await seeded.Database.QueryAsync(
            """
            SELECT timeout_rate, escalation_rate, time_to_decision_ms::text, per_workflow::text, per_approver::text,
              by_outcome::text, by_cause::text
            FROM get_approval_statistics()
            """))[0];

        report.TimeoutRate.ShouldBe((double)figures[0]!);
        report.EscalationRate.ShouldBe((double)figures[1]!);
        report.TimeToDecisionMs.ShouldBe(Read<DurationStatistics>(2));
        report.PerWorkflow.ShouldBe(Read<List<WorkflowStatistics>>(3));
        report.PerApprover.ShouldBe(Read<List<ApproverStatistics>>(4));
        report.ByOutcome.ShouldBe(Read<Dictionary<string, long>>(5), ignoreOrder: true);
        report.ByCause.ShouldBe(Read<Dictionary<string, long>>(6), ignoreOrder: true);

        T Read<T>(int column) => JsonSerializer.Deserialize<T>((string)figures[column]!, JsonSerializerOptions.Web)!;
    }

    private async Task<bool?> TimedOut(Guid id) => (bool?)(await seeded.Database.QueryAsync($"SELECT check_approval_timeout('{id}')"))[0][0];
}
