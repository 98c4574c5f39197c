using static Qingjian.Staff.Equipment.EquipmentState;

namespace Qingjian.Staff.Equipment;

internal static class DeviceStateMachine
{
    /// <summary>A default of this program: time enough to book a laboratory before a calibration lapses.</summary>
    public const int WarningDays = 30;

    public static readonly StateMachine<Device, EquipmentState> Table = new StateMachine<Device, EquipmentState>("equipment", "装备", topic: "equipment")
        .UserAction<LendDevice, LendDevice.Request>("lend", "借出", Permission.KeepEquipment, Transition.From(InStore).To(Lent))
        .UserAction<TakeBackDevice, EmptyRequest>("take-back", "归还", Permission.KeepEquipment, Transition.From(Lent).To(InStore))
        .UserAction<FetchDevice, FetchDevice.Request>("fetch", "取回入库", Permission.KeepEquipment, Transition.From(Repairing).To(InStore))
        .UserAction<CalibrateDevice, CalibrateDevice.Request>("calibrate", "登记检定", Permission.KeepEquipment, Transition.From(InStore, Lent, Repairing))
        .UserAction<ReasonRequest>("repair", "送修送检", Permission.KeepEquipment, Transition.From(InStore).To(Repairing))
        .UserAction<AmendDevice, AmendDevice.Request>("amend", "修改", Permission.KeepEquipment, Transition.From(InStore, Lent, Repairing))
        .UserAction<TransferDevice, TransferDevice.Request>("transfer", "调拨", Permission.KeepEquipment, Transition.From(InStore))
        .UserAction<WithdrawCalibration, WithdrawCalibration.Request>(
            "withdraw-calibration",
            "撤销检定记录",
            Permission.KeepEquipment,
            Transition.From(InStore, Lent, Repairing)
        )
        .UserAction<ReasonRequest>("lose", "报失", Permission.KeepEquipment, Transition.From(InStore, Lent, Repairing).To(Lost))
        .UserAction<ReasonRequest>("find", "找回", Permission.KeepEquipment, Transition.From(Lost).To(InStore))
        .UserAction<ReasonRequest>("scrap", "报废", Permission.KeepEquipment, Transition.From(InStore, Repairing, Lost).To(Scrapped))
        .OnEnteringState<TimeProvider>((_, device, now) => device.OnEnterState(now));
}
