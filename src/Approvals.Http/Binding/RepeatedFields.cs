namespace Approvals.Http.Binding;

/// <summary>
/// Finds a field that a form sent more than once. ASP.NET Core joins the values of such a field with commas, which gives a value that nobody typed.
/// </summary>
public static class RepeatedFields
{
    /// <summary>Returns the name of the first repeated field; null if there is none.</summary>
    /// <param name="isList">Identifies the fields that may have several values; null if the form has no such field.</param>
    public static string? Find(IFormCollection form, Func<string, bool>? isList = null) =>
        form.FirstOrDefault(field => field.Value.Count > 1 && isList?.Invoke(field.Key) != true).Key;

    public static string Describe(string field) => $"The form contains the field “{field}” more than once. No changes were made.";
}
