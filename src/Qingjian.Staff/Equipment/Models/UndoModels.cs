using Qingjian.Platform.Core.Undo;

namespace Qingjian.Staff.Equipment.Models;

/// <summary>A model created by an import is removed with its last device, unless somebody has described it.</summary>
internal sealed class UndoModels : UndoRule
{
    public override string Table => "staff_device_model";
    public override bool Shared => true;
}
