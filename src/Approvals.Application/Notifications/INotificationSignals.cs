namespace Approvals.Application.Notifications;

/// <summary>Reports recipients who have a new in-app notification.</summary>
public interface INotificationSignals
{
    /// <summary>Calls the listener with each such recipient until the result is disposed.</summary>
    /// <param name="recipients">Returns the recipients that the listener currently serves.</param>
    IDisposable Subscribe(Action<string> listener, Func<IReadOnlyCollection<string>> recipients);
}
