using System.Globalization;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using Xunit.Abstractions;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Review;

/// <summary>The page of the largest request that the service accepts has the same limits as any other page.</summary>
[Collection(OnAnotherSite.Name)]
[Trait("Tier", "Release")]
public sealed class LongPageTests(SqliteTestSite site, ITestOutputHelper output)
{
    private static readonly ParallelOptions SixteenAtOnce = new() { MaxDegreeOfParallelism = 16 };

    private const int MaxHeight = 6_000;
    private const int MaxBytes = 1_000_000;

    [Fact]
    public async Task Page_of_the_largest_request_is_short_and_small_and_links_to_all_of_its_content()
    {
        var id = await SeedAsync();
        await using var ada = await Person.SignInAsync(site, "ada@example.com", roles: "requester,approver,auditor,operator", path: null);
        await ada.Page.SetViewportSizeAsync(1440, 900);
        var answer = (await ada.Page.GotoAsync($"{ada.Url}/approvals/{id}"))!;
        answer.Status.ShouldBe(200);
        var bytes = (await answer.BodyAsync()).Length;
        var height = await HeightAsync(ada);
        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{height} px at 1440, {bytes} bytes"));
        height.ShouldBeLessThan(MaxHeight);
        bytes.ShouldBeLessThan(MaxBytes);
        await Expect(ada.Page.Locator("summary", new() { HasText = "first 100 of 8,000 values" })).ToBeVisibleAsync();
        await Expect(ada.Page.Locator("summary", new() { HasText = "18 later stages" })).ToHaveCountAsync(1);
        await Expect(ada.Page.Locator("summary", new() { HasText = "50 optional fields" })).ToBeVisibleAsync();
        await Expect(ada.Page.GetByText("Showing the latest 20 of")).ToBeVisibleAsync();
        // The decision leaves half of the height to read, whatever it asks for.
        (await ada.Page.Locator(".bar").BoundingBoxAsync())!.Height.ShouldBeLessThan(400);
        (await ada.Page.Locator("tr.changed").CountAsync()).ShouldBe(1);
        (await ada.Page.Locator("details tr.changed").CountAsync()).ShouldBe(0);

        var faults = new List<string>();
        foreach (var path in new[] { "", "/context", "/context?at=%2Flog", "/timeline" })
        {
            // The first one is open already.
            if (path.Length > 0)
                await ada.OpenAsync($"/approvals/{id}{path}");
            await ada.Page.EvaluateAsync("document.querySelectorAll('details').forEach(element => element.open = true)");
            foreach (var width in new[] { 320, 390, 768, 1440 })
            {
                await ada.Page.SetViewportSizeAsync(width, 900);
                if (await ada.Page.EvaluateAsync<int>("document.documentElement.scrollWidth - innerWidth") is > 0 and var wide)
                    faults.Add($"{path} at {width} is {wide} pixels too wide");
            }

            // Checked as it opens, because axe needs half a minute for all that can be unfolded here, and EveryPageTests check the same parts on another page.
            // What is folded is emptied unless it can be referred to, because axe reads it again and again without checking it.
            await ada.Page.EvaluateAsync(
                """
                document.querySelectorAll("details").forEach(element => element.open = false);
                document.querySelectorAll("details > :not(summary):not([id]):not(:has([id]))").forEach(element => element.replaceChildren());
                """);
            faults.AddRange(await ada.ViolationsAsync(path));
        }

        faults.ShouldBeEmpty();
        ada.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Page_without_JavaScript_opens_folded_parts_and_searches_the_context()
    {
        var id = await site.AskAsync(new { title = "Deploy", approvers = new[] { "user:ada@example.com" }, context = Enumerable.Range(0, 500).ToDictionary(key => $"k{key:0000}", key => key == 400 ? new string('x', 5_000) + " needle" : "value") });
        await using var ada = await Person.SignInAsync(site, "ada@example.com", new() { JavaScriptEnabled = false }, path: $"/approvals/{id}");
        await ada.Page.Locator("summary", new() { HasText = "first 100 of 500 values" }).ClickAsync();
        await ada.Page.GetByRole(AriaRole.Link, new() { Name = "View and search all 500" }).ClickAsync();
        await ada.Page.GetByLabel("Search names and values").FillAsync("needle");
        await ada.Button("Search").ClickAsync();
        await Expect(ada.Page.GetByText("“needle” appears in 1 value.")).ToBeVisibleAsync();
        await ada.Page.Locator("summary", new() { HasText = "Full value: 5,007 characters" }).ClickAsync();
        await ada.Page.GetByRole(AriaRole.Link, new() { Name = "Open on a separate page" }).ClickAsync();
        await Expect(ada.Page.Locator("#context-value")).ToContainTextAsync("needle");
    }

    private static Task<int> HeightAsync(Person person) => person.Page.EvaluateAsync<int>("document.documentElement.scrollHeight");

    private async Task<string> SeedAsync()
    {
        var workflow = Guid.NewGuid().ToString();
        var people = Enumerable.Range(0, 480).Select(number => $"user:approver-{number:000}@department-{number % 7}.example.com").ToList();
        object stages = Enumerable.Range(0, 20).Select(stage => new
        {
            name = $"stage number {stage}",
            rules = stage == 0
                ? people.Chunk(96).Select((some, rule) => new { from = rule == 0 ? [.. some, "user:ada@example.com"] : some, min = 30 })
                : [new { from = new[] { $"group:team-{stage}" }, min = 1 }],
        });
        await site.ApproveAsync(
            await site.AskAsync(new { title = "Before", workflowId = workflow, approvers = new[] { "user:ada@example.com" }, context = Context(7_999) }), "ada@example.com");
        var id = await site.AskAsync(new
        {
            title = new string('W', 200),
            workflowId = workflow,
            stages,
            context = Context(8_000),
            description = string.Concat(Enumerable.Range(0, 1_200).Select(line => $"## Heading {line}\n\n- an item of *many* with [a link](https://example.com/{line})\n"))[..60_000],
            inputs = Enumerable.Range(0, 50).Select(number => new { name = $"field{number}", label = $"Field number {number}", type = "string", required = false }),
            tags = Enumerable.Range(0, 50).ToDictionary(tag => $"tag-{tag}", tag => $"value {tag}"),
            requireMinRejections = 100,
        });
        using var client = new HttpClient();
        // These are more votes than the page shows unfolded, and more entries than a page of the timeline has. Only 16 requests run at the same time,
        // because each response has more than one megabyte. The service commits them together.
        await Parallel.ForAsync(0, 20, SixteenAtOnce, async (number, _) => await PostAsync(
            client, $"approver-{number:000}@department-{number % 7}.example.com", id, number % 2 == 0 ? "approve" : "reject",
            number % 2 == 0 ? (object)new { comment = LongText("Looked at") } : new { reason = LongText("Not now"), comment = LongText("Sorry") }));
        await Parallel.ForAsync(0, 20, SixteenAtOnce, async (number, _) => await PostAsync(
            client, "ada@example.com", id, "comments", new { text = $"Comment {number}. " + string.Concat(Enumerable.Repeat("A line.\n", 400)) }));
        return id;
    }

    private static string LongText(string begin) => begin + ". " + new string('w', 3_900);

    private static Dictionary<string, object> Context(int last)
    {
        var context = Enumerable.Range(0, 7_999).ToDictionary(key => $"k{key:0000}", key => (object)key);
        context["log"] = $"{last}" + string.Concat(Enumerable.Repeat("one line of a log\n", 2_000));
        return context;
    }

    private async Task PostAsync(HttpClient client, string who, string id, string what, object body)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"{site.First.Url}/api/approvals/{id}/{what}") { Content = JsonContent.Create(body) };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", Tokens.Create(who, ["approver"], []));
        using var answer = await client.SendAsync(request);
        answer.IsSuccessStatusCode.ShouldBeTrue(await answer.Content.ReadAsStringAsync());
    }
}
