namespace Approvals.Domain.Accounts;

/// <summary>
/// The building blocks of common passwords. Published lists of whole passwords would add little, because nearly all of their entries are
/// shorter than <see cref="PasswordRules.MinLength"/>.
/// </summary>
internal static class CommonPasswords
{
    /// <summary>Example passphrases and quotations that people choose when a password must be long.</summary>
    private static readonly string[] Phrases =
    [
        "correcthorsebatterystaple", "correcthorsebattery", "horsebatterystaple", "tr0ub4dor&3", "thequickbrownfoxjumpsoverthelazydog",
        "thequickbrownfoxjumpedoverthelazydog", "thequickbrownfoxjumps", "thequickbrownfox", "loremipsumdolorsitamet", "loremipsum",
        "maytheforcebewithyou", "tobeornottobethatisthequestion", "tobeornottobe", "supercalifragilisticexpialidocious",
        "supercalifragilistic", "antidisestablishmentarianism", "allyourbasearebelongtous", "nevergonnagiveyouup", "winteriscoming",
        "onceuponatime", "maryhadalittlelamb", "twinkletwinklelittlestar", "onetwothreefourfive", "onetwothreefour", "opensesame",
        "thisismy", "thisisavery", "thisisa", "mypasswordis", "fifteencharacters", "manchesterunited",
    ];

    private static readonly string[] Words =
    [
        "password", "passw0rd", "p@ssword", "p@ssw0rd", "passphrase", "approvals", "approval", "administrator", "admin", "operator",
        "changeme", "welcome", "letmein", "iloveyou", "secret", "secure", "trustno1", "forever", "football", "baseball", "basketball",
        "sunshine", "princess", "superman", "batman", "starwars", "pokemon", "dragon", "monkey", "master", "shadow", "whatever", "computer",
    ];

    /// <summary>Lowercase and without separators.</summary>
    public static IReadOnlyList<string> Parts { get; } = [.. Phrases, .. Words];
}
