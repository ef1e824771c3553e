namespace Approvals.Domain.Requests;

/// <summary>Collects the errors of a request by field, so that the caller gets all of them at once.</summary>
public sealed class ValidationErrors
{
    private readonly Dictionary<string, List<string>> messages = new(StringComparer.Ordinal);

    /// <summary>True if a field has an error.</summary>
    public bool Any => messages.Count > 0;

    /// <summary>How many fields have an error.</summary>
    public int Count => messages.Count;

    /// <summary>Adds an error to a field.</summary>
    public void Add(string field, string message)
    {
        if (!messages.TryGetValue(field, out var known))
            messages[field] = known = [];
        // Several parts of a field may have the same error. It is reported once.
        if (!known.Contains(message))
            known.Add(message);
    }

    /// <summary>Adds an error to a field if <paramref name="when"/> is true.</summary>
    public void Add(string field, string? message, bool when)
    {
        if (when)
            Add(field, message ?? "Invalid value.");
    }

    /// <summary>The messages by field.</summary>
    public IReadOnlyDictionary<string, string[]> ToErrors() =>
        messages.ToDictionary(entry => entry.Key, entry => entry.Value.ToArray(), StringComparer.Ordinal);
}
