using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Collection.Ledger;

/// <summary>A kind of entity in the ledger that takes payments.</summary>
internal interface IPayable
{
    /// <summary>True if it handles on-the-spot penalties, false if it handles cases.</summary>
    bool OnTheSpot { get; }

    /// <summary>Loads the fine book of one entity.</summary>
    Task<FineBook> LoadBook(string id, CancellationToken ct);

    /// <summary>Records a payment as the caller in its own commit, or returns the refusal.</summary>
    Task<Refusal?> Pay(string id, Payment payment, CancellationToken ct);
}

/// <summary>Cases as they take payments.</summary>
internal sealed class PayableCases(MattersDb db, Debts debts, Workflow<Case> workflow) : IPayable
{
    public bool OnTheSpot => false;

    public async Task<FineBook> LoadBook(string id, CancellationToken ct) =>
        debts.BuildBook(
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
