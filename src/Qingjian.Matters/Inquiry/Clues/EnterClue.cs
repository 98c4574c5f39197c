namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Registers a clue: number, thread, filing deadline, history; one transaction.</summary>
internal sealed class EnterClue(
    MattersDb db,
    IOfficers officers,
    ISources sources,
    InquiryLaw law,
    FilingClock clock,
    FileStore files,
    InformantMasks masks,
    Workflow<Clue> workflow
)
{
    public async Task<Clue> Enter(NewClue what, CancellationToken ct) => await Keep(await Make(what, ct), ct);

    /// <summary>Commits a clue that <see cref="Make"/> built.</summary>
    public async Task<Clue> Keep(Clue clue, CancellationToken ct)
    {
        db.Clues.Add(clue);
        var words = law.Sources(clue.FilingFrom).Words(clue.SourceCode, clue.SourceSubcode);
        var joins = clue.ThreadId == clue.Id ? "" : "；并入同一排放口的线索串";
        var work = workflow.BeginCreate(clue, "register", $"登记线索，来源：{words}{joins}", ct);
        foreach (var file in await files.Find(clue.FileIds, ct))
            work.Audit.AddEvidence("evidence.add", file.Sha256, file.Size);
        await workflow.Commit(clue, work);
        return clue;
    }

    /// <summary>Builds the clue with its number, thread and filing deadline, for an action that creates it.</summary>
    public async Task<Clue> Make(NewClue what, CancellationToken ct)
    {
        var now = db.Now;
        var bureau = await officers.OrganisationFor(what.Division, OrganisationKind.Bureau, ct);
        var foundOn = BeijingTime.DayOf(what.FoundAt);
        var filing = clock.Start(foundOn);
        var id = NewId.Make();
        var byGridWorker = what.PatrolId is not null || db.Caller.Role == Role.GridWorker || what is { By: not null, SourceSubcode: "grid" };
        if (await masks.OfClue(what, byGridWorker, ct) is { } mask)
            what = what with
            {
                Content = db.Seal(id, "事项", what.Content, mask),
                Place = db.Seal(id, "地点", what.Place, mask),
                Target = what.EnterpriseId is null ? db.Seal(id, "对象", what.Target, mask) : what.Target,
            };
        var thread = await ThreadOf(what.OutletId, ct) ?? id;

        var rule = law.Priorities(BeijingTime.DayOf(now));
        var weights = await Weigh(what, rule, ct);
        var points = weights.Sum(each => each.Points);
        var series = bureau?.Division ?? what.Division;
        var year = BeijingTime.DayOf(now).Year;
        return new Clue
        {
            Id = id,
            Number = await db.NextWrittenNumber<Clue>($"{bureau?.DocumentPrefix ?? series}线索", "clue", series, year, ct),
            ThreadId = thread,
            SourceCode = what.SourceCode,
            SourceSubcode = what.SourceSubcode,
            OrderId = what.OrderId,
            OrderNumber = what.OrderNumber,
            VerdictIds = [.. what.VerdictIds],
            HitId = what.HitId,
            BreachKind = what.BreachKind,
            Origin = what.Origin,
            PatrolId = what.PatrolId,
            GridId = what.GridId,
            FoundAt = what.FoundAt,
            RegisteredAt = now,
            RegisteredBy = what.By?.Id ?? db.Caller.PersonId,
            RegisteredByName = what.By?.Name ?? db.Caller.Name,
            HandlerId = bureau?.Id,
            HandlerName = bureau?.Name,
            EnterpriseId = what.EnterpriseId,
            OutletId = what.OutletId,
            OutletName = what.OutletName,
            Target = what.Target,
            Division = what.Division,
            Place = what.Place,
            Longitude = what.Longitude,
            Latitude = what.Latitude,
            Element = what.Element,
            Content = what.Content,
            FactorCode = what.FactorCode,
            FactFrom = what.FactFrom,
            FactTo = what.FactTo,
            FactValue = what.FactValue,
            FactLimit = what.FactLimit,
            FileIds = [.. what.FileIds],
            Priority = rule.Of(points),
            Points = points,
            Weights = weights,
            FilingFrom = foundOn,
            FilingWarn = filing.Warn,
            FilingDue = filing.Due,
        };
    }

    private async Task<IReadOnlyList<Weight>> Weigh(NewClue what, PriorityRule rule, CancellationToken ct)
    {
        var (words, since) = (law.Sources(db.Today), db.Now.AddDays(-rule.RepeatDays));
        if (what.EnterpriseId is not { } firm)
            return rule.Weigh(what, words, false, 0);
        var earlier = await db
            .Clues.EvenWithheld()
            .CountAsync(c => c.EnterpriseId == firm && c.RegisteredAt >= since && c.State != ClueState.Dismissed && c.State != ClueState.Unfounded, ct);
        return rule.Weigh(what, words, await sources.IsKeyUnit(firm, ct), earlier);
    }

    // Clues on one outlet that are open together belong to one matter.
    private async Task<string?> ThreadOf(string? outletId, CancellationToken ct) =>
        outletId is null
            ? null
            : await db
                .Clues.EvenWithheld()
                .Where(c => c.OutletId == outletId && ClueStateMachine.Open.Contains(c.State))
                .OrderBy(c => c.RegisteredAt)
                .Select(c => c.ThreadId)
                .FirstOrDefaultAsync(ct);
}
