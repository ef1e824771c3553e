namespace Approvals.Cli.Terraform;

/// <summary>The attributes that are omitted from a plan that is too large, in the order in which they are given up.</summary>
internal enum Omission
{
    /// <summary><c>tags_all</c> and similar attributes, if they only repeat another attribute.</summary>
    Duplicates,

    /// <summary>Attributes of new resources that the configuration does not set and that have no value until apply, such as <c>arn</c>.</summary>
    ComputedOfCreated,

    Unchanged,

    /// <summary>Attributes of resources that are destroyed or removed from the state.</summary>
    OfDestroyed,

    /// <summary>As <see cref="ComputedOfCreated"/>, for replaced resources. The old value belongs to the object that is destroyed.</summary>
    ComputedOfReplaced,
}
