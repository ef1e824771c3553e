using System.Globalization;
using System.Reflection;
using Approvals.Api;
using Approvals.Channels;
using Approvals.Domain;
using Approvals.Host.Tests.Support.Services;
using Approvals.Http.Binding;
using Approvals.Storage;
using Approvals.Testing;
using Approvals.Web;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Approvals.Host.Tests.Reference;

/// <summary>Generates the tables in <c>docs/reference/api.md</c> from the constants that enforce the limits.</summary>
public sealed class LimitsReferenceTests
{
    private static readonly Type[] Types =
    [
        .. new[] { typeof(Limits), typeof(DatabaseOptions), typeof(ChannelsOptions), typeof(BodyReader), typeof(ApiSetup), typeof(UiSetup), typeof(Program) }
            .SelectMany(type => type.Assembly.GetTypes()),
    ];

    [Fact]
    public async Task Page_is_up_to_date()
    {
        await using var service = new Service(DatabaseOptions.Sqlite, null, ("Testing:TimeLimitFactor", "1"));
        _ = service.Client;
        var server = service.Services.GetRequiredService<IOptions<KestrelServerOptions>>().Value.Limits;
        ReferencePage.Verify(
            "reference/api.md", ("http", Http(server)), ("fields", Fields()), ("activity", Activity()), ("lists", Lists()), ("administration", Administration()));
    }

    private static string Http(KestrelServerLimits server) => Table(
        ["Request body size, including `description` and `context`", Size(Constant("BodyReader.MaxBytes"))],
        ["Size of a form, as the browser encodes it", Size(Constant("BodyReader.MaxBytes"))],
        ["Fields in a form", Count("FormLimits.MaxFields")],
        ["JSON nesting depth", Count("StrictJson.MaxDepth")],
        ["`Idempotency-Key` length", Length("IdempotencyKeyHeader.MaxLength")],
        ["Claims of a workload token", Size(Constant("Workload.MaxClaimsSize"))],
        ["Total header size", Size(server.MaxRequestHeadersTotalSize)],
        ["Number of headers", Number(server.MaxRequestHeaderCount)],
        ["Request line size", Size(server.MaxRequestLineSize)],
        ["Time to send the headers", Time(server.RequestHeadersTimeout)],
        ["Idle time of a connection", Time(server.KeepAliveTimeout)],
        ["Long polling with `wait`", Time((TimeSpan)Value("DecisionWait.Longest"))]);

    private static string Fields() => Table(
        ["`title`", Length("TextRules.MaxTitle")],
        ["`workflowId`, `jobId`, `concurrency`, `callback`, tag keys and values, stage and input names, labels and choices", Length("TextRules.MaxId")],
        ["`link`", Length("CreateRequestValidator.MaxLink")],
        ["User, group or service name", Length("Principal.MaxName")],
        ["Reason or comment", Length("TextRules.MaxRemark")],
        ["`message` of a result", Length("ReportedResult.MaxMessage")],
        ["Tags", Count("CreateRequestValidator.MaxTags")],
        ["Email addresses in `notifyUsers`", Count("CreateRequestValidator.MaxNotified")],
        ["Approvers in all stages combined, including duplicates", Count("PolicySpecReader.MaxPeople")],
        ["Approvers in all escalation levels combined, including duplicates", Count("PolicySpecReader.MaxPeople")],
        ["Stages", Count("PolicySpecReader.MaxStages")],
        ["Rules per stage", Count("PolicySpecReader.MaxRules")],
        ["Escalation levels", Count("TimingSpecReader.MaxLevels")],
        ["Scheduled reminders", Count("TimingSpecReader.MaxReminders")],
        ["`timeoutMs`, `waitsForMs`, `validForMs` and other durations", Milliseconds("TimingSpecReader.MaxMs")],
        ["Inputs", Count("InputSpecReader.MaxInputs")],
        ["Choices per input", Count("InputSpecReader.MaxChoices")],
        ["Value or default of an input", Length("InputValidator.MaxTextLength")],
        ["Highlights", Count("HighlightSpecReader.MaxHighlights")],
        ["JSON Pointer of a highlight", Length("TextRules.MaxPointer")],
        ["Currency of a highlight", Length("TextRules.MaxCurrency")],
        ["`autoReject` rules", Count("ConditionSpecReader.MaxAutoRejectRules")],
        ["Conditions in `autoApprove`, or in all `when` and `autoReject` conditions combined", Count("ConditionValidator.MaxConditions")],
        ["Conditions that use `matches`, counted in the same way", Count("ConditionValidator.MaxPatterns")],
        ["Nesting depth of `some` and `every`", Count("ConditionValidator.MaxListDepth")],
        ["Comparisons in lists, after which a list condition is unknown; long operands count several times", Count("ConditionEvaluator.MaxSteps")],
        ["Regular expression", Length("SafePattern.MaxLength")],
        ["Steps for one regular expression", Count("MatchBudget.MaxPatternSteps")],
        ["Steps for all `matches` conditions of a request", Count("MatchBudget.MaxRequestSteps")],
        ["All text checked by the input patterns of one vote", Length("PatternBudget.MaxCharacters")],
        ["Description that is rendered as Markdown", Length("Markdown.MaxFormatted")]);

    private static string Activity() => Table(
        ["Comments, including those after the decision", Count("Limits.Comments")],
        ["Vote retractions", Count("Limits.Retractions")],
        ["Delegations, including revoked and out-of-office delegations", Count("Limits.Delegations")],
        ["Manual reminders", Count("Limits.Nudges")],
        ["Attempts of the action", Count("Limits.Attempts")]);

    private static string Lists() => Table(
        ["Items per page (`limit`)", Count("Lists.MaxLimit")],
        ["Approximate page size", Size(Constant("ListPage.MaxSize"))],
        ["Context of a list item", Size(Constant("ApprovalView.MaxContextInList"))],
        ["Reasons, comments and inputs in a list item's votes and delegations", Size(Constant("Remarks.MaxSizeInState"))],
        ["Votes per batch", Count("BatchBody.MaxDecisions")],
        ["Words per search", Count("QueryReader.MaxWords")],
        ["Significant length of a search word", Length("SearchWords.MaxLength")],
        ["Significant length of a search word in scripts without spaces", Length("SearchWords.MaxUnspacedLength")],
        ["Searchable text per request, starting with the title", Length("SearchWords.MaxCharacters")]);

    private static string Administration() => Table(
        ["Policy name", Length("PolicyValidator.MaxName")],
        ["Uses of an allowance", Count("Allowance.MaxUses")],
        ["Duration of an allowance", Milliseconds("Allowance.MaxMs")],
        ["JSON Pointers in an allowance's `sameAs`", Count("AllowanceSpecReader.MaxPointers")],
        ["Groups per API key", Count("KeyBody.MaxGroups")],
        ["Lifetime of an embed token", Milliseconds("EmbedTokenBody.LongestMs")],
        ["SCIM request body size", Size(Constant("ScimRequest.MaxBytes"))],
        ["SCIM resources per page", Count("ScimQuery.MaxCount")],
        ["Operations per SCIM `PATCH`", Count("ScimOperation.MaxOperations")]);

    private static string Table(params string[][] rows) => ReferencePage.Table(["Limit", "Maximum"], rows);

    private static string Count(string constant) => Number(Constant(constant));

    private static string Length(string constant) => $"{Count(constant)} characters";

    private static string Milliseconds(string constant) => Time(TimeSpan.FromMilliseconds(Constant(constant)));

    private static string Number(double value) => value.ToString("#,0.##", CultureInfo.InvariantCulture);

    private static string Size(long bytes) => bytes >= 1024 * 1024 ? $"{Number(bytes / 1024.0 / 1024)} MiB" : $"{Number(bytes / 1024.0)} KiB";

    private static string Time(TimeSpan time) => time.TotalSeconds switch
    {
        <= 60 => $"{Number(time.TotalSeconds)} seconds",
        <= 60 * 60 => $"{Number(time.TotalMinutes)} minutes",
        <= 24 * 60 * 60 => $"{Number(time.TotalHours)} hours",
        _ => $"{Number(time.TotalDays)} days",
    };

    private static long Constant(string name) => Convert.ToInt64(Value(name), CultureInfo.InvariantCulture);

    /// <summary>Reads <c>Type.Field</c> by reflection, because many limits are private to the class that enforces them.</summary>
    private static object Value(string name)
    {
        var parts = name.Split('.');
        var fields = Types.Where(type => type.Name == parts[0]).Select(type => type.GetField(parts[1], BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic));
        return fields.OfType<FieldInfo>().ShouldHaveSingleItem($"{name} must be the name of one constant").GetValue(null)!;
    }
}
