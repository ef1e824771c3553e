using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Fields;
using Approvals.Domain.Requests;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Http.Addresses;
using Approvals.Testing;
using Approvals.Web.NamedPolicies;
using Approvals.Web.PolicyEditor;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Primitives;

namespace Approvals.Host.Tests.Completeness;

/// <summary>Fails for a new policy field until each feature that must know about it does.</summary>
public sealed class PolicyCompletenessTests
{
    public static TheoryData<string> Fields => [.. PolicyExamples.Fields];

    [Fact]
    public void Every_field_is_declared_once()
    {
        var names = PolicyExamples.Fields.Select(path => path.Split('.')[0]).Distinct(StringComparer.Ordinal);

        PolicyFieldCatalog.Fields.Select(field => field.Name).ShouldBe(names, ignoreOrder: true, "Declare it in PolicyFieldCatalog.");
    }

    [Theory]
    [MemberData(nameof(Fields))]
    public void Example_differs_only_in_its_field(string field)
    {
        var example = PolicyExamples.For(field);
        var before = ValuesIn(JsonElement.Parse(JsonOf(example.Before)), "").ToHashSet(StringComparer.Ordinal);

        before.SymmetricExceptWith(ValuesIn(JsonElement.Parse(JsonOf(example.After)), ""));

        var advice = $"The two policies for {field} in PolicyExamples.cs must differ in that field, and in no other.";
        before.ShouldNotBeEmpty(advice);
        before.Where(value => !value.StartsWith(field + ".", StringComparison.Ordinal)).ShouldBeEmpty(advice);
    }

    [Theory]
    [MemberData(nameof(Fields))]
    public async Task Field_is_described_in_words(string field)
    {
        var example = PolicyExamples.For(field);

        var before = await RenderAsync<PolicyFacts>(nameof(PolicyFacts.Policy), PolicyExample.Named(example.Before));
        var after = await RenderAsync<PolicyFacts>(nameof(PolicyFacts.Policy), PolicyExample.Named(example.After));

        after.ShouldNotBe(before, $"The policy page does not show {field}. Give it a Topic and Describe in PolicyFieldCatalog.");
    }

    [MatrixTheory(39)]
    [MemberData(nameof(Fields))]
    public async Task Field_survives_the_editor(string field)
    {
        var example = PolicyExamples.For(field);
        var advice = $"The policy editor drops {field}. Keep it in Of, Read and ApplyTo in src/Approvals.Web/PolicyEditor/PolicyFields.cs.";

        var oldForm = await RenderFormAsync(example.Before, advice);
        var newForm = await RenderFormAsync(example.After, advice);

        Submit(oldForm, example.Before).ShouldBe(JsonOf(example.Before), advice);
        Submit(newForm, example.After).ShouldBe(JsonOf(example.After), advice);
        // If the form shows the field, typing the new value must change the policy.
        if (newForm != oldForm)
            Submit(newForm, example.Before).ShouldBe(JsonOf(example.After), advice);
    }

    [Theory]
    [MemberData(nameof(Fields))]
    public void Replay_reports_the_field_or_names_it_as_not_simulated(string field)
    {
        var example = PolicyExamples.For(field);
        var create = new ApprovalCommand.Create(PolicyExample.Requester, PolicyExample.Admit(example.Before), MinimumPolicy.None);
        var past = CommandReplay.Play(Guid.Empty, DateTimeOffset.UnixEpoch, create);

        var unchanged = ReplayDifference.Of(past, example.Before, new RequestDefaults(), MinimumPolicy.None);
        var changed = ReplayDifference.Of(past, example.After, new RequestDefaults(), MinimumPolicy.None);

        var name = field.Split('.')[0];
        unchanged.ShouldBeNull($"A replay reports a difference for an unchanged policy with {field}.");
        PolicyComparison.ChangedFields(example.Before, example.Before).ShouldBeEmpty();
        PolicyComparison.ChangedFields(example.Before, example.After).ShouldBe([name], $"A replay does not name {field} as changed.");
        (changed is not null).ShouldBe(
            example.Replay == ReplayDecision.Reported,
            $"A replay does not treat {field} as PolicyExamples.cs says. Check IsSameInReplay and CheckRequest in PolicyFieldCatalog.");
        if (example.Replay == ReplayDecision.NotSimulated)
            ReplayDifference.NotSimulatedChanges(example.Before, example.After).ShouldBe([name], $"A replay claims to simulate {field}.");
    }

    private static string JsonOf(PolicyDocument policy) => JsonSerializer.Serialize(policy, DomainJson.Compact.PolicyDocument);

    private static IEnumerable<string> ValuesIn(JsonElement json, string path) => json.ValueKind switch
    {
        JsonValueKind.Object => json.EnumerateObject().SelectMany(member => ValuesIn(member.Value, $"{path}{member.Name}.")),
        JsonValueKind.Array => json.EnumerateArray().SelectMany(item => ValuesIn(item, path)),
        _ => [$"{path}={json.GetRawText()}"],
    };

    private static Task<string> RenderFormAsync(PolicyDocument policy, string advice) =>
        RenderAsync<EditorFields>(nameof(EditorFields.Fields), PolicyFields.Of(policy).ShouldNotBeNull(advice));

    /// <summary>Posts the form as a browser would, with the edited policy as its hidden JSON, and returns what would be stored.</summary>
    private static string Submit(string html, PolicyDocument edited)
    {
        var posted = FormFields.AllOf($"<form action=\"/edit\">{html}</form>", "/edit")
            .ToDictionary(input => input.Name, input => new StringValues(input.Value), StringComparer.Ordinal);
        var hidden = JsonSerializer.Deserialize(PolicyJson.Write(edited), DomainJson.Compact.PolicyDocument)!;
        var errors = new List<string>();
        var draft = PolicyFields.Read(new FormCollection(posted)).ApplyTo(hidden, errors);
        errors.ShouldBeEmpty();
        return JsonOf(PolicyExample.Validate(draft));
    }

    private static async Task<string> RenderAsync<TComponent>(string parameter, object value)
        where TComponent : IComponent
    {
        await using var services = new ServiceCollection().AddLogging().AddSingleton(new Links(null, () => []))
            .AddSingleton(new RequestDefaults()).BuildServiceProvider();
        await using var renderer = new HtmlRenderer(services, NullLoggerFactory.Instance);
        var parameters = ParameterView.FromDictionary(new Dictionary<string, object?>(StringComparer.Ordinal) { [parameter] = value });
        return await renderer.Dispatcher.InvokeAsync(
            async () => (await renderer.RenderComponentAsync<TComponent>(parameters)).ToHtmlString());
    }
}
