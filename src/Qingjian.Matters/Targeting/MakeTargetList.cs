using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Targeting;

/// <summary>生成检查名单. The random draw comes first and treats all eligible enterprises alike, so its findings are a fair benchmark for the ranking.</summary>
internal static class MakeTargetList
{
    private const int MinSize = 2,
        MaxSize = 200;

    /// <param name="Division">A part of the caller's area; all of it where none is asked.</param>
    internal sealed record Request([FormField("检查家数", Hint = "其中一部分随机抽取，其余按排序")] int Size, string? Division = null);

    internal sealed record CreatedList(string Id);

    public static async Task<Outcome<CreatedList>> Handle(
        Request request,
        MattersDb db,
        RankTargets rank,
        TargetingLaw law,
        IOfficers officers,
        IDivisions divisions,
        Workflow<TargetList> workflow,
        CancellationToken ct
    )
    {
        var (division, today) = (string.IsNullOrEmpty(request.Division) ? db.Caller.DivisionCode : request.Division, db.Today);
        if (request.Size is < MinSize or > MaxSize)
            return Refusal.OfField("target-size", "size", $"一份名单应有{MinSize}至{MaxSize}家，请改正。");
        if (divisions.Find(division) is null || !DivisionScope.Prefix(division).StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.Of("target-area", "请在页面上方选择本岗位管辖范围内的地区。");
        // Nobody may redraw until the result suits them: the previous list must first be voided, with a reason that stays on record.
        if (await db.Set<TargetList>().FirstOrDefaultAsync(each => each.Division == division && each.State == TargetListState.Made, ct) is { } pendingList)
            return Refusal.Of("target-list-open", $"{pendingList.Number}尚未下达。请先下达或作废，再生成下一份。");
        if ((await rank.RankInArea(division, ct)).FindAll(target => target.Hold is null) is not { Count: > 0 } eligible)
            return Refusal.Of("target-none", "现在没有可列入名单的企业：各企业均已有任务或线索、近期已检查、免于现场检查，或达到了频次上限。");

        var (size, bureau) = (Math.Min(request.Size, eligible.Count), await officers.FindCovering(division, OrganisationKind.Bureau, ct));
        var series = bureau?.Division ?? division;
        var list = new TargetList
        {
            Id = NewId.Make(),
            Division = division,
            Number = await db.NextWrittenNumber<TargetList>($"{bureau?.DocumentPrefix ?? series}检查名单", "target-list", series, today.Year, ct),
            Size = size,
            ByLot = (int)Math.Ceiling(size * law.On(today).RandomPercent / 100m),
            Seed = RandomNumberGenerator.GetHexString(32, lowercase: true),
            MadeByName = db.Caller.Name,
            MadeAt = db.Now,
        };
        // Taking the number waits for whoever makes a list at the same moment.
        if (await db.Set<TargetList>().AnyAsync(each => each.Division == division && each.State == TargetListState.Made, ct))
        {
            await db.DiscardChanges();
            return Refusal.ChangedByOther;
        }
        var pool = new TargetPool { Id = list.Id, Members = [.. eligible.Select(target => target.Firm.Id).Order(StringComparer.Ordinal)] };
        var drawn = list.DrawLot(pool.Members).ToHashSet();
        db.Add(pool);
        db.AddRange(
            eligible
                .OrderByDescending(target => drawn.Contains(target.Firm.Id))
                .Take(size)
                .Select(target => new TargetPick
                {
                    Id = NewId.Make(),
                    ListId = list.Id,
                    EnterpriseId = target.Firm.Id,
                    Name = target.Firm.Name,
                    Way = drawn.Contains(target.Firm.Id) ? PickWay.Lot : PickWay.Ranked,
                    Place = target.Place,
                    Chance = target.Chance,
                    Reasons = target.Reasons,
                    Hits = target.Hits,
                })
        );
        var title = $"从{eligible.Count}家中随机抽取{list.ByLot}家，按排序选取{size - list.ByLot}家";
        await workflow.Commit(list, workflow.BeginCreate(list, "make", title, ct).AddEvidenceDetail(new { list.Seed, drawn }));
        return new CreatedList(list.Id);
    }
}
