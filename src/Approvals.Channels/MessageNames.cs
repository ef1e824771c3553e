using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Channels;

/// <summary>The names of all people in a message, including the recipient, so that no two of them look the same.</summary>
internal static class MessageNames
{
    public static ShownNames Of(OutgoingMessage message) => ShownNames.WholeOf(PeopleIn(message), message.DisplayNames);

    public static async Task<OutgoingMessage> WithDisplayNamesAsync(
        this OutgoingMessage message, IDisplayNames displayNames, CancellationToken cancellationToken)
    {
        var oldest = message.Digest.Append(message).Min(item => item.Approval.CreatedAt);
        return message with { DisplayNames = await displayNames.TryFindAsync(PeopleIn(message), oldest, cancellationToken) };
    }

    private static IEnumerable<Principal> PeopleIn(OutgoingMessage message)
    {
        var people = message.Digest.Append(message).SelectMany(item => ShownNames.In(item.Approval));
        return Principal.TryParse(message.Recipient, out var recipient) ? people.Append(recipient) : people;
    }
}
