using Approvals.Application.Signing;

namespace Approvals.Application.Audit;

/// <summary>The roots of the database and of an export, compared with each other.</summary>
/// <param name="Roots">Those with a valid signature, each once.</param>
/// <param name="Faults">A line for each root that is missing, different or not signed by the service.</param>
public sealed record RootComparison(IReadOnlyList<AuditRoot> Roots, IReadOnlyList<string> Faults)
{
    public static RootComparison Read(IReadOnlyList<SignedRoot> stored, IReadOnlyList<string> exported, JsonWebKeySet keys)
    {
        var (roots, faults) = (new List<AuditRoot>(), new List<string>());
        string? previous = null;
        var number = 0;
        foreach (var signed in stored)
        {
            number++;
            var root = SignedRoots.Read(signed.Text, keys);
            if (root is null || root.Number != signed.Number)
                faults.Add($"root {signed.Number} This root was not signed by the server.");
            else if (signed.Number != number || root.Previous != previous)
                faults.Add($"root {signed.Number} This root does not link to the previous root.");
            if (root is not null)
                roots.Add(root);
            (previous, number) = (SignedRoots.DigestOf(signed.Text), signed.Number);
        }

        var known = stored.Select(signed => signed.Text).ToHashSet(StringComparer.Ordinal);
        foreach (var text in exported.Where(text => !known.Contains(text)).Distinct(StringComparer.Ordinal))
        {
            if (SignedRoots.Read(text, keys) is { } root)
            {
                faults.Add($"root {root.Number} This root is in the export but missing from the database.");
                roots.Add(root);
            }
            else
            {
                faults.Add($"root ? The export contains a root that was not signed by a known key: {text[..Math.Min(text.Length, 40)]}…");
            }
        }

        return new RootComparison(roots, faults);
    }
}
