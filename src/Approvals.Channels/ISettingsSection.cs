namespace Approvals.Channels;

/// <summary>
/// A section of the configuration, as a channel reads it. A method returns null for a key that is absent or invalid. An invalid value
/// prevents startup, and so does a key that no method reads.
/// </summary>
public interface ISettingsSection
{
    /// <summary>The last part of the section's path.</summary>
    string Name { get; }

    bool Exists { get; }

    ISettingsSection Section(string key);

    IReadOnlyList<ISettingsSection> Children(string key);

    string? Text(string key);

    /// <summary>A value that is never printed, and that can also come from the file in <c>KEY_FILE</c>.</summary>
    string? Secret(string key);

    bool? Flag(string key);

    int? Integer(string key, int least, int most);

    TimeSpan? PositiveDuration(string key);

    T Choice<T>(string key, T fallback)
        where T : struct, Enum;

    /// <summary>Numbered keys, or one value separated by commas.</summary>
    IReadOnlyList<string> List(string key);

    Uri? Url(string key);

    /// <summary>A URL that is also a <see cref="Secret"/>.</summary>
    Uri? SecretUrl(string key);

    /// <summary>A URL that must use HTTPS, except on this machine.</summary>
    Uri? AuthorityUrl(string key);

    /// <param name="message">The rest of a sentence that starts with the setting's name, without the period.</param>
    void AddError(string key, string message);

    /// <summary>Reports an invalid value. The message includes the value, so do not use this for secrets.</summary>
    /// <param name="expected">A noun phrase that describes the valid values, such as "an email address".</param>
    void AddInvalidValue(string key, string value, string expected);
}
