using Qingjian.Platform.Core.Undo;

namespace Qingjian.Staff.Equipment.Models;

/// <summary>A model that came with an imported device goes with the last device of it, unless somebody has described it.</summary>
internal sealed class UndoModels : UndoRule
{
    public override string Table => "staff_device_model";
    public override bool Shared => true;
}
