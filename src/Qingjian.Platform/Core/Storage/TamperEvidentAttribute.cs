namespace Qingjian.Platform.Core.Storage;

/// <summary>Rows of this type hold evidence. Each commit enters a digest of every column that it writes into the evidence log, and the integrity check compares
/// the rows with these digests. The rows are written only by <see cref="ModuleDb.Commit"/>: a change by plain SQL, even in a migration, is a fault.</summary>
/// <param name="ownerType">Type of the object that a row belongs to, as in its audit records, e.g. <c>inspection</c>.</param>
/// <param name="ownerId">Name of the property that holds the id of that object.</param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class TamperEvidentAttribute(string ownerType, string ownerId) : Attribute
{
    /// <summary>Kind of the object that a row belongs to.</summary>
    public string OwnerType { get; } = ownerType;

    /// <summary>Name of the property that holds its id.</summary>
    public string OwnerId { get; } = ownerId;
}
