using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Application.Keys;
using Approvals.Domain.Json;
using Approvals.Storage.AdminLog;

namespace Approvals.Storage.Keys;

/// <summary>Describes changes to API keys for the administration log.</summary>
internal static class KeyChanges
{
    /// <param name="lifetimeDays">See <see cref="NewApiKey.LifetimeDays"/>.</param>
    public static AdminChange Created(ApiKey key, int? lifetimeDays)
    {
        var after = PermissionsOf(key);
        var details = new JsonObject { ["id"] = key.Id.ToString(), ["prefix"] = key.Prefix };
        if (lifetimeDays is { } days)
            after["lifetimeDays"] = days;
        (lifetimeDays is null ? after : details)["expiresAt"] = ExpirationOf(key);
        return new AdminChange("key.created", "service:" + key.Name, null, after) { Details = details };
    }

    public static AdminChange Revoked(ApiKey key)
    {
        var before = PermissionsOf(key);
        before["expiresAt"] = ExpirationOf(key);
        before["id"] = key.Id.ToString();
        before["prefix"] = key.Prefix;
        return new AdminChange("key.revoked", "service:" + key.Name, before, null);
    }

    private static string? ExpirationOf(ApiKey key) => key.ExpiresAt is { } time ? UtcJsonConverter.Text(time) : null;

    private static JsonObject PermissionsOf(ApiKey key)
    {
        var state = new JsonObject
        {
            ["name"] = key.Name,
            ["roles"] = LoggedValues.ListOf(key.Roles),
            ["groups"] = LoggedValues.ListOf(key.Groups.Select(name => "group:" + name)),
        };
        if (key.Agent is { } agent)
        {
            state["agent"] = new JsonObject
            {
                ["owner"] = agent.Owner,
                ["run"] = agent.Run,
                ["host"] = agent.Host,
                ["questionsPerHour"] = agent.QuestionsPerHour,
                ["callsPerHour"] = agent.CallsPerHour,
            };
        }

        return state;
    }
}
