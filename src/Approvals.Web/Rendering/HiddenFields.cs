namespace Approvals.Web.Rendering;

/// <summary>The names of the hidden fields that forms share.</summary>
internal static class HiddenFields
{
    /// <summary>The field with the person as whom the page with the form was opened.</summary>
    public const string OpenedAs = "openedAs";

    /// <summary>The idempotency key of a form that creates something.</summary>
    public const string Key = "key";
}
