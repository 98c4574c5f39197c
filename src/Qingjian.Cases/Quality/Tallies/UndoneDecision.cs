using Qingjian.Cases.Ordinary;
using Qingjian.Matters.Contract;

namespace Qingjian.Cases.Quality.Tallies;

/// <summary>A decision that was changed, revoked or held unlawful, as statistics count it.</summary>
internal sealed class UndoneDecision : IScoped
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string CaseId { get; init; }
    public string? EnterpriseId { get; init; }

    /// <summary>Of the decision.</summary>
    public required string Number { get; init; }
    public DateOnly UndoneOn { get; init; }

    /// <summary>As <see cref="CaseDecisionUndone"/> tells them.</summary>
    public required string How { get; init; }
    public required string Body { get; init; }
    public required string Ground { get; init; }
}

/// <summary>Hears that a decision no longer stands, or stands again.</summary>
[StoredName("Qingjian.Cases.Quality.CountUndone", Title = "统计被纠正的决定")]
internal sealed class CountUndone(MattersDb db, LiveSignals live) : IHear<CaseDecisionUndone>, IHear<CaseDecisionRestored>
{
    public async Task Hear(CaseDecisionRestored fact, CancellationToken ct)
    {
        // This fails while the undoing has not been counted yet, and is then told again.
        var counted = db.Set<UndoneDecision>().IgnoreQueryFilters().Where(row => row.CaseId == fact.CaseId && row.Number == fact.Number);
        db.Remove(await counted.OrderBy(row => row.Id).FirstAsync(row => row.UndoneOn == fact.UndoneOn && row.How == fact.How, ct));
        await db.Commit(new AuditRecord("case.tally", "case", "tallies", $"{fact.Number}不再统计为被纠正的决定"), ct);
        live.Raise("case-tallies");
    }

    public async Task Hear(CaseDecisionUndone fact, CancellationToken ct)
    {
        // A penalty on the spot has no case, and is in none of these figures.
        if (await db.Set<Case>().IgnoreQueryFilters().AsNoTracking().SingleOrDefaultAsync(each => each.Id == fact.CaseId, ct) is not { } caseFile)
            return;
        var row = new UndoneDecision
        {
            Id = NewId.Make(),
            Division = fact.Division,
            CaseId = fact.CaseId,
            EnterpriseId = caseFile.EnterpriseId,
            Number = fact.Number,
            UndoneOn = fact.On,
            How = fact.How,
            Body = fact.By,
            Ground = fact.Ground,
        };
        db.Add(row);
        await db.Commit(new AuditRecord("case.tally", "case", "tallies", $"统计被纠正的决定 {fact.Number}"), ct);
        live.Raise("case-tallies");
    }
}
