using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Damage;

/// <summary>A payment on what is owed.</summary>
internal sealed class PayDamage(CaseOffice office, FileStore files) : ActOnDamage<PayDamage.Request>(office, files, DamageStep.Payment)
{
    internal sealed record Request(
        long Version,
        [Asks("缴纳日期")] DateOnly On,
        [Asks("金额（元）")] decimal Amount,
        [Asks("票据号")] string Receipt,
        [Asks("票据", Optional = true)] IReadOnlyList<string>? FileIds
    ) : IDamageNote
    {
        string IDamageNote.Text => $"{PaperWords.Figures(new Money(Amount))}元，票据号{Receipt.Trim()}";
    }

    protected override Task<bool> Useful(DamageClaim track, CaseWork work) => Task.FromResult(track.Unpaid() > 0);

    protected override Task<Refusal?> Follow(DamageClaim claim, Request request, CaseWork work)
    {
        var why = NoAmount(request.Amount)
            ?? (
                request.Amount > 0 && request.Amount <= claim.Unpaid()
                    ? null
                    : Refusal.OfField("damage-amount", "amount", $"金额应大于零，且不超过未缴的{PaperWords.Figures(new Money(claim.Unpaid()))}元。")
            );
        if (why is null)
            claim.Paid = new(claim.Paid.Yuan + request.Amount);
        return Task.FromResult(why);
    }
}
