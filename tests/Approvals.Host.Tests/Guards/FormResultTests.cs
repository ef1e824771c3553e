using Approvals.Host.Tests.Support.Browsers;
using Approvals.Web.Review;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Guards;

/// <summary>Finds every form, and checks that it reports success only while its effect holds.</summary>
[Trait("Tier", "CI")]
public sealed class FormResultTests(FormSite site) : IClassFixture<FormSite>
{
    private static readonly Dictionary<string, Func<FormSite, Task<FormUse>>> Uses =
        new([.. OperatorForms.All, .. RequestForms.All, .. PersonalForms.All], StringComparer.Ordinal);

    public static TheoryData<string> Forms => [.. Uses.Keys];

    [Fact]
    public void Every_form_is_checked()
    {
        var routes = site.Site.Host.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Where(endpoint => endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains(HttpMethods.Post) == true)
            .Where(endpoint => endpoint.Metadata.GetMetadata<System.Reflection.MethodInfo>()?.Module == typeof(ActionText).Module)
            .Select(endpoint => endpoint.RoutePattern.RawText!.TrimEnd('/'))
            .SelectMany(route => ActionText.All.Select(action => route.Replace("{action}", action.Key, StringComparison.Ordinal)));
        var known = Uses.Keys.Select(name => name.Split(' ')[0]).Concat(UncheckedForms.Reasons.Keys);

        routes.Except(known).ShouldBeEmpty($"Add a {nameof(FormUse)} for each form.");
        known.Except(routes).ShouldBeEmpty("These forms do not exist.");
    }

    [Theory]
    [MemberData(nameof(Forms))]
    public async Task Form_reports_success_only_while_its_effect_holds(string name)
    {
        var use = await Uses[name](site);
        var fields = await FillAsync(use);
        (await use.CountEffects()).ShouldBe(0, "before the form was submitted");

        var first = await SubmitAsync(use, fields);
        first.Status.ShouldBeLessThan(400, first.VisibleText());
        (await FollowAsync(first)).Status.ShouldBe(200);
        var second = await FollowAsync(await SubmitAsync(use, fields));
        second.Status.ShouldBeLessThan(500);
        (await use.CountEffects()).ShouldBe(1, "after a double click");
        if (use.Undo is null)
            return;

        await use.Undo();
        (await use.CountEffects()).ShouldBe(0, "after the effect was undone");
        if (first.Status == 303)
            ReportsSuccess(await FollowAsync(first)).ShouldBeFalse("The reloaded result still reports success.");

        var again = await SubmitAsync(use, fields);
        var isRefused = use.MayBeOutdated && again.Status is >= 400 and < 500;
        (await FollowAsync(again)).Status.ShouldBe(isRefused ? again.Status : 200, again.VisibleText());
        (await use.CountEffects()).ShouldBe(isRefused ? 0 : 1, "after Back and another submission");
        if (use.IsUndoneAtEnd)
            await use.Undo();
    }

    [Fact]
    public async Task Success_is_shown_once_and_is_not_kept_for_Back()
    {
        var created = await Accounts.LocalSite.SubmitAsync(site.Browser, "/groups", ("name", "shown-once"));
        var result = created.Header("Location")!;

        var shown = await site.Browser.GetAsync(result);
        var reloaded = await site.Browser.GetAsync(result);

        shown.VisibleText().ShouldContain("Group created.");
        shown.Header("Cache-Control").ShouldBe("no-store");
        reloaded.Header("Location").ShouldBe("/groups/members?group=shown-once");
    }

    /// <summary>The request page marks a result even if it is not green, as after a rejection.</summary>
    private static bool ReportsSuccess(BrowserResponse page) =>
        page.Text.Contains("class=\"notice done\"", StringComparison.Ordinal)
        || page.Text.Contains("data-result=", StringComparison.Ordinal);

    private async Task<(string Name, string Value)[]> FillAsync(FormUse use)
    {
        var fields = FormFields.AllOf((await site.Browser.GetAsync(use.Page)).Text, use.Action).With(use.Typed);
        if (use.Confirmation is null)
            return fields;
        return FormFields.AllOf((await SubmitAsync(use, fields)).Text, use.Action).With(use.Confirmation);
    }

    private Task<BrowserResponse> SubmitAsync(FormUse use, (string Name, string Value)[] fields) =>
        site.Browser.PostFormAsync(use.Action, fields, ("Sec-Fetch-Site", "same-origin"));

    private async Task<BrowserResponse> FollowAsync(BrowserResponse response)
    {
        while (response.Status == 303)
            response = await site.Browser.GetAsync(response.Header("Location")!);
        return response;
    }
}
