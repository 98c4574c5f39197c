namespace Qingjian.Exchange.Returns;

/// <summary>Closes a returned row because its matter was sent again in the batch with the given number.</summary>
internal sealed class CloseReturnedRow : EntityAction<ReturnedRow, string>
{
    public override Task<Refusal?> Execute(ReturnedRow entity, string ask, UnitOfWork work)
    {
        work.AddHistory($"已随{ask}再报");
        return Task.FromResult<Refusal?>(null);
    }
}
