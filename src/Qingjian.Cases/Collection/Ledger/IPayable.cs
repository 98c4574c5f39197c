using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Collection.Ledger;

/// <summary>A kind of thing in the ledger that takes payments.</summary>
internal interface IPayable
{
    /// <summary>Whether it answers for penalties on the spot; else for cases.</summary>
    bool OnTheSpot { get; }

    /// <summary>The money of one of them.</summary>
    Task<FineBook> Book(string id, CancellationToken ct);

    /// <summary>Records a payment as the caller, in a commit of its own; says why not.</summary>
    Task<Refusal?> Pay(string id, Payment payment, CancellationToken ct);
}

/// <summary>Cases as they take payments.</summary>
internal sealed class PayableCases(MattersDb db, Debts debts, Workflow<Case> workflow) : IPayable
{
    public bool OnTheSpot => false;

    public async Task<FineBook> Book(string id, CancellationToken ct) =>
        debts.BookOf(
            await db.Set<Case>().AsNoTracking().SingleAsync(caseFile => caseFile.Id == id, ct),
            await db.Set<DeadlineInstance>().AsNoTracking().Where(clock => clock.OwnerId == id).ToListAsync(ct)
        );

    public async Task<Refusal?> Pay(string id, Payment payment, CancellationToken ct)
    {
        var caseFile = await db.Set<Case>().SingleAsync(each => each.Id == id, ct);
        return await workflow.Run<RecordPayment, RecordPayment.Request>(
            caseFile,
            new(payment.On, payment.Principal, payment.LateFee, payment.ReceiptNo, payment.Channel, caseFile.Version, payment.Confiscated),
            ct
        );
    }
}
