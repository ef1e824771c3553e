using System.Text.Json;
using Approvals.Common.Json;

namespace Approvals.Common.Terraform;

/// <summary>
/// Recognizes the rules that allow access from anywhere or by anyone. docs/reference/display.md lists the recognized forms.
/// </summary>
public static class PublicAccess
{
    /// <summary>The member of a change that records the result before the rule is masked or omitted. It can only add a warning.</summary>
    public const string Flag = "allows_public_access";

    private static readonly string[] Anywhere = ["0.0.0.0/0", "::/0", "*", "Internet", "Any"];
    private static readonly string[] Grantees = ["acl", "member", "members", "entity"];

    private static readonly string[] Anyone =
        ["public-read", "public-read-write", "authenticated-read", "allUsers", "allAuthenticatedUsers"];

    private static readonly string[] Sources =
    [
        "cidr_blocks", "ipv6_cidr_blocks", "cidr_block", "ipv6_cidr_block", "cidr_ipv4", "cidr_ipv6", "source_ranges",
        "source_address_prefix", "source_address_prefixes",
    ];

    /// <summary>True if the resource gets a public rule that it did not have. Its other public rules make no difference.</summary>
    /// <param name="resource">An entry of <c>resource_changes</c>.</param>
    public static bool IsGrantedBy(JsonElement resource)
    {
        var change = resource.Member("change");
        if (change.Member(Flag).IsTrue())
            return true;
        if (change.Member("actions").Items().All(action => action.AsString() is "no-op" or "read" or "open" or "delete" or "forget"))
            return false;
        var type = resource.Member("type").AsString() ?? resource.Member("address").AsString() ?? "";
        return RulesOf(type, change.Member("after")).Except(RulesOf(type, change.Member("before")), StringComparer.Ordinal).Any();
    }

    /// <summary>Returns a string for each public rule. Equal rules have equal strings.</summary>
    private static IEnumerable<string> RulesOf(string type, JsonElement resource)
    {
        var firewallRules = resource.Member("ingress").Items().Where(rule => rule.Member("action").AsString() != "deny")
            .Concat(resource.Member("security_rule").Items().Where(IsInboundAllow))
            .Concat(type.Contains("ingress_rule", StringComparison.Ordinal) || IsInboundAllow(resource) ? [resource] : []);
        return firewallRules.SelectMany(rule => Matching(rule, Sources, Anywhere))
            .Concat(Matching(resource, Grantees, Anyone))
            .Concat(resource.Members().SelectMany(attribute => PublicStatements(attribute.Value)));
    }

    private static bool IsInboundAllow(JsonElement rule) =>
        rule.Member("type").AsString() == "ingress"
        || rule.Member("rule_action").AsString() == "allow" && !rule.Member("egress").IsTrue()
        || rule.Member("access").AsString() == "Allow" && rule.Member("direction").AsString() == "Inbound"
        || rule.Member("allow").Items().Any() && rule.Member("direction").AsString() != "EGRESS" && !rule.Member("disabled").IsTrue();

    private static IEnumerable<string> Matching(JsonElement rule, string[] attributes, string[] values) =>
        attributes.SelectMany(name => Strings(rule.Member(name))).Intersect(values, StringComparer.Ordinal)
            .Select(value => $"{value} {TargetsOf(rule)}");

    private static string TargetsOf(JsonElement rule) =>
        string.Join(' ', IdentifyingAttributes.RuleTargets.Select(name => IdentityOf(rule.Member(name))));

    /// <summary>The statements of an IAM policy that allow something to every principal, without a condition.</summary>
    private static List<string> PublicStatements(JsonElement attribute)
    {
        if (attribute.AsString() is not { } text || text.AsSpan().TrimStart() is not ['{', ..])
            return [];
        try
        {
            var statements = JsonElement.Parse(text).Member("Statement");
            return [.. statements.Items().Append(statements).Where(IsPublicStatement).Select(IdentityOf)];
        }
        catch (Exception unreadable) when (unreadable is JsonException or InvalidOperationException)
        {
            return [];
        }
    }

    private static bool IsPublicStatement(JsonElement statement)
    {
        var principal = statement.Member("Principal");
        return statement.Member("Effect").AsString() == "Allow"
            && !statement.Member("Condition").Members().Any()
            && Strings(principal).Concat(Strings(principal.Member("AWS"))).Contains("*", StringComparer.Ordinal);
    }

    /// <summary>Equal for values that differ only in their formatting and in the order of their members.</summary>
    private static string IdentityOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Undefined or JsonValueKind.Null => "",
        JsonValueKind.Object => $"{{{string.Join(',', value.Members().Select(IdentityOfMember).Order(StringComparer.Ordinal))}}}",
        JsonValueKind.Array => $"[{string.Join(',', value.Items().Select(IdentityOf))}]",
        _ => value.AsString() is { } text ? $"{text.Length}:{text}" : value.GetRawText(),
    };

    private static string IdentityOfMember(JsonProperty member) => $"{member.Name.Length}:{member.Name}{IdentityOf(member.Value)}";

    private static IEnumerable<string> Strings(JsonElement value) =>
        value.Items().Append(value).Select(item => item.AsString()).OfType<string>();
}
