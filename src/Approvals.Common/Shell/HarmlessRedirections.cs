namespace Approvals.Common.Shell;

/// <summary>The exact redirections that write no file and run no program in bash, dash and zsh, after a command's name.</summary>
internal static class HarmlessRedirections
{
    private static readonly string[] Portable =
    [
        "2>&1",
        ">/dev/null", "> /dev/null", "1>/dev/null", "1> /dev/null", "2>/dev/null", "2> /dev/null",
        ">>/dev/null", ">> /dev/null", "1>>/dev/null", "1>> /dev/null", "2>>/dev/null", "2>> /dev/null",
    ];

    /// <summary>dash reads these as <c>&amp;</c> and the start of another command, so it would run the next word as a program.</summary>
    private static readonly string[] OnlyAtEnd = ["&>/dev/null", "&> /dev/null"];

    /// <returns>The length of the harmless redirection with which the text starts; 0 if there is none.</returns>
    public static int LengthAtStartOf(ReadOnlySpan<char> text)
    {
        foreach (var form in Portable)
        {
            if (text.StartsWith(form, StringComparison.Ordinal) && EndsWord(text[form.Length..]))
                return form.Length;
        }

        foreach (var form in OnlyAtEnd)
        {
            if (text.StartsWith(form, StringComparison.Ordinal) && EndsCommand(text[form.Length..].TrimStart(" \t")))
                return form.Length;
        }

        return 0;
    }

    private static bool EndsWord(ReadOnlySpan<char> rest) => rest.IsEmpty || rest[0] is ' ' or '\t' or '\n' or ';' or '|' or '&';

    private static bool EndsCommand(ReadOnlySpan<char> rest) =>
        rest.IsEmpty || rest[0] is '\n' or ';' or '|' || rest.StartsWith("&&", StringComparison.Ordinal);
}
