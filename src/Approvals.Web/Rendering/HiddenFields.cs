namespace Approvals.Web.Rendering;

/// <summary>The names of the hidden fields that every form has.</summary>
internal static class HiddenFields
{
    /// <summary>The field with the person as whom the page with the form was opened.</summary>
    public const string OpenedAs = "openedAs";
}
