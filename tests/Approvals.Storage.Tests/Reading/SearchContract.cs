using Approvals.Application.Access;
using Approvals.Application.Journal;
using Approvals.Application.Preferences;
using Approvals.Application.Reading;
using Approvals.Domain.Highlights;
using Approvals.Domain.Json;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Search;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Reading;

/// <summary>Which approvals a search finds. The results are the same on both databases.</summary>
public abstract class SearchContract : JournalContract
{
    private static readonly string[] Titles =
    [
        "a_b", "axb", "a b", "a-b", "1.2.3", "1x2x3", "1.20.3", "v1.2.3", "naïve", "Straße", "strasse", "日本語のタイトル", "日本の本語学", "Deploy 100% of payments-api",
        "Deploy 1000 nodes", "İstanbul", "Diyarbakır", "ΟΔΥΣΣΕΥΣ", "Οδυσσεύς", "การอนุมัติ", "mail ann.lee@example.com", "read /etc/passwd", "it's O'Brien", "back\\slash",
        "C++ and C#", "Tür zu", "Łódź", "smørrebrød", "ﬁnance", "Ｆｕｌｌ width", "がっこう", "かっこう", "ملفّ", "שָׁלוֹם", "ёлка", "CHG-4711", "“quoted”", "café (Ω)",
        "zero\u200bwidth", "build #42; stage", "Zoë\u2019s e\u2011mail",
    ];

    /// <summary>Search texts, and the titles that each of them finds.</summary>
    private static readonly (string Search, string[] Found)[] Cases =
    [
        ("a_b", ["a_b"]),
        ("A_B", ["a_b"]),
        ("a-b", ["a-b"]),
        ("a b", ["a_b", "a b", "a-b"]),
        ("1.2.3", ["1.2.3"]),
        ("1.2", ["1.2.3", "1.20.3"]),
        ("v1.2.3", ["v1.2.3"]),
        ("2.3", ["1.2.3", "v1.2.3"]),
        ("naive", ["naïve"]),
        ("NAÏVE", ["naïve"]),
        ("nai\u0308ve", ["naïve"]),
        ("STRASSE", ["Straße", "strasse"]),
        ("straße", ["Straße", "strasse"]),
        ("STRAẞE", ["Straße", "strasse"]),
        ("本語", ["日本語のタイトル", "日本の本語学"]),
        ("日本語", ["日本語のタイトル"]),
        ("タイトル", ["日本語のタイトル"]),
        ("日本語のタイトル", ["日本語のタイトル"]),
        ("日本タイトル", []),
        ("ﾀｲﾄﾙ", ["日本語のタイトル"]),
        ("が", ["がっこう"]),
        ("か", ["かっこう"]),
        ("อนุมัติ", ["การอนุมัติ"]),
        ("มัติ", ["การอนุมัติ"]),
        ("istanbul", ["İstanbul"]),
        ("ISTANBUL", ["İstanbul"]),
        ("diyarbakir", ["Diyarbakır"]),
        ("DİYARBAKIR", ["Diyarbakır"]),
        ("οδυσσευς", ["ΟΔΥΣΣΕΥΣ", "Οδυσσεύς"]),
        ("ΟΔΥΣΣΕΎΣ", ["ΟΔΥΣΣΕΥΣ", "Οδυσσεύς"]),
        ("100%", ["Deploy 100% of payments-api"]),
        ("100", ["Deploy 100% of payments-api", "Deploy 1000 nodes"]),
        ("%", []),
        ("_", []),
        ("de%oy", []),
        ("d_ploy", []),
        ("payments-api", ["Deploy 100% of payments-api"]),
        ("api", ["Deploy 100% of payments-api"]),
        ("pay deploy", ["Deploy 100% of payments-api"]),
        ("ann.lee@example.com", ["mail ann.lee@example.com"]),
        ("example.com", ["mail ann.lee@example.com"]),
        ("ann.lee@other.com", []),
        ("/etc/passwd", ["read /etc/passwd"]),
        ("passwd", ["read /etc/passwd"]),
        ("etc\\passwd", []),
        ("O'Brien", ["it's O'Brien"]),
        ("o'b", ["it's O'Brien"]),
        ("back\\slash", ["back\\slash"]),
        ("' OR 1=1 --", []),
        ("a':* | b", []),
        ("C++", ["C++ and C#"]),
        ("C#", ["C++ and C#"]),
        ("tur", ["Tür zu"]),
        ("lodz", ["Łódź"]),
        ("smorrebrod", ["smørrebrød"]),
        ("finance", ["ﬁnance"]),
        ("full", ["Ｆｕｌｌ width"]),
        ("ملف", ["ملفّ"]),
        ("שלום", ["שָׁלוֹם"]),
        ("елка", ["ёлка"]),
        ("4711", ["CHG-4711"]),
        ("chg-47", ["CHG-4711"]),
        ("quoted", ["“quoted”"]),
        ("\u201equoted\u201c", ["“quoted”"]),
        ("zoe's", ["Zoë\u2019s e\u2011mail"]),
        ("Zoë\u2019s", ["Zoë\u2019s e\u2011mail"]),
        ("e-mail", ["Zoë\u2019s e\u2011mail"]),
        ("cafe, ω.", ["café (Ω)"]),
        ("zerowidth", ["zero\u200bwidth"]),
        ("#42", ["build #42; stage"]),
        ("42;", ["build #42; stage"]),
        ("uild", []),
        ("nowhere", []),
    ];

    [Fact]
    public async Task Search_finds_exactly_the_matching_titles_and_descriptions()
    {
        var now = await NowAsync();
        var byTitle = Titles.Select((title, i) => CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Bare with { Title = title }, $"t{i}"))).ToList();
        foreach (var entry in byTitle)
            await CreatedAsync(entry);
        foreach (var (search, found) in Cases)
            (await FindAsync(search)).Order(StringComparer.Ordinal).ShouldBe(found.Order(StringComparer.Ordinal), $"looking for {search}");
        await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Bare with { Title = "Plain", Description = "first line\n- 日本語\n\tthen v9.8.7" })));
        foreach (var search in new[] { "v9.8", "本語", "first then", "plain line" })
            (await FindAsync(search)).ShouldContain("Plain", $"looking for {search}");
    }

    [Fact]
    public async Task Search_finds_workflow_job_tag_link_and_id()
    {
        var entry = CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(Some.Request() with
        {
            Title = "Labelled",
            Description = null,
            WorkflowId = "nightly-export",
            JobId = "job-8812",
            Tags = new Dictionary<string, string>(StringComparer.Ordinal) { ["team"] = "ledger" },
            Link = "https://ci.company.com/runs/99017",
        }));
        var id = (await CreatedAsync(entry)).Id;
        await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(Some.Request() with { Title = "Another" }, "another")));
        foreach (var search in new[] { "nightly", "export", "job-88", "8812", "ledger", "team:led", "https://ci.company.com/runs/99017", "99017", id.ToString(), $"https://approvals.company.com/approvals/{id}", $"labelled {id}" })
            (await FindAsync(search)).ShouldBe(["Labelled"], $"looking for {search}");
        foreach (var search in new[] { Guid.CreateVersion7().ToString(), $"another {id}", $"{id} {Guid.CreateVersion7()}" })
            (await FindAsync(search)).ShouldBeEmpty($"looking for {search}");
    }

    [Fact]
    public async Task Highlighted_value_with_a_null_character_is_stored_and_found()
    {
        var request = Bare with
        {
            Title = "Plain",
            Context = new RawJson("""{"files":"first\u0000second"}"""),
            Highlights = [new Highlight { Path = "/files", Label = "Files", Kind = HighlightKind.Text }],
        };

        await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(request)));

        (await FindAsync("first second")).ShouldBe(["Plain"]);
    }

    [Fact]
    public async Task Search_finds_a_text_of_the_maximum_length_by_its_beginning()
    {
        var now = await NowAsync();
        foreach (var (i, text) in new[] { "日本語の", "a.b-", "word ", "x", "ก่" }.Index())
        {
            var longest = string.Concat(Enumerable.Repeat(text, 256 * 1024 / text.Length).Select((part, n) => n % 7 == 0 ? part + (char)('a' + (n / 7 % 26)) : part))[..(256 * 1024)];
            var entry = CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request() with { Title = $"Long {i}", Description = longest }, $"l{i}"));
            await CreatedAsync(entry);
            (await FindAsync(longest[..40])).ShouldContain($"Long {i}");
        }
    }

    [Fact]
    public async Task Search_for_a_text_longer_than_an_indexed_word_finds_only_the_matching_title()
    {
        var now = await NowAsync();
        var (one, other) = ("東京都庁舎改修工事の承認依頼書", "東京都庁舎改修工事の否認依頼書");
        var (path, elsewhere) = ($"/srv/{new string('x', 60)}/one/file", $"/srv/{new string('x', 60)}/two/file");
        foreach (var title in new[] { one, other, path, elsewhere })
            await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request() with { Title = title })));
        (await FindAsync(one)).ShouldBe([one]);
        (await FindAsync(path)).ShouldBe([path]);
    }

    [Fact]
    public async Task Tag_is_found_as_it_is_written_wherever_its_key_ends()
    {
        var now = await NowAsync();
        var (key, value) = (new string('k', 200), new string('v', 200));
        foreach (var (title, name, text) in new[] { ("value", "a", "b:c"), ("key", "a:b", "c"), ("shorter", "a", "b"), ("start", ":a", "b"), ("longest", key, value) })
        {
            var tags = new Dictionary<string, string>(StringComparer.Ordinal) { [name] = text };
            await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), now, Some.Create(Some.Request() with { Title = title, Tags = tags }, title)));
        }

        var reader = Services.GetRequiredService<IApprovalReader>();
        foreach (var (tag, found) in ((string, string[])[])[("a:b:c", ["key", "value"]), ("a:b", ["shorter"]), (":a:b", ["start"]), ("b:c", []), ($"{key}:{value}", ["longest"])])
        {
            var page = await reader.PendingAsync(Some.Ann, new PendingFilter { Tag = tag, Sort = PendingSort.Created, Limit = 200 }, default);
            page.Items.Select(approval => approval.Request.Title).Order(StringComparer.Ordinal).ShouldBe(found, ignoreOrder: false, $"looking for {tag}");
        }
    }

    [Fact]
    public async Task Search_index_of_an_older_version_is_rebuilt_without_erased_approvals()
    {
        var kept = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(Bare with { Title = "payments-api v1.2.3" })));
        var erased = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(Some.Request() with { Title = "gone", Description = null }, "gone")));
        await Database.QueryAsync($"DELETE FROM approval_search WHERE approval_id = {Database.Literal(erased.Id)}");
        await Database.QueryAsync(OldIndex(kept.Id));
        await Database.QueryAsync("UPDATE approval_search_version SET version = 0");
        (await FindAsync("v1.2.3")).ShouldBeEmpty();
        await Services.FinishRebuildsAsync();
        (await FindAsync("v1.2.3")).ShouldBe([kept.Request.Title]);
        (await FindAsync("gone")).ShouldBeEmpty();
    }

    [Fact]
    public async Task Search_index_of_a_newer_version_stays_when_an_older_program_starts()
    {
        var created = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(Bare with { Title = "payments-api v1.2.3" })));
        await Database.QueryAsync(OldIndex(created.Id));
        await Database.QueryAsync("UPDATE approval_search_version SET version = 9999");
        await Services.GetRequiredService<ISchema>().PrepareAsync(default);
        await Services.FinishRebuildsAsync();
        (await FindAsync("v1.2.3")).ShouldBeEmpty();
        // The next test may use the same database.
        await Database.QueryAsync($"UPDATE approval_search_version SET version = {SearchWords.Version}");
    }

    [Fact]
    public async Task Out_of_office_periods_are_read_until_they_end()
    {
        var store = Services.GetRequiredService<IPreferenceStore>();
        var now = await NowAsync();
        await store.PutAsync(Principal.User("ended"), OutOfOffice(now.AddDays(-9), now.AddDays(-1)), default);
        await store.PutAsync(Principal.User("away"), OutOfOffice(now.AddDays(-1), now.AddDays(1)), default);
        await store.PutAsync(Principal.User("soon"), OutOfOffice(now.AddDays(3), now.AddDays(9)), default);
        await store.PutAsync(Principal.User("back"), OutOfOffice(now.AddDays(-1), now.AddDays(1)), default);
        await store.PutAsync(Principal.User("back"), PersonalPreferences.None, default);
        (await Services.GetRequiredService<IAccessStore>().OutOfOfficeUsersAsync(approversOnly: true)).Select(person => person.Name).Order(StringComparer.Ordinal).ShouldBe(["away", "soon"]);
        (await Database.QueryAsync("SELECT count(*) FROM user_preferences WHERE away_until IS NOT NULL"))[0][0]!.ToString().ShouldBe("3");
    }

    /// <summary>A request that is found by nothing but its title.</summary>
    private static ApprovalRequest Bare => Some.Request() with { Description = null, WorkflowId = null, Tags = new Dictionary<string, string>(StringComparer.Ordinal) };

    /// <summary>SQL that writes the search index of an older version, in which a word did not include the text after it.</summary>
    protected abstract string OldIndex(Guid id);

    private static PersonalPreferences OutOfOffice(DateTimeOffset from, DateTimeOffset to) => PersonalPreferences.None with { OutOfOffice = new OutOfOfficePeriod(from, to, "user:bob") };

    private async Task<List<string>> FindAsync(string search)
    {
        IReadOnlyList<string> words = SearchWords.Terms(search) is { Count: > 0 } terms ? terms : [search];
        var reader = Services.GetRequiredService<IApprovalReader>();
        var seen = new List<IReadOnlyList<string>>();
        // Both callers are tried, because the reader has another query for a caller who may read everything.
        foreach (var caller in new[] { Some.Person("aud", Roles.Auditor), Some.Ann })
        {
            var found = await reader.PendingAsync(caller, new PendingFilter { Words = words, Sort = PendingSort.Created, Limit = 200 }, default);
            seen.Add([.. found.Items.Select(approval => approval.Request.Title)]);
        }

        seen[1].ShouldBe(seen[0], $"looking for {search}");
        return [.. seen[0]];
    }
}
