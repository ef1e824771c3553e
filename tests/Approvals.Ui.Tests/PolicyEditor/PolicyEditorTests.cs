using Approvals.Ui.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.PolicyEditor;

/// <summary>The policy editor, operated with the keyboard.</summary>
[Trait("Tier", "Release")]
public sealed class PolicyEditorTests(SqliteTestSite site) : IClassFixture<SqliteTestSite>
{
    [Fact]
    public async Task Operator_adds_a_conditional_stage_tries_it_and_resolves_a_conflict()
    {
        await site.PutPolicyAsync("refunds", new { approvers = new[] { "user:ann@example.com" }, form = new[] { new { name = "why" } } });
        await using var owen = await Person.SignInAsync(site, "owen@example.com", roles: "operator", path: "/policies/refunds/edit");
        var page = owen.Page;

        await owen.PressOnAsync(page.Locator("#stage-box-0"));
        await owen.GoAsync(owen.Button("Add stage"));
        await Expect(page.Locator("#approvers-1-entry")).ToBeFocusedAsync();
        await page.Keyboard.TypeAsync("cfo@example.com");
        await owen.GoAsync(owen.Button("Add condition to stage 2"));
        await Expect(page.Locator("#when-field-1")).ToBeFocusedAsync();
        await page.Keyboard.TypeAsync("amount");
        await owen.ChooseAsync(page.Locator("#when-op-1"), "is greater");
        await owen.TypeAsync(page.Locator("#when-value-1"), "1000");
        await owen.GoAsync(owen.Button("Move up stage 2"));
        await Expect(page.Locator("#stage-box-0")).ToBeFocusedAsync();
        await Expect(page.Locator(".condition").First).ToContainTextAsync("Applies when amount is greater than 1000");
        await Expect(page.GetByLabel("Mandatory").First).ToBeCheckedAsync();

        await owen.TypeAsync(page.Locator("#when-value-0"), "2000");
        await Expect(page.Locator(".condition").First).Not.ToContainTextAsync("is greater than 1000");
        await owen.PressOnAsync(page.GetByText("More options", new() { Exact = true }));
        await owen.TypeAsync(page.Locator("#try-context"), """{"amount": 1500}""");
        await owen.GoAsync(owen.Button("Try this context"));
        await Expect(page.Locator(".trial-result")).ToContainTextAsync("amount (1,500) is not over 2,000");
        (await owen.ViolationsAsync("a condition, a form field and a trial in the editor")).ShouldBeEmpty();

        await site.PutPolicyAsync("refunds", new { approvers = new[] { "user:bob@example.com" } });
        await owen.PressOnAsync(page.Locator("#stage-box-0"));
        // Enter in a text field reviews the draft.
        await owen.GoAsync(page.Locator("#stage-0"));
        await Expect(page.Locator("#conflict-title")).ToBeFocusedAsync();
        (await owen.ViolationsAsync("an edit conflict")).ShouldBeEmpty();
        await page.GetByLabel("Keep my change").CheckAsync();
        await owen.GoAsync(owen.Button("Merge and review"));
        await owen.GoAsync(owen.Button("Save policy"));
        await Expect(page.Locator(".policy-stages li"))
            .ToHaveTextAsync(["cfo@example.com (mandatory) if amount is greater than 2000", "ann@example.com"]);
        await Expect(page.Locator(".policy-facts")).Not.ToContainTextAsync("request form");
    }

    [Fact]
    public async Task Editor_shows_only_the_fields_that_the_selected_options_need()
    {
        await using var owen = await Person.SignInAsync(site, "owen@example.com", roles: "operator", path: "/new-policy?from=deploy");
        var page = owen.Page;
        await Expect(page.Locator("#fallback-0-entry")).ToBeHiddenAsync();
        await Expect(page.Locator("#group-prefix-0")).ToBeHiddenAsync();

        await owen.PressOnAsync(page.Locator("#stage-box-0"));
        await owen.GoAsync(owen.Button("Add alternative to stage 1"));
        await owen.GoAsync(owen.Button("Add condition to stage 1"));
        await page.Locator("#when-source-0").SelectOptionAsync("/time/weekday");
        await Expect(page.Locator("#when-field-0")).ToBeHiddenAsync();
        await Expect(page.GetByText("Enter hours as 0 to 23")).ToBeVisibleAsync();
        await page.Locator("#source-0").SelectOptionAsync("group");

        await Expect(page.Locator("#group-prefix-0")).ToBeVisibleAsync();
        await Expect(page.Locator("#fallback-0-entry")).ToBeVisibleAsync();
        await Expect(page.Locator("#approvers-0-entry")).ToBeHiddenAsync();
        await Expect(page.Locator("#approvers-0-1-0-entry")).ToBeVisibleAsync();
        (await owen.ViolationsAsync("alternatives, a lookup and a fact in the editor")).ShouldBeEmpty();
    }

    [Fact]
    public async Task Operator_escalates_keeps_an_example_and_is_warned_before_losing_the_draft()
    {
        await site.PutPolicyAsync("payouts", new { approvers = new[] { "user:ann@example.com" } });
        await using var owen = await Person.SignInAsync(site, "owen@example.com", roles: "operator", path: "/policies/payouts/edit");
        var page = owen.Page;
        const string IsGuarded = "!dispatchEvent(new Event('beforeunload', { cancelable: true }))";

        await Expect(page.Locator("#escalateTo-entry")).ToBeHiddenAsync();
        (await page.EvaluateAsync<bool>(IsGuarded)).ShouldBeFalse();
        await owen.ChooseAsync(page.Locator("#timeoutAction"), "Escalate");
        await owen.TypeAsync(page.Locator("#escalateTo-entry"), "cfo@example.com");
        await page.WaitForFunctionAsync(IsGuarded);
        await owen.PressOnAsync(page.GetByText("More options"));

        await owen.TypeAsync(page.Locator("#try-context"), """{"amount": 1500}""");
        await owen.GoAsync(owen.Button("Try this context"));
        await owen.GoAsync(owen.Button("Keep as example"));
        (await owen.ViolationsAsync("an escalation and an example in the editor")).ShouldBeEmpty();
        await owen.GoAsync(owen.Button("Review changes"));
        await page.WaitForFunctionAsync(IsGuarded);
        await owen.PressOnAsync(page.GetByText("More options", new() { Exact = true }));
        await owen.TypeAsync(page.Locator("#description"), "Corrected after the review");
        await Expect(page.Locator("[data-outdated-review]")).ToBeVisibleAsync();
        await Expect(page.Locator(".policy-facts")).ToHaveCountAsync(0);
        await owen.GoAsync(owen.Button("Save policy"));

        await Expect(page.Locator(".policy-facts")).ToContainTextAsync("Corrected after the review");
        await Expect(page.Locator(".policy-facts")).ToContainTextAsync("Example 1: pending");
    }
}
