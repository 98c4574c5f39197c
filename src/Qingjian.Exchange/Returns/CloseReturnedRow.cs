namespace Qingjian.Exchange.Returns;

/// <summary>Its matter has left again, with the batch of this number.</summary>
internal sealed class CloseReturnedRow : EntityAction<ReturnedRow, string>
{
    public override Task<Refusal?> Execute(ReturnedRow entity, string ask, UnitOfWork work)
    {
        work.AddHistory($"已随{ask}再报");
        return Task.FromResult<Refusal?>(null);
    }
}
