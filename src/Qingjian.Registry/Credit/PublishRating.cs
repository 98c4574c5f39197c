namespace Qingjian.Registry.Credit;

/// <summary>公布, after the time for objections.</summary>
internal sealed class PublishRating : EntityAction<CreditRating, EmptyRequest>
{
    private static readonly Rule<(CreditRating Thing, DateOnly Today)>[] Rules =
    [
        new("rating-untold", "初评结果已经告知企业", "", it => it.Thing.Untold, "企业初评时没有账号，异议期尚未起算。请监管科室或监控中心先登记书面告知。"),
        new("rating-objection-runs", "异议期已经届满", "", it =>
            it.Thing is { State: RatingState.Told } entity && it.Today <= entity.ObjectUntil
                ? $"企业在{entity.ObjectUntil:yyyy年M月d日}以前可以提出异议，请于次日起公布。"
                : null
        ),
    ];

    public override Task<Refusal?> Guard(CreditRating entity, UnitOfWork work) => Rules.Check((entity, work.Today));

    public override Task<Refusal?> Execute(CreditRating entity, EmptyRequest request, UnitOfWork work)
    {
        entity.PublishedOn = work.Today;
        work.AddHistory($"公布{entity.Year}年度信用等级：{entity.Level.InChinese()}" + (entity.Untold ? "。公布前没有登记书面告知" : ""));
        return Task.FromResult<Refusal?>(null);
    }
}
