using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>Builds the stand-in case for an on-the-spot penalty, and copies changes to that case back to the penalty.</summary>
internal sealed class SpotCases(MattersDb db, IAgencies agencies, Clocks clocks, Debts debts) : ISpotPenaltyCases
{
    public static readonly Refusal NoAgency = Refusal.Of("no-agency", "未找到本区域的执法机关，请先在“机构”中登记生态环境局。");

    // A cache, because a page needs the stand-in once for each of its buttons.
    private readonly Dictionary<string, (Agency? Agency, string? ThreadId)> origins = [];

    public async Task<Case?> Find(string id, CancellationToken ct) =>
        await db.Set<SpotPenalty>().FindAsync([id], ct) is { } spot ? await BuildStandIn(spot, ct) : null;

    public async Task<IReadOnlyList<Case>> ListFined(DateOnly from, DateOnly to, Func<Party, string?, bool> isParty, CancellationToken ct)
    {
        var (first, last) = (BeijingTime.StartOf(from), BeijingTime.EndOf(to));
        var spots = await db.Set<SpotPenalty>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .Where(spot => spot.Fine != null && spot.RevokedOn == null && spot.DecidedAt >= first && spot.DecidedAt <= last)
            .OrderBy(spot => spot.DecidedAt)
            .ToListAsync(ct);
        var standIns = new List<Case>();
        foreach (var spot in spots.Where(spot => isParty(spot.Party, spot.EnterpriseId)))
            if (await BuildStandIn(spot, ct) is { } standIn)
                standIns.Add(standIn);
        return standIns;
    }

    /// <summary>Its stand-in; null where no agency covers its division any more.</summary>
    public async Task<Case?> BuildStandIn(SpotPenalty spot, CancellationToken ct)
    {
        if (!origins.TryGetValue(spot.Id, out var origin))
            origins[spot.Id] = origin = (
                await agencies.FindForDivision(spot.Division, ct),
                await db.Clues.Where(clue => clue.Id == spot.ClueId).Select(clue => clue.ThreadId).SingleOrDefaultAsync(ct)
            );
        if (origin.Agency is not { } agency)
            return null;
        var (day, officerNames) = (BeijingTime.DayOf(spot.DecidedAt), string.Join('、', spot.Officers.Select(each => each.Name)));
        var decision = spot.Amended
            ?? new(spot.Penalty(), NoPenalty: false, "", spot.Number, spot.PaperId, day, officerNames, spot.DecidedAt) { ReceivedOn = day };
        var cause = spot.CauseName ?? $"违反{CaseText.FormatArticle(spot.Violated)}";
        var basis = new LawCandidate(
            "",
            cause,
            "",
            ValidFrom: null,
            ValidTo: null,
            spot.Violated,
            spot.Basis,
            FineMin: null,
            FineMax: null,
            "",
            "",
            HearingPossible: false,
            InForceOnActDay: true,
            "text"
        );
        var revoked = spot.RevokedOn is not null;
        return new Case
        {
            OnTheSpot = true,
            Id = spot.Id,
            Version = spot.Version,
            Number = spot.Number,
            Title = $"{spot.PartyName}当场处罚案",
            State = StateOf(spot),
            Division = spot.Division,
            EnterpriseId = spot.EnterpriseId,
            Agency = agency,
            Party = spot.Party,
            ClueId = spot.ClueId,
            ClueNumber = spot.ClueNumber,
            ThreadId = origin.ThreadId ?? spot.ClueId,
            SourceCode = "",
            Place = spot.Place,
            Facts = spot.Facts,
            ActFrom = day,
            ActTo = day,
            CauseCode = "",
            CauseName = cause,
            Roles = [.. spot.Officers],
            Filing = new("", new(PrimaFacie: true, Punishable: true, OwnJurisdiction: true, WithinLimitation: true), "", officerNames, spot.DecidedAt),
            Law = new(basis, [basis], "", officerNames, spot.DecidedAt),
            Decision = revoked ? null : decision,
            Execution = revoked ? null : (spot.Execution ?? new([])) with { Payments = spot.Payments },
            Undone = revoked && spot.Undone.Count == 0 ? [await RebuildRevocation(spot, decision, agency, ct)] : spot.Undone,
            Refunds = spot.Refunds,
            Tracks = spot.Tracks,
        };
    }

    public async Task CopyToPenalty(Case standIn, CancellationToken ct)
    {
        var spot = (await db.Set<SpotPenalty>().FindAsync([standIn.Id], ct))!;
        (spot.Undone, spot.Refunds, spot.Tracks) = (standIn.Undone, standIn.Refunds, standIn.Tracks);
        spot.Party = standIn.Party;
        spot.Execution = standIn.Execution is { } execution ? execution with { Payments = [] } : null;
        spot.Amended = standIn.Decision?.PaperId == spot.PaperId ? null : standIn.Decision;
        if (standIn.Decision is { } decision)
            (spot.Fine, spot.Payments) = (decision.Penalty.Fine, [.. standIn.Execution?.Payments ?? []]);
        else
            (spot.RevokedOn, spot.Ground) = (standIn.Undone[^1].On, standIn.Undone[^1].Ground);
        var balance = (await debts.LoadBook(standIn, ct)).BalanceOn(db.Today);
        (spot.Unsettled, spot.Overpaid) = (balance is { Outstanding.Yuan: > 0 } or { ToRefund.Yuan: > 0 }, balance.ToRefund > Money.Zero);
        spot.RecordActivity(db.Now, await clocks.FindRunning(spot.Id, ct));
    }

    private static CaseState StateOf(SpotPenalty spot) =>
        spot.State switch
        {
            SpotState.Revoked => CaseState.Revoked,
            SpotState.Closed => CaseState.Closed,
            SpotState.Demanded => CaseState.Demanded,
            SpotState.Court => CaseState.Court,
            _ => CaseState.Served,
        };

    // An older build stored only the day and ground of a revocation.
    private async Task<UndoneDecision> RebuildRevocation(SpotPenalty spot, Decision decision, Agency agency, CancellationToken ct)
    {
        var (on, due) = (spot.RevokedOn!.Value, (await clocks.FindLatest(spot.Id, "pay_fine", ct))?.DueOn);
        return new(on, UndoneHow.Revoked, UndoneBy.Agency, agency.Name, spot.Ground!.Value, "", "", decision)
        {
            Account = spot.Fine is { } fine
                ? new(spot.Number, decision.On, [new(fine, due)], Money.Zero, clocks.Limits(decision.On)["late_fee"].Limit, spot.Payments) { EndedOn = on }
                : null,
        };
    }
}
