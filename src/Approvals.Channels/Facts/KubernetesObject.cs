using System.Globalization;

namespace Approvals.Channels.Facts;

/// <summary>One object of a manifest.</summary>
public sealed record KubernetesObject(string Kind, string Name)
{
    /// <summary>Null if the manifest names none.</summary>
    public required string? Namespace { get; init; }

    /// <summary>Null if the object has none.</summary>
    public required int? Replicas { get; init; }

    /// <summary>What its containers run.</summary>
    public required IReadOnlyList<string> Images { get; init; }

    /// <summary>Such as <c>Deployment checkout in payments: 3 replicas of registry.example.com/checkout:4.18.0</c>.</summary>
    public string Text
    {
        get
        {
            var name = $"{Kind} {Name}{(Namespace is null ? "" : " in " + Namespace)}";
            var what = string.Join(
                " of ",
                new[] { Replicas is { } count ? string.Create(CultureInfo.InvariantCulture, $"{count} {(count == 1 ? "replica" : "replicas")}") : null, Images.Count > 0 ? string.Join(", ", Images) : null }.OfType<string>());
            return what.Length == 0 ? name : $"{name}: {what}";
        }
    }
}
