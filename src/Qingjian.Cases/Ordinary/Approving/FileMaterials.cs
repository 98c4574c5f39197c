using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Matters.Deadlines;
using static Qingjian.Cases.Ordinary.Approving.ItemMaterial;
using static Qingjian.Vocabulary.BeijingTime;

namespace Qingjian.Cases.Ordinary.Approving;

/// <summary>Finds the materials shown beside an approval item, in a case and in the sub-procedure that the action is on.</summary>
internal sealed class FileMaterials(MattersDb db, CaseServices services, Debts debts, ElementLaw elements)
{
    public async Task<IReadOnlyList<ItemMaterial>> ListMaterials(FileMaterial material, Case caseFile, SubProcedure? procedure, CancellationToken ct) =>
        [.. await ListCaseMaterials(material, caseFile, procedure?.Id ?? caseFile.Id, ct), .. procedure?.Shows(material) ?? []];

    private async Task<IEnumerable<ItemMaterial>> ListCaseMaterials(FileMaterial material, Case caseFile, string ownerId, CancellationToken ct) =>
        material switch
        {
            FileMaterial.Party => FromTexts(
                ("当事人", caseFile.Party.Described),
                ("地点", caseFile.JoinDistinct(one => one.Place)),
                ("执法机关", caseFile.Agency.Name)
            ),
            FileMaterial.Facts => FromTexts(("违法事实", caseFile.AllFacts())),
            FileMaterial.Evidence => await ListEvidence(caseFile, ct),
            FileMaterial.Gaps => await ListGaps(caseFile, ct),
            FileMaterial.Limitation => CourseMaterials.DescribeLimitation(caseFile),
            FileMaterial.Penalty => CourseMaterials.DescribePenalty(caseFile),
            FileMaterial.Officers => await ListOfficers(caseFile, ct),
            FileMaterial.Basis => FromTexts(
                ("案由", caseFile.JoinDistinct(one => one.MarkedCauseName())),
                ("处罚依据", CaseText.CiteBasis(caseFile.Violations()) is { Length: > 0 } basis ? basis : "尚未选定")
            ),
            FileMaterial.Procedure => CourseMaterials.DescribeProcedure(caseFile),
            FileMaterial.Decision => caseFile.Decision is { } decision
                ? [new(decision.Number, decision.PaperId, Text: $"{InChinese(decision.On)}作出：{DescribePenalty(decision)}")]
                : FromTexts(("处罚决定", "尚未作出")),
            FileMaterial.Money => await ListAmounts(caseFile, ct),
            FileMaterial.Application when caseFile.Execution?.Deferral is { } deferral => FromTexts(
                ("申请", $"{InChinese(deferral.AppliedOn)}提出：{deferral.Wish}"),
                ("缴纳期限", (await debts.LoadDebt(caseFile, DayOf(db.Now), ct))?.DueOn is { } due ? InChinese(due) : null)
            ),
            FileMaterial.Hardship when caseFile.Execution?.Deferral is { } deferral =>
            [
                .. FromTexts(("困难情况", deferral.Hardship)),
                .. Files("申请材料", deferral.FileIds),
            ],
            FileMaterial.Tracks => await ListTracks(caseFile, ownerId, ct),
            FileMaterial.Clocks => await ListClocks(ownerId, ct),
            FileMaterial.Papers => await ListPapers(ownerId, ct),
            FileMaterial.Steps => await ListSteps(ownerId, ct),
            _ => [],
        };

    private static string DescribePenalty(Decision decision) => decision.NoPenalty ? "不予行政处罚" : CaseText.PenaltyLine(decision.Penalty);

    private Task<List<CaseEvidence>> LoadEvidence(Case caseFile, CancellationToken ct) =>
        db.Set<CaseEvidence>().AsNoTracking().Where(each => each.CaseId == caseFile.Id && each.Excluded == null).OrderBy(each => each.Ordinal).ToListAsync(ct);

    // An on-the-spot penalty shows its record instead of evidence.
    private async Task<IEnumerable<ItemMaterial>> ListEvidence(Case caseFile, CancellationToken ct) =>
        caseFile.OnTheSpot ? await ListPapers(caseFile.Id, ct)
        : await LoadEvidence(caseFile, ct) is { Count: > 0 } found ? found.Select(ItemMaterial.Of)
        : FromTexts(("证据", "案卷中尚无证据"));

    private async Task<IEnumerable<ItemMaterial>> ListGaps(Case caseFile, CancellationToken ct)
    {
        var gaps = (await elements.LoadProofs(caseFile, await LoadEvidence(caseFile, ct), db, ct)).Where(proof => proof.EvidenceIds.Count == 0);
        return FromTexts(("没有证据的要件", string.Join('、', gaps.Select(gap => gap.Element.Name))));
    }

    private async Task<IEnumerable<ItemMaterial>> ListOfficers(Case caseFile, CancellationToken ct)
    {
        var officers = new List<ItemMaterial>();
        foreach (var officer in caseFile.Investigators)
        {
            var certificateFault = await services.CheckCertificate(officer.PersonId, caseFile.Division, ct);
            officers.Add(new(officer.Name, Text: $"执法证号{officer.Certificate ?? "未登记"}，{certificateFault?.Message ?? "今日有效"}"));
        }
        return officers;
    }

    private async Task<IEnumerable<ItemMaterial>> ListAmounts(Case caseFile, CancellationToken ct) =>
        FromTexts([
            .. (caseFile.Execution?.Payments ?? []).Select(paid => ("已缴", $"{InChinese(paid.On)}，{paid.Sum()} 元")),
            ("尚欠", await debts.LoadDebt(caseFile, DayOf(db.Now), ct) is { } debt ? $"{debt.Total} 元，其中罚款 {debt.Principal} 元" : "没有应缴的款项"),
            ("法院受理", caseFile.Execution?.CourtAcceptedOn is { } accepted ? InChinese(accepted) : null),
        ]);

    private async Task<IEnumerable<ItemMaterial>> ListTracks(Case caseFile, string ownerId, CancellationToken ct) =>
        (await services.Tracks.ListForCase(caseFile, ct))
            .Where(procedure => procedure.Id != ownerId)
            .Select(TrackLine.Of)
            .Select(line => new ItemMaterial(line.Kind, Path: line.Path, Text: line.State))
            .DefaultIfEmpty(new("本案的其他措施、移送和救济", Text: "没有"));

    private async Task<IEnumerable<ItemMaterial>> ListClocks(string ownerId, CancellationToken ct) =>
        (
            await db.Set<DeadlineInstance>()
                .AsNoTracking()
                .Where(clock => clock.OwnerId == ownerId)
                .OrderBy(clock => clock.Position)
                .ThenBy(clock => clock.OpenedAt)
                .ToListAsync(ct)
        ).Select(clock => new ItemMaterial(
            clock.Name,
            Text: $"至{clock.Shown}{(clock.Extensions.Count > 0 ? "，已经延长" : "")}{(clock.DoneOn is { } done ? $"；{InChinese(done)}{clock.Result}" : "")}"
        ));

    private async Task<IEnumerable<ItemMaterial>> ListSteps(string ownerId, CancellationToken ct) =>
        await db.Set<Step>()
            .Where(step => step.ObjectId == ownerId && step.FromState != null)
            .OrderBy(step => step.Position)
            .Select(step => new ItemMaterial(step.Title, PaperId: null, Path: null, FileId: null, step.Reason))
            .ToListAsync(ct);

    private async Task<IEnumerable<ItemMaterial>> ListPapers(string ownerId, CancellationToken ct) =>
        await db.Set<Paper>()
            .Where(paper => paper.OwnerId == ownerId && paper.CancelledReason == null)
            .OldestFirst()
            .Select(paper => new ItemMaterial(paper.Title, paper.Id, Path: null, FileId: null, paper.Number))
            .ToListAsync(ct);
}
