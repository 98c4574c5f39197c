using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Exchange.Returns;

/// <summary>更正后再报: the matter goes with the next batch, even if it is unchanged because the fault was the platform's.</summary>
internal sealed class MendReturnedRow : EntityAction<ReturnedRow, EmptyRequest>
{
    public override Task<Refusal?> Guard(ReturnedRow entity, UnitOfWork work) => Task.FromResult(entity.Matter.CheckMayCorrect(work.Caller));

    public override Task<Refusal?> Execute(ReturnedRow entity, EmptyRequest request, UnitOfWork work)
    {
        if (entity.BatchId is null)
        {
            entity.State = ReturnedRowState.Resent;
            work.Publish(new RowMended(entity.RowId));
        }
        work.AddHistory(entity.BatchId is null ? "再报：内容未变的按原内容，已更正公开信息的随新的一批报送" : "已更正，列入下一批");
        return Task.FromResult<Refusal?>(null);
    }
}
