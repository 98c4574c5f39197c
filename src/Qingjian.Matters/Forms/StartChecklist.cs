namespace Qingjian.Matters.Forms;

/// <summary>生效: puts a scheduled edition in force once its first day has come.</summary>
internal sealed class StartChecklist(MattersDb db) : EntityAction<OwnChecklist, EmptyRequest>
{
    public override Task<Refusal?> Execute(OwnChecklist entity, EmptyRequest request, UnitOfWork work) => ReplaceChecklist.EndPreviousEdition(entity, db, work);
}
