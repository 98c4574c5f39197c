using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Catalogue;

/// <summary>起草: a new cause, or the next version of one.</summary>
internal sealed class BeginCause(MattersDb db, Rulebook book, Statutes statutes, Workflow<CauseDraft> workflow, IHomeBureau home)
{
    internal sealed record Request
    {
        /// <summary>The cause to change; null for a new one.</summary>
        public string? Code { get; init; }

        /// <summary>The version to go back to, or 0 for the shipped version. Null starts from the version in force.</summary>
        public int? From { get; init; }

        /// <summary>A case whose typed basis the new cause begins with.</summary>
        public string? CaseId { get; init; }
    }

    internal sealed record Begun(string Id, string Code);

    public static async Task<Outcome<Begun>> Handle(Request request, BeginCause begin, IInstallationArea area, CancellationToken ct)
    {
        if (await area.CheckMayEditCauses(ct) is { } refusal)
            return refusal.WithStatus(StatusCodes.Status403Forbidden);
        return (await begin.CreateDraft(request, ct)).Try(out var draft, out var why) ? new Begun(draft.Id, draft.Code) : why;
    }

    private async Task<Outcome<CauseDraft>> CreateDraft(Request request, CancellationToken ct)
    {
        var (catalogue, homeDivision) = (book.Causes(db.Today), await home.Division(ct));
        var code = request.Code ?? await NextCode(catalogue, ct);
        var versions = await db.Set<CauseDraft>().AsNoTracking().Where(each => each.Code == code && each.State != CauseDraftState.Withdrawn).ToListAsync(ct);
        if (versions.Find(each => each.IsOpen()) is { } open)
            return Refusal.Of("cause-has-draft", $"该案由已有{open.DraftedByName}的草案，请在该草案上修改。");
        var (last, inForce, shipped) = (versions.MaxBy(each => each.Number), catalogue.FindEntry(code), catalogue.FindShipped(code));
        if (last is not null && book.Rules.All(rule => rule.Path != CauseDraft.PathOf(code, last.Number)))
            return Refusal.Of("cause-enacting", "上一版刚刚确认，正在启用。请稍后再修改。");
        var entry = request switch
        {
            { Code: null, CaseId: { } id } => await BuildEntryFromCase(id, code, homeDivision, catalogue, ct),
            { Code: null } => new CauseEntry(code, "", "all", [new(CauseBasis.Local, "", [new() { Fine = new() }]) { Area = homeDivision }]),
            { From: null } => inForce is null ? null : CauseAfterChange.FollowChanges(inForce, catalogue, statutes.Changes),
            { From: 0 } => shipped,
            _ => versions.Find(each => each.Number == request.From) is { } earlier ? CauseVersions.RestoreVersion(earlier, shipped) : null,
        };
        if (entry is null)
            return Refusal.Of("no-cause", request.Code is null ? "未找到该案件中尚未入库的自填依据，请刷新页面。" : "案由库中没有该案由或该版本，请刷新页面。");
        var draft = new CauseDraft
        {
            Id = NewId.Make(),
            Code = code,
            Number = (last?.Number ?? 0) + 1,
            Name = entry.Name,
            Text = CauseVersions.Write(entry),
            BeforeText = inForce is null ? null : CauseVersions.Write(inForce),
            ShippedText = shipped is null ? null : CauseVersions.Write(shipped),
            FollowsRelease = CauseVersions.ListReleaseChanges(last, shipped).Count > 0,
            Area = homeDivision,
            DraftedBy = db.Caller.PersonId,
            DraftedByName = db.Caller.Name,
            DraftedAt = db.Now,
            SavedAt = db.Now,
            MovedAt = db.Now,
        };
        draft.AddWriter(db.Caller);
        var restoreNote =
            request.Code is null || request.From is null ? ""
            : request.From == 0 ? "，恢复系统内置版本"
            : $"，恢复第{request.From}版";
        await workflow.Commit(draft, workflow.BeginCreate(draft, "begin", $"起草本局第{draft.Number}版{restoreNote}", ct));
        return draft;
    }

    // Local codes are L001, L002 and so on, because no release ships a code with that letter.
    private async Task<string> NextCode(CauseCatalogue catalogue, CancellationToken ct)
    {
        var usedCodes = (await db.Set<CauseDraft>().Select(each => each.Code).Distinct().ToListAsync(ct)).ToHashSet();
        return Enumerable
            .Range(1, int.MaxValue)
            .Select(number => string.Create(CultureInfo.InvariantCulture, $"L{number:000}"))
            .First(code => !usedCodes.Contains(code) && catalogue.FindEntry(code) is null);
    }

    // The regulation's first day is left for the lawyer to enter.
    private async Task<CauseEntry?> BuildEntryFromCase(string id, string code, string? area, CauseCatalogue catalogue, CancellationToken ct)
    {
        var caseFile = await db.Set<Case>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct);
        var typed = caseFile
            ?.Violations()
            .Where(one => one.IsTyped())
            .Select(one => one.Law?.Chosen)
            .FirstOrDefault(chosen => chosen is not null && catalogue.All.All(row => row.PenaltyArticle != chosen.PenaltyLaw));
        if (typed is null)
            return null;
        var basis = new CauseBasis(CauseBasis.Local, typed.PenaltyLaw, [typed.GetTier()])
        {
            Duty = typed.ViolatedLaw,
            Title = typed.Name,
            Area = area,
        };
        return new(code, typed.Name, "all", [basis]);
    }
}
