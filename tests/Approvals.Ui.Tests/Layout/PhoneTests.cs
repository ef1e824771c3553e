using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Layout;

/// <summary>On a phone, title, time and decision stay visible, and never cover the focused element.</summary>
[Collection(OnAnotherSite.Name)]
[Trait("Tier", "Release")]
public sealed class PhoneTests(SqliteTestSite site)
{
    [Theory]
    [InlineData(320, 640, true)]
    [InlineData(390, 780, true)]
    [InlineData(390, 780, false)]
    [InlineData(700, 500, true)]
    public async Task Time_left_and_decision_stay_visible_at_every_scroll_position(int width, int height, bool script)
    {
        // Each has one request, because the desk would go on to another one.
        var who = $"pat-{width}-{script}@example.com".ToLowerInvariant();
        var id = await AskAsync("Bar", who);
        await using var pat = await Person.SignInAsync(site, who, new() { ViewportSize = new() { Width = width, Height = height }, JavaScriptEnabled = script }, path: $"/approvals/{id}");
        foreach (var share in (double[])[0, 0.3, 0.6, 1])
        {
            await pat.Page.EvaluateAsync("(share) => scrollTo(0, share * document.documentElement.scrollHeight)", share);
            await Expect(pat.Button("Approve")).ToBeInViewportAsync(new() { Ratio = 1 });
            await Expect(pat.Page.Locator(".ask-time [data-deadline]")).ToBeInViewportAsync(new() { Ratio = 1 });
        }

        // The bar does not cover the end of the page.
        (await pat.Page.EvaluateAsync<bool>("() => document.querySelector('.bar').previousElementSibling.getBoundingClientRect().bottom <= document.querySelector('.bar').getBoundingClientRect().top")).ShouldBeTrue();
        await pat.Comment.FillAsync("From the bus.");
        await pat.ApproveAsync();
        await Expect(pat.Page.Locator("#request .pill").First).ToHaveTextAsync("Approved");
        await Expect(pat.Page.Locator(".bar")).ToHaveCountAsync(0);
        (await site.ReadAsync(id)).GetProperty("votes")[0].GetProperty("comment").GetString().ShouldBe("From the bus.");
    }

    [Fact]
    public async Task Focused_element_is_never_covered()
    {
        var id = await AskAsync("Focus", "pat@example.com");
        await using var pat = await Person.SignInAsync(site, "pat@example.com", new() { ViewportSize = new() { Width = 390, Height = 640 } }, path: $"/approvals/{id}");
        var hidden = new List<string>();
        var seen = 0;
        for (var step = 0; step < 40; step++)
        {
            await pat.Page.Keyboard.PressAsync("Tab");
            var fault = await pat.Page.EvaluateAsync<string?>(
                """
                () => {
                  const focused = document.activeElement;
                  if (focused === document.body || focused.closest(".bar, .ask-line")) return null;
                  const box = focused.getBoundingClientRect();
                  const top = document.querySelector(".bar").getBoundingClientRect().top;
                  return box.bottom > top + 1 && box.top > 0 ? `${focused.tagName} ${focused.textContent.trim().slice(0, 20)} ends at ${box.bottom}, behind ${top}` : "";
                }
                """);
            seen += fault is null ? 0 : 1;
            if (fault is { Length: > 0 })
                hidden.Add(fault);
        }

        seen.ShouldBeGreaterThan(8);
        hidden.ShouldBeEmpty();
    }

    private Task<string> AskAsync(string title, string approver) => site.AskAsync(new
    {
        title,
        description = string.Join("\n\n", Enumerable.Range(1, 30).Select(i => $"Paragraph {i} with [a link](https://example.com/{i}).")),
        approvers = new[] { "user:" + approver },
        context = new { build = 17, region = "eu" },
    });
}
