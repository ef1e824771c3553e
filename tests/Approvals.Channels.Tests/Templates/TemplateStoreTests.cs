using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Channels.Tests.Templates;

public sealed class TemplateStoreTests : IDisposable
{
    private const string Subject = "email/approval-requested.subject.hbs";

    private readonly TemporaryDirectory folder = new();
    private readonly FakeTimeProvider time = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public void Template_of_an_operator_replaces_the_built_in_one()
    {
        folder.Write(Subject, "Bitte: {{approval.title}}");
        SubjectOf(Open()).ShouldBe("Bitte: Deploy payments 4.7.11 to production");
    }

    [Fact]
    public void Changed_template_is_loaded_while_the_service_runs()
    {
        folder.Write(Subject, "one {{approval.title}}");
        var store = Open();
        SubjectOf(store).ShouldStartWith("one");
        folder.Write(Subject, "two {{approval.title}}");
        SubjectOf(store).ShouldStartWith("one");
        time.Advance(TimeSpan.FromSeconds(3));
        SubjectOf(store).ShouldStartWith("two");
    }

    [Fact]
    public void Changed_template_with_an_error_has_no_effect()
    {
        folder.Write(Subject, "one {{approval.title}}");
        var store = Open();
        folder.Write(Subject, "{{#if approval}}");
        time.Advance(TimeSpan.FromSeconds(3));
        SubjectOf(store).ShouldStartWith("one");
        folder.Write(Subject, "three {{approval.title}}");
        time.Advance(TimeSpan.FromSeconds(3));
        SubjectOf(store).ShouldStartWith("three");
    }

    [MatrixTheory(5)]
    [InlineData(Subject, "{{#if approval}}", "email/approval-requested.subject.hbs: ")]
    [InlineData(Subject, "{{approval.titel}}", "titel is undefined")]
    [InlineData(Subject, "{{decision.outcome}}", "email/approval-requested.subject.hbs: ")]
    [InlineData(Subject, "{{{approval.title}}}", "triple braces")]
    [InlineData(Subject, "{{ {approval.title}}}", "triple braces")]
    [InlineData(Subject, "   ", "produces no output")]
    [InlineData("email/approval-wanted.subject.hbs", "x", "is not a valid template name")]
    [InlineData("sms/approval-requested.text.hbs", "x", "is not a valid template name")]
    [InlineData("slack/approval-requested.json.hbs", "{ \"text\": {{approval.title}} }", "slack/approval-requested.json.hbs: ")]
    [InlineData("slack/approval-requested.json.hbs", "not json", "slack/approval-requested.json.hbs: ")]
    [InlineData("email/_layout.html.hbs", "{{nothing}}", "nothing is undefined")]
    public void Template_with_an_error_stops_the_start_with_a_message_of_one_line(string file, string source, string words)
    {
        folder.Write(file, source);
        var refused = Should.Throw<TemplateException>(() => Open());
        refused.Faults.ShouldContain(line => line.Contains(words, StringComparison.Ordinal));
        refused.Faults.ShouldAllBe(line => !line.Contains('\n', StringComparison.Ordinal));
    }

    [MatrixTheory(2)]
    [InlineData("{{#> layout eyebrow=\"e\" heading=approval.title reason=\"r\"}}\n    {{> facts}}\n  {{approval.title}}\n{{/layout}}")]
    [InlineData("<div>\n    {{> facts}}\n</div>")]
    [InlineData("<div>\n\t{{~> facts}}\n</div>")]
    [InlineData("<div>\n    {{#> layout eyebrow=\"e\" heading=approval.title reason=\"r\"}}\n        {{approval.title}}\n    {{/layout}}\n</div>")]
    [InlineData("{{#*inline \"mine\"}}{{approval.title}}{{/inline}}\n    {{> mine}}")]
    public void Values_are_escaped_wherever_a_template_includes_a_partial(string source)
    {
        folder.Write("email/_layout.html.hbs", "<main>\n    {{eyebrow}} {{heading}} {{reason}}\n        {{> @partial-block}}\n</main>");
        folder.Write("email/_facts.html.hbs", "<p>\n    {{approval.title}}\n    {{#each approval.facts}}\n        {{> row}}\n    {{/each}}\n</p>");
        var model = Messages.ModelOf(Messages.About(Messages.Pending(Messages.Request with { Title = "<script>" })));
        string html;
        try
        {
            html = Open().RenderSource(TemplatePart.EmailHtml, source, model);
        }
        catch (TemplateException)
        {
            return;
        }

        html.ShouldNotContain("<script>");
        html.ShouldContain("&lt;script&gt;");
    }

    [Fact]
    public void Template_source_can_be_rendered_without_storing_it()
    {
        var store = Open();
        var model = Messages.ModelOf(Messages.About(Messages.Pending()));
        store.RenderSource(TemplatePart.EmailSubject, "Try {{approval.title}}", model).ShouldBe("Try Deploy payments 4.7.11 to production");
        Should.Throw<TemplateException>(() => store.RenderSource(TemplatePart.EmailSubject, "{{nothing}}", model));
        Should.Throw<TemplateException>(() => store.RenderSource(TemplatePart.EmailHtml, "{{{approval.title}}}", model));
    }

    private TemplateStore Open() => new(folder.Path, time, NullLogger<TemplateStore>.Instance);

    private static string SubjectOf(TemplateStore store) =>
        store.Render(TemplatePart.EmailSubject, MessageTemplates.Requested, Messages.ModelOf(Messages.About(Messages.Pending())));
}
