using System.Text.Json;
using Approvals.Domain.Json;

namespace Approvals.Application.Facts.Terraform;

/// <summary>Recognizes the rules that allow access from anywhere or by anyone. docs/artifacts.md lists the recognized forms.</summary>
internal static class PublicAccess
{
    private static readonly string[] Anywhere = ["0.0.0.0/0", "::/0", "*", "Internet", "Any"];
    private static readonly string[] Anyone = ["public-read", "public-read-write", "authenticated-read", "allUsers", "allAuthenticatedUsers"];
    private static readonly string[] Grantees = ["acl", "member", "members", "entity"];

    private static readonly string[] Sources =
        ["cidr_blocks", "ipv6_cidr_blocks", "cidr_block", "ipv6_cidr_block", "cidr_ipv4", "cidr_ipv6", "source_ranges", "source_address_prefix", "source_address_prefixes"];

    /// <summary>The attributes that say what a rule gives access to.</summary>
    private static readonly string[] Targets = ["protocol", "ip_protocol", "from_port", "to_port", "allow", "destination_port_range", "destination_port_ranges", "role"];

    /// <summary>True if the resource gets a public rule that it did not have. Other public rules of the resource make no difference.</summary>
    public static bool HasNewRule(string type, JsonElement before, JsonElement after, WorkBudget budget)
    {
        budget.Spend(before.Size() + after.Size());
        return RulesOf(type, after).Except(RulesOf(type, before), StringComparer.Ordinal).Any();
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
            .Select(value => $"{value} {string.Join(' ', Targets.Select(name => rule.Member(name) is var target && target.HasValue() ? CanonicalJson.Write(target) : ""))}");

    /// <summary>The statements of an IAM policy that allow something to every principal, without a condition.</summary>
    private static IEnumerable<string> PublicStatements(JsonElement attribute)
    {
        var statements = attribute.AsString() is { } text && EmbeddedJson.Parse(text) is { } policy ? policy.Member("Statement") : default;
        return statements.Items().Append(statements)
            .Where(statement => statement.Member("Effect").AsString() == "Allow" && !statement.Member("Condition").Members().Any()
                && Strings(statement.Member("Principal")).Concat(Strings(statement.Member("Principal").Member("AWS"))).Contains("*", StringComparer.Ordinal))
            .Select(CanonicalJson.Write);
    }

    private static IEnumerable<string> Strings(JsonElement value) => value.Items().Append(value).Select(item => item.AsString()).OfType<string>();
}
