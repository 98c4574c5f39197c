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
    public async Task<IReadOnlyList<ItemMaterial>> Of(FileMaterial material, Case caseFile, SubProcedure? procedure, CancellationToken ct) =>
        [.. await OfCase(material, caseFile, procedure?.Id ?? caseFile.Id, ct), .. procedure?.Shows(material) ?? []];

    private async Task<IEnumerable<ItemMaterial>> OfCase(FileMaterial material, Case caseFile, string owner, CancellationToken ct) =>
        material switch
        {
            FileMaterial.Party => Said(("当事人", caseFile.Party.Described), ("地点", caseFile.Joined(one => one.Place)), ("执法机关", caseFile.Agency.Name)),
            FileMaterial.Facts => Said(("违法事实", caseFile.AllFacts())),
            FileMaterial.Evidence => await Evidence(caseFile, ct),
            FileMaterial.Gaps => await Gaps(caseFile, ct),
            FileMaterial.Limitation => CourseMaterials.Limitation(caseFile),
            FileMaterial.Penalty => CourseMaterials.Penalty(caseFile),
            FileMaterial.Officers => await Officers(caseFile, ct),
            FileMaterial.Basis => Said(
                ("案由", caseFile.Joined(one => one.Marked())),
                ("处罚依据", CaseText.Basis(caseFile.Violations()) is { Length: > 0 } basis ? basis : "尚未选定")
            ),
            FileMaterial.Procedure => CourseMaterials.Procedure(caseFile),
            FileMaterial.Decision => caseFile.Decision is { } decision
                ? [new(decision.Number, decision.PaperId, Text: $"{InChinese(decision.On)}作出：{Imposed(decision)}")]
                : Said(("处罚决定", "尚未作出")),
            FileMaterial.Money => await Owed(caseFile, ct),
            FileMaterial.Application when caseFile.Execution?.Deferral is { } asked => Said(
                ("申请", $"{InChinese(asked.AppliedOn)}提出：{asked.Wish}"),
                ("缴纳期限", (await debts.Of(caseFile, DayOf(db.Now), ct))?.DueOn is { } due ? InChinese(due) : null)
            ),
            FileMaterial.Hardship when caseFile.Execution?.Deferral is { } asked => [.. Said(("困难情况", asked.Hardship)), .. Files("申请材料", asked.FileIds)],
            FileMaterial.Tracks => await Tracks(caseFile, owner, ct),
            FileMaterial.Clocks => await Clocks(owner, ct),
            FileMaterial.Papers => await Papers(owner, ct),
            FileMaterial.Steps => await Steps(owner, ct),
            _ => [],
        };

    private static string Imposed(Decision decision) => decision.NoPenalty ? "不予行政处罚" : CaseText.PenaltyLine(decision.Penalty);

    private Task<List<CaseEvidence>> Pieces(Case caseFile, CancellationToken ct) =>
        db.Set<CaseEvidence>().AsNoTracking().Where(each => each.CaseId == caseFile.Id && each.Excluded == null).OrderBy(each => each.Ordinal).ToListAsync(ct);

    // An on-the-spot penalty shows its record instead of evidence.
    private async Task<IEnumerable<ItemMaterial>> Evidence(Case caseFile, CancellationToken ct) =>
        caseFile.OnTheSpot ? await Papers(caseFile.Id, ct)
        : await Pieces(caseFile, ct) is { Count: > 0 } found ? found.Select(ItemMaterial.Of)
        : Said(("证据", "案卷中还没有证据"));

    private async Task<IEnumerable<ItemMaterial>> Gaps(Case caseFile, CancellationToken ct)
    {
        var gaps = (await elements.Proven(caseFile, await Pieces(caseFile, ct), db, ct)).Where(proof => proof.EvidenceIds.Count == 0);
        return Said(("没有证据的要件", string.Join('、', gaps.Select(gap => gap.Element.Name))));
    }

    private async Task<IEnumerable<ItemMaterial>> Officers(Case caseFile, CancellationToken ct)
    {
        var officers = new List<ItemMaterial>();
        foreach (var officer in caseFile.Investigators)
        {
            var lacking = await services.Uncertified(officer.PersonId, caseFile.Division, ct);
            officers.Add(new(officer.Name, Text: $"执法证号{officer.Certificate ?? "未登记"}，{lacking?.Message ?? "今日有效"}"));
        }
        return officers;
    }

    private async Task<IEnumerable<ItemMaterial>> Owed(Case caseFile, CancellationToken ct) =>
        Said([
            .. (caseFile.Execution?.Payments ?? []).Select(paid => ("已缴", $"{InChinese(paid.On)}，{paid.Sum()} 元")),
            ("尚欠", await debts.Of(caseFile, DayOf(db.Now), ct) is { } debt ? $"{debt.Total} 元，其中罚款 {debt.Principal} 元" : "没有应缴的款项"),
            ("法院受理", caseFile.Execution?.CourtAcceptedOn is { } accepted ? InChinese(accepted) : null),
        ]);

    private async Task<IEnumerable<ItemMaterial>> Tracks(Case caseFile, string owner, CancellationToken ct) =>
        (await services.Tracks.Of(caseFile, ct))
            .Where(procedure => procedure.Id != owner)
            .Select(TrackLine.Of)
            .Select(line => new ItemMaterial(line.Kind, Path: line.Path, Text: line.State))
            .DefaultIfEmpty(new("本案的其他措施、移送和救济", Text: "没有"));

    private async Task<IEnumerable<ItemMaterial>> Clocks(string owner, CancellationToken ct) =>
        (
            await db.Set<DeadlineInstance>()
                .AsNoTracking()
                .Where(clock => clock.OwnerId == owner)
                .OrderBy(clock => clock.Position)
                .ThenBy(clock => clock.OpenedAt)
                .ToListAsync(ct)
        ).Select(clock => new ItemMaterial(
            clock.Name,
            Text: $"至{clock.Shown}{(clock.Extensions.Count > 0 ? "，已经延长" : "")}{(clock.DoneOn is { } done ? $"；{InChinese(done)}{clock.Result}" : "")}"
        ));

    private async Task<IEnumerable<ItemMaterial>> Steps(string owner, CancellationToken ct) =>
        await db.Set<Step>()
            .Where(step => step.ObjectId == owner && step.FromState != null)
            .OrderBy(step => step.Position)
            .Select(step => new ItemMaterial(step.Title, null, null, null, step.Reason))
            .ToListAsync(ct);

    private async Task<IEnumerable<ItemMaterial>> Papers(string owner, CancellationToken ct) =>
        await db.Set<Paper>()
            .Where(paper => paper.OwnerId == owner && paper.CancelledReason == null)
            .OldestFirst()
            .Select(paper => new ItemMaterial(paper.Title, paper.Id, null, null, paper.Number))
            .ToListAsync(ct);
}
