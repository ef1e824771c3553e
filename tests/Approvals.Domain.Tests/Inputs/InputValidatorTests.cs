using System.Text.Json;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;

namespace Approvals.Domain.Tests.Inputs;

public sealed class InputValidatorTests
{
    private static readonly InputDefinition[] Definitions =
    [
        new() { Name = "ticket", Pattern = "CHG-[0-9]+", Required = true },
        new() { Name = "count", Type = InputType.Number },
        new() { Name = "sure", Type = InputType.Boolean },
        new() { Name = "window", Type = InputType.Choice, Choices = ["day", "night"] },
        new() { Name = "note" },
    ];

    private static Dictionary<string, string> Errors(string? values, bool complete = true) => InputValidator
        .Validate(Definitions, values is null ? null : new RawJson(values), complete).ToDictionary(error => error.Key, error => error.Value.Single());

    [Theory]
    [InlineData("""{"ticket":"CHG-1"}""")]
    [InlineData("""{"ticket":"see CHG-12","count":1.5,"sure":false,"window":"night","note":""}""")]
    [InlineData("""{"ticket":"CHG-1","count":null,"sure":true,"window":null}""")]
    public void Valid_inputs_are_accepted(string values) => Errors(values).ShouldBeEmpty();

    [Theory]
    [InlineData(null, "ticket", "This input is required.")]
    [InlineData("{}", "ticket", "This input is required.")]
    [InlineData("""{"ticket":null}""", "ticket", "This input is required.")]
    [InlineData("""{"ticket":""}""", "ticket", "This input is required.")]
    [InlineData("""{"ticket":"none"}""", "ticket", "Must match the pattern CHG-[0-9]+.")]
    [InlineData("""{"ticket":7}""", "ticket", "Must be a string.")]
    [InlineData("""{"ticket":"CHG-1\n"}""", "ticket", "Must be a single line of at most 4000 characters.")]
    [InlineData("""{"ticket":"CHG-1","count":"1"}""", "count", "Must be a number, such as 12.5.")]
    [InlineData("""{"ticket":"CHG-1","sure":"yes"}""", "sure", "Must be true or false.")]
    [InlineData("""{"ticket":"CHG-1","window":"noon"}""", "window", "Must be one of: day, night.")]
    [InlineData("""{"ticket":"CHG-1","window":1}""", "window", "Must be one of: day, night.")]
    [InlineData("""{"ticket":"CHG-1","other":1}""", "other", "This request does not define this input.")]
    public void Invalid_input_is_reported_with_its_name(string? values, string name, string error) =>
        Errors(values).ShouldBe([new KeyValuePair<string, string>("inputs." + name, error)]);

    [Fact]
    public void Text_input_over_4000_characters_is_refused()
    {
        Errors($$"""{"ticket":"CHG-1","note":"{{new string('a', 4000)}}"}""").ShouldBeEmpty();
        Errors($$"""{"ticket":"CHG-1","note":"{{new string('a', 4001)}}"}""").Keys.ShouldBe(["inputs.note"]);
    }

    [Fact]
    public void Patterns_of_the_inputs_are_compared_with_20000_characters_altogether()
    {
        var definitions = Enumerable.Range(1, 7).Select(number => new InputDefinition { Name = $"text{number}", Pattern = "a" }).ToList();
        var values = definitions.ToDictionary(definition => definition.Name, _ => new string('a', 3500));
        InputValidator.Validate(definitions, new RawJson(JsonSerializer.Serialize(values)), complete: true).Keys.ShouldBe(["inputs.text6", "inputs.text7"]);
    }

    [Theory]
    [InlineData("[]")]
    [InlineData("1")]
    [InlineData("null")]
    public void Inputs_that_are_not_an_object_are_refused(string values) => Errors(values).ShouldBe([new KeyValuePair<string, string>("inputs", "Must be an object.")]);

    [Theory]
    [InlineData(null)]
    [InlineData("{}")]
    [InlineData("""{"ticket":""}""")]
    public void Rejection_needs_no_inputs(string? values) => Errors(values, complete: false).ShouldBeEmpty();

    [Fact]
    public void Inputs_of_a_rejection_must_be_valid() =>
        Errors("""{"ticket":"none"}""", complete: false).Keys.ShouldBe(["inputs.ticket"]);

    [Fact]
    public void Vote_with_invalid_inputs_is_refused() =>
        Given(Requested(Request() with { Inputs = Definitions })).When(Approve(Ann)).ThenRefused(RefusalCode.InvalidInputs)
            .ThenResult(result => result.Refusal!.Errors!.Keys.ShouldBe(["inputs.ticket"]));

    [Fact]
    public void Vote_with_an_input_is_refused_if_the_request_has_none() =>
        Given(Requested()).When(Approve(Ann, inputs: """{"ticket":"CHG-1"}""")).ThenRefused(RefusalCode.InvalidInputs)
            .ThenResult(result => result.Refusal!.Errors!.Keys.ShouldBe(["inputs.ticket"]));

    [Fact]
    public void Decision_has_the_inputs_of_the_deciding_vote() =>
        Given(Requested(Request(quorum: 2) with { Inputs = Definitions }), Done(Approve(Ann, inputs: """{"ticket":"CHG-1"}""")))
            .When(Approve(Bob, inputs: """{"ticket":"CHG-2"}""")).Then(VoteCast(Bob), Decided(Outcome.Approved))
            .Decision().Decision.Inputs.ShouldBe(new RawJson("""{"ticket":"CHG-2"}"""));

    [Fact]
    public void Rejection_without_inputs_decides() =>
        Given(Requested(Request() with { Inputs = Definitions })).When(Reject(Ann)).Then(VoteCast(Ann), Decided(Outcome.Rejected));
}
