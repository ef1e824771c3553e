using System.Globalization;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage.Migrations;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Migrations;

/// <summary>The server and the upgrade write the same columns, and the upgrade leaves nothing that reads the JSON of a request.</summary>
public abstract class RequestColumnsContract : CommandContract
{
    /// <summary>The last migration of version 0.6.0.</summary>
    protected const int WithoutColumns = 56;

    private const string Columns = """
        context_key, files_key, policy_name, job_id, initiator, concurrency, group_key, order_at, valid_for_ms, window_end,
        is_administration, excludes_reset_accounts
        """;

    private static readonly Principal Ida = Principal.User("ida@example.com");

    private static readonly string?[] Names =
    [
        null, null, "production", "", "é \"ü\" 😀", @"a\u0000b", @"\\ud800\", "\"concurrency\":\"x\"", "12", "true", "\u2028\ufffd",
        $"job-{new string('a', 64)}", $"job-{new string('A', 64)}", $"job-{new string('a', 63)}",
    ];

    private static readonly string[] Contexts =
    [
        "{}",
        """{"zero":"\u0000","backslash":"\\u0000","both":"\\\u0000","pair":"\ud83d\ude00"}""",
        """{"policy":{"name":"x"},"concurrency":"x","jobId":"x","validForMs":1,"windowEnd":"x","administration":{},"initiator":"x"}""",
        """{"nested":{"commandFiles":[1]},"text":"\"commandFiles\":[]","excludesResetAccounts":true,"contextHash":"x"}""",
        """{"commandFiles":[{"name":"a.sql","content":"DROP TABLE a;\n-- \u0000 \\u0000 \\ é \u00e9 \ud83d\ude00 😀 \/"}]}""",
        "{ \"commandFiles\" :\t[ {\r\n \"size\" : 1.50e1 } , null ] }",
        """{"command\u0046iles":"text"}""",
        """{"commandFiles":null}""",
    ];

    protected ISchema Schema => Services.GetRequiredService<ISchema>();

    /// <summary>Selects the name and the definition of each index and trigger of <c>approval_requests</c>.</summary>
    protected abstract string ObjectsSql { get; }

    [Fact]
    public async Task Upgrade_computes_the_values_that_the_server_writes()
    {
        await CreateVariedAsync(ColumnFill.MaxRows + 50);
        var written = await ValuesAsync();
        foreach (var column in Columns.Split(',', StringSplitOptions.TrimEntries))
            (await CountAsync($"{column} IS NOT NULL")).ShouldBePositive(column);

        await Database.UseSchemaAsync(WithoutColumns);
        await Schema.PrepareAsync(default);
        (await ValuesAsync()).ShouldBe(written);
    }

    [Fact]
    public async Task Nothing_reads_the_json_of_a_request_in_a_new_database() => (await JsonReadersAsync()).ShouldBeEmpty();

    [Theory]
    [InlineData(34)]
    [InlineData(WithoutColumns)]
    [InlineData(ColumnFill.Version)]
    public async Task Upgrade_drops_the_triggers_and_indexes_that_read_the_json_after_the_fill(int from)
    {
        await ApprovedAsync();
        await Database.UseSchemaAsync(from);

        await Schema.PrepareAsync(default);
        await Services.FinishRebuildsAsync();

        (await CountAsync("concurrency = 'ida'")).ShouldBe(1);
        (await JsonReadersAsync()).ShouldBeEmpty();
    }

    [Fact]
    public async Task Erasure_leaves_no_personal_data_in_the_columns()
    {
        var id = await ApprovedAsync();
        const string HasData = "initiator = 'user:ida@example.com' OR coalesce(concurrency, group_key, files_key) IS NOT NULL";
        (await CountAsync(HasData)).ShouldBe(1);

        await RunAsync(id, new ApprovalCommand.Erase(Some.Operator, "Requested", Ida));

        (await CountAsync(HasData)).ShouldBe(0);
    }

    [Fact]
    public async Task Interrupted_upgrade_is_reported_and_resumes_where_it_stopped()
    {
        const int Total = 2 * ColumnFill.MaxRows + 10;
        var now = await NowAsync();
        await AppendAllAsync(Enumerable.Range(0, Total).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now)));
        await Database.UseSchemaAsync(WithoutColumns);
        using var stop = new CancellationTokenSource();

        await Should.ThrowAsync<OperationCanceledException>(Schema.PrepareAsync(stop.Token, (_, _) => stop.Cancel()));

        (await Schema.CompareAsync(default)).Missing.ShouldBe([$"request columns ({ColumnFill.MaxRows} of {Total} requests filled)"]);
        (await JsonReadersAsync()).ShouldContain("approval_requests_fill");
        var reports = new List<string>();
        var resumed = await Schema.PrepareAsync(default, (count, what) => reports.Add($"{count} {what}"));
        resumed.Missing.ShouldBe([ColumnFill.Name]);
        reports.Take(2).ShouldBe([$"{2 * ColumnFill.MaxRows} of {Total} requests filled", $"{Total} of {Total} requests filled"]);
        (await CountAsync("context_key IS NULL")).ShouldBe(0);
        (await Schema.CompareAsync(default)).IsNone.ShouldBeTrue();
    }

    [Fact]
    public async Task Upgrade_finds_the_newest_start_of_each_group()
    {
        var id = await ApprovedAsync();
        await RunAsync(id, new ApprovalCommand.Start(Some.Requester, "run"));
        await Database.UseSchemaAsync(WithoutColumns);

        await Schema.PrepareAsync(default);

        (await Database.QueryAsync("SELECT CAST(newest_id AS text) FROM start_groups")).ShouldHaveSingleItem()[0].ShouldBe(id.ToString());
    }

    protected async Task<List<string>> JsonReadersAsync()
    {
        var objects = await Database.QueryAsync(ObjectsSql);
        return [.. objects.Where(row => row[1] is string sql && IsReader(sql)).Select(row => (string)row[0]!)];

        static bool IsReader(string sql) => StoredJson.IsReadBy(sql) || sql.Contains("approval_requests_fill", StringComparison.Ordinal);
    }

    protected async Task<long> CountAsync(string condition) =>
        (long)(await Database.QueryAsync($"SELECT count(*) FROM approval_requests WHERE {condition}"))[0][0]!;

    protected async Task<Guid> ApprovedAsync()
    {
        var request = Some.Request(min: 1) with { Initiator = Ida, Concurrency = "ida", Context = new RawJson(Contexts[4]) };
        var created = await RunAsync(Guid.CreateVersion7(), Some.Create(request));
        return (await RunAsync(created.Id, Some.Approve(Some.Ann))).Id;
    }

    private static ApprovalRequest Varied(Random random, DateTimeOffset now)
    {
        return Some.Request(min: 1) with
        {
            Context = new RawJson(OneOf(Contexts)),
            ContextHash = OneOf($"sha256:{random.GetHexString(64, lowercase: true)}", "sha256:ab", ""),
            WorkflowId = OneOf(Names),
            JobId = OneOf(Names),
            Concurrency = OneOf(Names),
            SharesConcurrency = OneOf(true, false),
            Policy = OneOf(null, new PolicyReference("deploy", 3)),
            Initiator = OneOf(null, Ida, Principal.User("zoë")),
            Description = OneOf(null, "\0", @"\ud800 \u0000"),
            OrderTimeMs = OneOf<long?>(null, now.ToUnixTimeMilliseconds() + random.Next(1_000_000)),
            ValidForMs = OneOf<long?>(null, 1, 315_360_000_000),
            WindowEnd = OneOf<DateTimeOffset?>(null, now.AddDays(1).AddTicks(random.Next()).ToOffset(TimeSpan.FromHours(2))),
            Administration = OneOf(null, null, new AdministrationMark("digest")),
            ExcludesResetAccounts = OneOf(true, false),
        };

        T OneOf<T>(params T[] values) => values[random.Next(values.Length)];
    }

    /// <summary>Half are then cancelled and erased, with or without a person, or get a pseudonym.</summary>
    private async Task CreateVariedAsync(int count)
    {
        var (random, now) = (new Random(145), await NowAsync());
        var created = Enumerable.Range(0, count)
            .Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Varied(random, now))))
            .ToList();
        await AppendAllAsync(created);
        ApprovalCommand[] rewrites =
        [
            new ApprovalCommand.Erase(Some.Operator, "Requested"),
            new ApprovalCommand.Erase(Some.Operator, "Requested", Ida),
            new ApprovalCommand.Erase(Some.Operator, "Requested", Some.Requester.Self),
            new ApprovalCommand.Pseudonymize(Some.Operator, Ida, Principal.User("former-1")),
            new ApprovalCommand.Pseudonymize(Some.Operator, Some.Requester.Self, Principal.User("former-2")),
        ];
        var cancelled = created.Take(count / 2).Select(entry => CommandSteps.Next(entry.After, now, Some.Cancel())).ToList();
        await AppendAllAsync(cancelled);
        await AppendAllAsync(cancelled.Select((entry, i) => CommandSteps.Next(entry.After, now, rewrites[i % rewrites.Length])));
    }

    private async Task<List<string>> ValuesAsync()
    {
        var rows = await Database.QueryAsync($"SELECT id, {Columns} FROM approval_requests ORDER BY id");
        return [.. rows.Select(row => string.Join('|', row.Select(TextOf)))];

        static string? TextOf(object? value) => value switch
        {
            null => "(null)",
            DateTime time => time.ToString("O", CultureInfo.InvariantCulture),
            _ => Convert.ToString(value, CultureInfo.InvariantCulture),
        };
    }
}
