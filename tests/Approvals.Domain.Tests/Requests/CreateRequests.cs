using Approvals.Domain.Creation;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Requests;

/// <summary>Create requests by Rita, and assertions about their validation.</summary>
internal static class CreateRequests
{
    /// <summary>One character that has two UTF-16 code units.</summary>
    public const string TrafficLight = "\U0001F6A6";

    public static readonly CreateApprovalRequest Least = new() { Title = "Deploy" };

    public static string Long(int length) => new('x', length);

    public static List<T> Many<T>(int count, Func<int, T> item) => [.. Enumerable.Range(0, count).Select(item)];

    public static ApprovalRequest Accepted(CreateApprovalRequest createRequest, RequestDefaults? defaults = null)
    {
        var (request, errors) = CreateRequestValidator.Validate(createRequest, Rita.Self, defaults ?? new RequestDefaults());
        errors.ShouldBeEmpty();
        return request.ShouldNotBeNull();
    }

    /// <summary>Asserts that the create request is refused with one error, which is for this field.</summary>
    public static void ShouldBeRefusedFor(this CreateApprovalRequest createRequest, string field, string message)
    {
        var defaults = new RequestDefaults { KnownChannels = ["slack", "email", "webhook", "in-app"] };
        var (request, errors) = CreateRequestValidator.Validate(createRequest, Rita.Self, defaults);
        request.ShouldBeNull();
        errors.Keys.ShouldBe([field]);
        errors[field].ShouldHaveSingleItem();
        errors[field].ShouldContain(text => text.Contains(message, StringComparison.Ordinal), string.Join(" | ", errors[field]));
    }
}
