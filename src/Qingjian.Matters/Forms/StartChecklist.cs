namespace Qingjian.Matters.Forms;

/// <summary>生效: its first day has come.</summary>
internal sealed class StartChecklist(MattersDb db) : ActOn<OwnChecklist, Plain>
{
    public override Task<Refusal?> Do(OwnChecklist entity, Plain ask, Work work) => ReplaceChecklist.Before(entity, db, work);
}
