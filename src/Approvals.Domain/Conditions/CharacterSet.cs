using System.Text.RegularExpressions;

namespace Approvals.Domain.Conditions;

/// <summary>The characters that a literal, escape or class matches. .NET decides this, including case and Unicode categories.</summary>
internal sealed class CharacterSet(string atom, RegexOptions options)
{
    private readonly Regex regex = new(atom, options | RegexOptions.CultureInvariant, Regex.InfiniteMatchTimeout);
    private char? last;
    private bool containsLast;

    /// <summary>Remembers its last result, because all copies of a repeated atom share one set.</summary>
    /// <param name="character">The character to test.</param>
    /// <param name="steps">Grows by the cost of the test.</param>
    public bool Contains(char character, ref int steps)
    {
        if (character != last)
        {
            last = character;
            containsLast = regex.IsMatch([character]);
            steps += 4 + (atom.Length / 4);
        }

        return containsLast;
    }
}
