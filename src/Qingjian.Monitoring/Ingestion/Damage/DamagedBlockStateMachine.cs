namespace Qingjian.Monitoring.Ingestion.Damage;

internal static class DamagedBlockStateMachine
{
    public static readonly StateMachine<DamagedBlock, DamagedBlockState> Table = new StateMachine<DamagedBlock, DamagedBlockState>("damaged-block", "数据损坏")
        .UserAction<ReasonRequest>(
            "acknowledge",
            "确认已处理",
            Permission.ManageSettings,
            Transition.From(DamagedBlockState.Found).To(DamagedBlockState.Acknowledged)
        )
        .UserAction<ReasonRequest>(
            "reopen",
            "改回待处理",
            Permission.ManageSettings,
            Transition.From(DamagedBlockState.Acknowledged).To(DamagedBlockState.Found)
        )
        .SystemAction<EndDamage, EmptyRequest>("end", "恢复", Transition.From(DamagedBlockState.Acknowledged).To(DamagedBlockState.Readable));
}
