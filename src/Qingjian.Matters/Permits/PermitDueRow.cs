using Qingjian.Platform.Core.Undo;

namespace Qingjian.Matters.Permits;

/// <summary>A due day as <see cref="KeepPermitDues"/> stores it.</summary>
internal sealed record PermitDueRow(
    string Id,
    string EnterpriseId,
    string EnterpriseName,
    string Division,
    string DivisionName,
    string Title,
    string? Period,
    DateOnly DueOn,
    string Origin,
    PermitDueState State,
    string Remark,
    DateOnly? RemindedOn,
    bool Current,
    bool IsOpen,
    bool OnFile,
    bool CanTakeBack,
    bool CanRemind
) : IDivisionScoped
{
    /// <summary>The sort order of the row's state, and the row's position among those of its source.</summary>
    public int Urgency { get; init; }
    public int Ordinal { get; init; }
}

/// <summary>The stored due days are deleted with a source whose import is undone.</summary>
internal sealed class UndoPermitDues : UndoRule
{
    public override string Table => "registry_enterprise";

    public override IReadOnlyList<Reference> References => [new("matters_permit_due_row", "enterprise_id", ReferenceWay.GoesAlong)];
}
