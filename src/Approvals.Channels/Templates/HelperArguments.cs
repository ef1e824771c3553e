using System.Globalization;
using HandlebarsDotNet;

namespace Approvals.Channels.Templates;

/// <summary>Reads the arguments of a template helper.</summary>
internal static class HelperArguments
{
    public static string TextAt(this Arguments arguments, int index) =>
        Convert.ToString(arguments[index], CultureInfo.InvariantCulture) ?? "";

    public static int NumberAt(this Arguments arguments, int index) => int.Parse(arguments.TextAt(index), CultureInfo.InvariantCulture);
}
