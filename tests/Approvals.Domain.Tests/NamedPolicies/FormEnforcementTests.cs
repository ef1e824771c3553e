using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.NamedPolicies;

public sealed class FormEnforcementTests
{
    private static readonly PolicyDocument Enforcing = Policies.Deploy with
    {
        Form =
        [
            new InputSpec("db") { Type = "choice", Choices = ["orders", "payments"], Required = true, Default = "orders" },
            new InputSpec("hours") { Type = "number" },
            new InputSpec("urgent") { Type = "boolean" },
            new InputSpec("ticket") { Pattern = "^OPS-[0-9]+$" },
        ],
        EnforceForm = true,
    };

    [Theory]
    [InlineData("""{"db":"payments"}""", "")]
    [InlineData("""{"db":"orders","hours":1.5,"urgent":false,"ticket":"OPS-1","other":{"db":1}}""", "")]
    [InlineData("""{"db":"Payments"}""", "context.db")]
    [InlineData("""{"DB":"payments"}""", "context.db")]
    [InlineData("""{"db":null}""", "context.db")]
    [InlineData("""{"db":["payments"]}""", "context.db")]
    [InlineData(null, "context.db")]
    [InlineData("""{"db":"orders","hours":"8","urgent":"true","ticket":"1"}""", "context.hours context.urgent context.ticket")]
    public void Context_must_be_valid_for_an_enforced_form(string? context, string fields)
    {
        var draft = new CreateApprovalRequest { Title = "Access", Context = context is null ? null : new RawJson(context) };

        var admission = new PolicySet([Enforcing.Named("access")]).Ask(draft);

        string.Join(' ', admission.Errors.Keys).ShouldBe(fields);
        (admission.Request is null).ShouldBe(fields.Length > 0);
        new PolicySet([(Enforcing with { EnforceForm = null }).Named("access")]).Ask(draft).Request.ShouldNotBeNull();
    }

    [Fact]
    public void Policy_cannot_enforce_a_form_that_it_lacks()
    {
        PolicyValidator.Validate(Enforcing with { Form = null }, new RequestDefaults()).Errors.Keys.ShouldBe(["enforceForm"]);
        PolicyValidator.Validate(Enforcing with { Form = [] }, new RequestDefaults()).Errors.Keys.ShouldBe(["enforceForm"]);
    }

    [Fact]
    public void False_is_stored_like_an_omitted_field() =>
        (Policies.Deploy with { EnforceForm = false }).Named("access").Document.EnforceForm.ShouldBeNull();
}
