using System.Globalization;

namespace Approvals.Host.Tests.Support;

/// <summary>Names that no other test uses, for the people, groups, keys and policies on a shared server.</summary>
internal static class Unique
{
    private static int last;

    /// <summary>Appends a number. It has a fixed width, so that no name starts with another name.</summary>
    public static string Name(string stem) => string.Create(CultureInfo.InvariantCulture, $"{stem}-{Interlocked.Increment(ref last):D5}");

    public static string Email(string stem) => Name(stem) + "@example.com";

    public static string LocalPartOf(string email) => email.Split('@')[0];
}
