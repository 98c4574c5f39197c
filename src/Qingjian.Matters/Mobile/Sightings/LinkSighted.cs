using Qingjian.Matters.Complaints;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Rectification;

namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>关联已有档案: the target is a registered source after all, or a different source than was thought. The resulting records move into that file; no signed
/// text changes.</summary>
internal sealed class LinkSighted(MattersDb db, ISources sources, ICasesOfClue cases) : EntityAction<Sighting, LinkSighted.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("企业", Optional = true, Hint = "如原关联有误且该单位尚无档案，请留空")] string? EnterpriseId = null
    ) : IRequest;

    public override async Task<Refusal?> Guard(Sighting entity, UnitOfWork work) =>
        entity.CheckMayRegister(work.Caller)
        ?? (
            await db.Clues.AnyAsync(clue => clue.Id == entity.ClueId && (clue.CaseId ?? clue.SpotPenaltyId) != null, work.Cancellation)
            && await cases.AnyInFile(entity.ClueId!, work.Cancellation)
                ? Refusal.Of("already-filed", "已经对该企业提请立案或当场处罚，当事人请在案件中更正。")
                : null
        );

    public override async Task<Refusal?> Execute(Sighting entity, Request request, UnitOfWork work)
    {
        var firm = string.IsNullOrEmpty(request.EnterpriseId) ? null : await sources.FindEnterprise(request.EnterpriseId, work.Cancellation);
        if (firm is null && (entity.EnterpriseId is null || !string.IsNullOrEmpty(request.EnterpriseId)))
            return Refusal.OfField("source-unknown", "enterpriseId", "请选择您辖区内的一家企业。");
        work.AddHistory(firm is null ? $"取消与{entity.Target}档案的关联" : $"关联{firm.Name}的档案").Publish(new SightingLinked(entity.Id, Registered: false));
        await MoveToSource(entity, firm?.Id, firm?.Name ?? (entity.PartyName.Length > 0 ? entity.PartyName : entity.Place), work.Cancellation);
        return null;
    }

    /// <summary>Puts the sighting into the file of a source, with its clue and the visits and problems of that clue.</summary>
    public async Task MoveToSource(Sighting sighting, string? enterpriseId, string name, CancellationToken ct)
    {
        (sighting.EnterpriseId, sighting.Target, sighting.NeedsNoFile) = (enterpriseId, name, false);
        if (await db.Clues.FirstOrDefaultAsync(each => each.Id == sighting.ClueId, ct) is { } clue)
            await MoveToSource(db, clue, enterpriseId, name, ct);
    }

    /// <summary>Moves a clue into the file of a source, with its visits, problems and complaints. A record keeps the name under which it was signed.</summary>
    public static async Task MoveToSource(MattersDb db, Clue clue, string? enterpriseId, string name, CancellationToken ct)
    {
        var oldEnterpriseId = clue.EnterpriseId;
        var tasks = await db
            .Tasks.EvenWithheld()
            .Where(task =>
                task.ClueId == clue.Id
                || (task.EnterpriseId == oldEnterpriseId && (task.Id == clue.TaskId || (task.CaseId != null && task.CaseId == clue.CaseId)))
            )
            .ToListAsync(ct);
        var ids = tasks.ConvertAll(task => task.Id);
        var problems = await db.Set<Problem>().Where(problem => ids.Contains(problem.TaskId!)).ToListAsync(ct);
        foreach (var record in await db.Inspections.Where(record => ids.Contains(record.TaskId)).ToListAsync(ct))
            db.Entry(record).Property(each => each.EnterpriseId).CurrentValue = enterpriseId;
        foreach (var task in tasks.Where(task => task.Title.StartsWith(task.Target, StringComparison.Ordinal)))
            db.Entry(task).Property(each => each.Title).CurrentValue = name + task.Title[task.Target.Length..];
        foreach (var problem in problems.Where(problem => problem.Owner == problem.Target))
            problem.Owner = name;
        foreach (var row in (object[])[clue, .. tasks, .. problems])
        {
            db.Entry(row).Property(nameof(clue.EnterpriseId)).CurrentValue = enterpriseId;
            db.Entry(row).Property(nameof(clue.Target)).CurrentValue = name;
        }
        foreach (var complaint in await db.Set<Complaint>().Where(each => each.ClueId == clue.Id && each.EnterpriseId == oldEnterpriseId).ToListAsync(ct))
            (complaint.EnterpriseId, complaint.EnterpriseName) = (enterpriseId, enterpriseId is null ? null : name);
    }
}
