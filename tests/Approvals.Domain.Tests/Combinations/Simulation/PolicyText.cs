using Approvals.Domain.Conditions;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Combinations.Simulation;

/// <summary>Describes a generated policy on one line, for failure messages.</summary>
internal static class PolicyText
{
    public static string Of(PolicyDocument policy)
    {
        string?[] parts =
        [
            string.Join(", then ", policy.Stages!.Select(stage => Of(stage!))),
            .. (policy.Escalation ?? []).Select(level => $"escalate to [{string.Join(' ', level!.To!)}] at {Minutes(level.AfterMs)}"),
            policy.TimeoutMs.IsNever ? null : $"{policy.TimeoutAction} at {Minutes(policy.TimeoutMs.Milliseconds)}",
            policy.RequireMinRejections > 1 ? $"{policy.RequireMinRejections} rejections" : null,
            policy.AllowSelfApproval == true ? "self-approval allowed" : null,
            policy.AutoApprove is { } condition ? "auto-approve" + If(condition) : null,
            .. (policy.AutoReject ?? []).Select(rule => "auto-reject" + If(rule!.When)),
            policy.ValidForMs is { } valid ? $"valid for {Minutes(valid)}" : null,
            policy.AllowOverride == false ? "no overrides" : null,
            policy.ExcludeOwner == true ? "excludes the owner" : null,
            policy.ShareConcurrency == true ? "shares concurrency" : null,
            policy.Allowance is null ? null : "offers an allowance",
            policy.RedeemCauses is { } causes ? $"redeems [{string.Join(' ', causes)}]" : null,
        ];
        return string.Join("; ", parts.OfType<string>());
    }

    private static string Of(StageSpec stage) =>
        string.Join(" and ", stage.Rules!.Select(rule => Of(rule!))) + (stage.Mandatory == true ? " (mandatory)" : "") + If(stage.When);

    private static string Of(RuleSpec rule) => $"{rule.Min} of [{(rule.From is { Count: > 0 } from ? string.Join(' ', from) : "anyone")}]";

    private static string If(Condition? condition) =>
        condition is null ? "" : $" if {condition.Fact ?? "amount"} {condition.Op} {condition.Value!.Text}";

    private static string Minutes(long? milliseconds) => milliseconds is null ? "no fixed time" : $"{milliseconds / 60_000} min";
}
