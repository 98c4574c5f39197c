using Qingjian.Cases.Ordinary.Beside;
using Qingjian.Cases.Ordinary.Choosing;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Proving;
using Qingjian.Matters.Deadlines;
using static Qingjian.Cases.Ordinary.Approving.ItemMaterial;
using static Qingjian.Vocabulary.BeijingTime;

namespace Qingjian.Cases.Ordinary.Approving;

/// <summary>Finds in a case, and in the side track that is acted on, what stands beside an item.</summary>
internal sealed class FileMaterials(MattersDb db, CaseServices services, Debts debts, ElementLaw elements)
{
    public async Task<IReadOnlyList<ItemMaterial>> Of(FileMaterial material, Case file, SideTrack? track, CancellationToken ct) =>
        [.. await OfCase(material, file, track?.Id ?? file.Id, ct), .. track?.Shows(material) ?? []];

    private async Task<IEnumerable<ItemMaterial>> OfCase(FileMaterial material, Case file, string owner, CancellationToken ct) =>
        material switch
        {
            FileMaterial.Party => Said(("当事人", file.Party.Described), ("地点", file.Joined(one => one.Place)), ("执法机关", file.Agency.Name)),
            FileMaterial.Facts => Said(("违法事实", file.AllFacts())),
            FileMaterial.Evidence => await Evidence(file, ct),
            FileMaterial.Gaps => await Gaps(file, ct),
            FileMaterial.Limitation => CourseMaterials.Limitation(file),
            FileMaterial.Penalty => CourseMaterials.Penalty(file),
            FileMaterial.Officers => await Officers(file, ct),
            FileMaterial.Basis => Said(
                ("案由", file.Joined(one => one.Marked())),
                ("处罚依据", CaseText.Basis(file.Violations()) is { Length: > 0 } basis ? basis : "尚未选定")
            ),
            FileMaterial.Procedure => CourseMaterials.Procedure(file),
            FileMaterial.Decision => file.Decision is { } decision
                ? [new(decision.Number, decision.PaperId, Text: $"{InChinese(decision.On)}作出：{Imposed(decision)}")]
                : Said(("处罚决定", "尚未作出")),
            FileMaterial.Money => await Owed(file, ct),
            FileMaterial.Application when file.Execution?.Deferral is { } asked => Said(
                ("申请", $"{InChinese(asked.AppliedOn)}提出：{asked.Wish}"),
                ("缴纳期限", (await debts.Of(file, DayOf(db.Now), ct))?.DueOn is { } due ? InChinese(due) : null)
            ),
            FileMaterial.Hardship when file.Execution?.Deferral is { } asked => [.. Said(("困难情况", asked.Hardship)), .. Files("申请材料", asked.FileIds)],
            FileMaterial.Tracks => await Tracks(file, owner, ct),
            FileMaterial.Clocks => await Clocks(owner, ct),
            FileMaterial.Papers => await Papers(owner, ct),
            FileMaterial.Steps => await Steps(owner, ct),
            _ => [],
        };

    private static string Imposed(Decision decision) => decision.NoPenalty ? "不予行政处罚" : CaseText.PenaltyLine(decision.Penalty);

    private Task<List<CaseEvidence>> Pieces(Case file, CancellationToken ct) =>
        db.Set<CaseEvidence>().AsNoTracking().Where(each => each.CaseId == file.Id && each.Excluded == null).OrderBy(each => each.Ordinal).ToListAsync(ct);

    // A penalty on the spot has its record instead.
    private async Task<IEnumerable<ItemMaterial>> Evidence(Case file, CancellationToken ct) =>
        file.OnTheSpot ? await Papers(file.Id, ct)
        : await Pieces(file, ct) is { Count: > 0 } found ? found.Select(ItemMaterial.Of)
        : Said(("证据", "案卷中还没有证据"));

    private async Task<IEnumerable<ItemMaterial>> Gaps(Case file, CancellationToken ct)
    {
        var gaps = (await elements.Proven(file, await Pieces(file, ct), db, ct)).Where(proof => proof.EvidenceIds.Count == 0);
        return Said(("没有证据的要件", string.Join('、', gaps.Select(gap => gap.Element.Name))));
    }

    private async Task<IEnumerable<ItemMaterial>> Officers(Case file, CancellationToken ct)
    {
        var officers = new List<ItemMaterial>();
        foreach (var officer in file.Investigators)
        {
            var lacking = await services.Uncertified(officer.PersonId, file.Division, ct);
            officers.Add(new(officer.Name, Text: $"执法证号{officer.Certificate ?? "未登记"}，{lacking?.Message ?? "今日有效"}"));
        }
        return officers;
    }

    private async Task<IEnumerable<ItemMaterial>> Owed(Case file, CancellationToken ct) =>
        Said([
            .. (file.Execution?.Payments ?? []).Select(paid => ("已缴", $"{InChinese(paid.On)}，{paid.Sum()} 元")),
            ("尚欠", await debts.Of(file, DayOf(db.Now), ct) is { } debt ? $"{debt.Total} 元，其中罚款 {debt.Principal} 元" : "没有应缴的款项"),
            ("法院受理", file.Execution?.CourtAcceptedOn is { } accepted ? InChinese(accepted) : null),
        ]);

    private async Task<IEnumerable<ItemMaterial>> Tracks(Case file, string owner, CancellationToken ct) =>
        (await services.Tracks.Of(file, ct))
            .Where(track => track.Id != owner)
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
