using Approvals.Channels.Formatting;
using Approvals.Channels.Templates;
using HandlebarsDotNet;

namespace Approvals.Channels.Teams;

/// <summary>JSON for Adaptive Cards. Templates put values into text runs, in which Teams reads no markup.</summary>
internal sealed class TeamsSyntax : JsonSyntax
{
    public override void AddHelpers(IHandlebars handlebars)
    {
        base.AddHelpers(handlebars);
        handlebars.RegisterHelper("code", (output, _, arguments) =>
            output.WriteSafeString(Escape(TeamsRichText.KeepSpaces(SafeText.Lines(arguments.TextAt(0))))));
        handlebars.RegisterHelper("formatted", (output, _, arguments) =>
            output.WriteSafeString(TeamsRichText.Of(arguments.TextAt(0), arguments.NumberAt(1))));
    }
}
