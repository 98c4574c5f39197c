namespace Qingjian.Insight.Drills;

/// <summary>Freezes the ranks and awards the honours. Tied participants share an honour; those without points get none.</summary>
internal sealed class CloseDrill(InsightDb db, RankDrill rank) : EntityAction<Drill, CloseDrill.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("个人荣誉称号", MaxLength = 30)] string OfficerHonour,
        [FormField("授予个人的前几名", Hint = "如有并列，一并授予；如不授予，请填0")] int Officers,
        [FormField("集体荣誉称号", MaxLength = 30)] string UnitHonour,
        [FormField("授予集体的前几名")] int Units
    ) : IRequest;

    public override Task<Refusal?> Guard(Drill entity, UnitOfWork work) =>
        Task.FromResult(
            work.Today < entity.ToDay
                ? Refusal.Of("drill-running", $"活动到{BeijingTime.InChinese(entity.ToDay)}结束。如需提前结束，请先修改方案中的日期。")
                : null
        );

    public override async Task<Refusal?> Execute(Drill entity, Request request, UnitOfWork work)
    {
        if (request.Officers < 0 || request.Units < 0)
            return Refusal.OfField("drill-honours", request.Officers < 0 ? "officers" : "units", "名额不能是负数，请改正。");
        if (!(await rank.CalculateRanks(entity, work.Cancellation)).Try(out var currentRanks, out var why))
            return why;
        var ranks = currentRanks with
        {
            Officers =
            [
                .. currentRanks.Officers.Select(one =>
                    one.Rank <= request.Officers && one.Points > 0 ? one with { Honour = UserInput.Line(request.OfficerHonour) } : one
                ),
            ],
            Units =
            [
                .. currentRanks.Units.Select(one =>
                    one.Rank <= request.Units && one.Points > 0 ? one with { Honour = UserInput.Line(request.UnitHonour) } : one
                ),
            ],
        };
        db.Add(new KeptRanks { Id = entity.Id, Ranks = ranks });
        foreach (var one in ranks.Officers.Where(one => one.Honour is not null))
            work.Publish(new OfficerHonoured(one.Person.Id, one.Honour!, $"{entity.Title}第{one.Rank}名", work.Today));
        work.AddHistory($"公布名次，表彰个人{ranks.Officers.Count(one => one.Honour is not null)}名、集体{ranks.Units.Count(one => one.Honour is not null)}个")
            .AttachDigest(Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(ranks, StoredJson.Options))));
        return null;
    }
}
