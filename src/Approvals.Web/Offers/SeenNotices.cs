using Approvals.Application.Commands;
using Approvals.Domain;
using Approvals.Facts.Notices;

namespace Approvals.Web.Offers;

/// <summary>The form field that has the <see cref="NoticeKeys"/> of what a page showed.</summary>
public static class SeenNotices
{
    public const string Field = "notices";

    /// <summary>Returns null if the form has no such field. Like a vote through the API, its vote is not held.</summary>
    public static ShownNotices? Read(IFormCollection form, Approval current) =>
        form.ContainsKey(Field) ? new ShownNotices(current, form[Field].ToString()) : null;
}
