namespace Qingjian.Monitoring.Line.Damage;

internal static class DamagedBlockLife
{
    public static readonly Life<DamagedBlock, DamagedBlockState> Table = new Life<DamagedBlock, DamagedBlockState>("damaged-block", "数据损坏")
        .UserAction<ReasonRequest>("acknowledge", "确认已处理", Permission.ManageSettings, Way.From(DamagedBlockState.Found).To(DamagedBlockState.Acknowledged))
        .UserAction<ReasonRequest>("reopen", "改回待处理", Permission.ManageSettings, Way.From(DamagedBlockState.Acknowledged).To(DamagedBlockState.Found))
        .SystemAction<EndDamage, EmptyRequest>("end", "恢复", Way.From(DamagedBlockState.Acknowledged).To(DamagedBlockState.Readable));
}
