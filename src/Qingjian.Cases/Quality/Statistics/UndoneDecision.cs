using Qingjian.Cases.Ordinary;
using Qingjian.Matters.Contract;

namespace Qingjian.Cases.Quality.Statistics;

/// <summary>A decision that was changed, revoked or held unlawful, as statistics count it.</summary>
internal sealed class UndoneDecision : IDivisionScoped
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string CaseId { get; init; }
    public string? EnterpriseId { get; init; }

    /// <summary>The number of the decision.</summary>
    public required string Number { get; init; }
    public DateOnly UndoneOn { get; init; }

    /// <summary>This and the following properties are copied from <see cref="CaseDecisionUndone"/>.</summary>
    public required string How { get; init; }
    public required string Body { get; init; }
    public required string Ground { get; init; }
}

/// <summary>Updates the statistics when a decision is undone or restored.</summary>
[StoredName("Qingjian.Cases.Quality.CountUndone", Title = "统计被纠正的决定")]
internal sealed class CountUndone(MattersDb db, LiveSignals live) : IHandle<CaseDecisionUndone>, IHandle<CaseDecisionRestored>
{
    public async Task HandleEvent(CaseDecisionRestored message, CancellationToken ct)
    {
        // This throws if the undoing has not been counted yet; the event is then delivered again.
        var counted = db.Set<UndoneDecision>().IgnoreQueryFilters().Where(row => row.CaseId == message.CaseId && row.Number == message.Number);
        db.Remove(await counted.OrderBy(row => row.Id).FirstAsync(row => row.UndoneOn == message.UndoneOn && row.How == message.How, ct));
        await db.Commit(new AuditRecord("case.tally", "case", "tallies", $"{message.Number}不再统计为被纠正的决定"), ct);
        live.Raise("case-tallies");
    }

    public async Task HandleEvent(CaseDecisionUndone message, CancellationToken ct)
    {
        // A penalty on the spot has no case, and is in none of these figures.
        if (await db.Set<Case>().IgnoreQueryFilters().AsNoTracking().SingleOrDefaultAsync(each => each.Id == message.CaseId, ct) is not { } caseFile)
            return;
        var row = new UndoneDecision
        {
            Id = NewId.Make(),
            Division = message.Division,
            CaseId = message.CaseId,
            EnterpriseId = caseFile.EnterpriseId,
            Number = message.Number,
            UndoneOn = message.On,
            How = message.How,
            Body = message.By,
            Ground = message.Ground,
        };
        db.Add(row);
        await db.Commit(new AuditRecord("case.tally", "case", "tallies", $"统计被纠正的决定 {message.Number}"), ct);
        live.Raise("case-tallies");
    }
}
