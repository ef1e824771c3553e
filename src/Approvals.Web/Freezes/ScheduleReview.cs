using System.Text.Json;
using Approvals.Http.Binding;

namespace Approvals.Web.Freezes;

/// <summary>Records in a hidden field which values the operator has previewed, so that a changed schedule is previewed again.</summary>
internal static class ScheduleReview
{
    public const string Field = "reviewed";

    public static string DigestOf(FreezeForm form) => BodyReader.Hash(JsonSerializer.SerializeToElement(form.ToScheduleSpec()));
}
