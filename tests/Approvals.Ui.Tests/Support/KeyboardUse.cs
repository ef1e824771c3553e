using Microsoft.Playwright;

namespace Approvals.Ui.Tests.Support;

/// <summary>Operates a page with the keyboard only. Elements are reached with the Tab key, never by a click or a script.</summary>
internal static class KeyboardUse
{
    private const int MaxTabs = 200;

    /// <summary>Moves to an element and presses a key there.</summary>
    public static async Task PressOnAsync(this Person person, ILocator target, string key = "Enter")
    {
        await person.TabToAsync(target);
        await person.Page.Keyboard.PressAsync(key);
    }

    /// <summary>Moves to a link or button, presses Enter, and waits for the next page.</summary>
    public static async Task GoAsync(this Person person, ILocator target)
    {
        await person.TabToAsync(target);
        var loaded = new TaskCompletionSource();
        person.Page.Load += Complete;
        await person.Page.Keyboard.PressAsync("Enter");
        await loaded.Task.WaitAsync(TimeSpan.FromSeconds(60));
        person.Page.Load -= Complete;

        void Complete(object? sender, IPage page) => loaded.TrySetResult();
    }

    /// <summary>Replaces the text of a field.</summary>
    public static async Task TypeAsync(this Person person, ILocator field, string text)
    {
        await person.PressOnAsync(field, "Control+a");
        await person.Page.Keyboard.TypeAsync(text);
    }

    /// <summary>Selects an option by typing the start of its text.</summary>
    public static async Task ChooseAsync(this Person person, ILocator select, string text)
    {
        await person.TabToAsync(select);
        await person.Page.Keyboard.TypeAsync(text);
    }

    public static ILocator Link(this Person person, string name) => person.Page.GetByRole(AriaRole.Link, new() { Name = name }).First;

    private static async Task TabToAsync(this Person person, ILocator target)
    {
        for (var tabs = 0; !await target.EvaluateAsync<bool>("element => element === document.activeElement"); tabs++)
        {
            tabs.ShouldBeLessThan(MaxTabs, $"The Tab key does not reach {target} on {person.Page.Url}.");
            await person.Page.Keyboard.PressAsync("Tab");
        }
    }
}
