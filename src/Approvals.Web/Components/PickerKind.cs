namespace Approvals.Web.Components;

/// <summary>What a <see cref="Picker"/> takes.</summary>
public enum PickerKind
{
    /// <summary>One user.</summary>
    Person,

    /// <summary>One user who has a local account.</summary>
    Account,

    /// <summary>One user or service.</summary>
    Actor,

    /// <summary>Groups, as described by <see cref="GroupsField"/>.</summary>
    Groups,

    /// <summary>Users, groups and services, as described by <see cref="PrincipalLines"/>.</summary>
    Principals,
}
