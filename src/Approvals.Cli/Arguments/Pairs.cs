using System.CommandLine;

namespace Approvals.Cli.Arguments;

/// <summary>Options of the form <c>NAME=VALUE</c> that can be repeated.</summary>
internal static class Pairs
{
    public static Option<IReadOnlyDictionary<string, string>?> Option(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "NAME=VALUE",
        Arity = ArgumentArity.OneOrMore,
        CustomParser = result =>
        {
            var pairs = new Dictionary<string, string>(StringComparer.Ordinal);
            foreach (var text in result.Tokens.Select(token => token.Value))
            {
                if (text.Split('=', 2) is not [{ Length: > 0 } key, var value])
                    result.AddError($"'{text}' must be in the format NAME=VALUE.");
                else if (!pairs.TryAdd(key, value))
                    result.AddError($"'{key}' was specified more than once.");
            }

            return pairs;
        },
    };
}
