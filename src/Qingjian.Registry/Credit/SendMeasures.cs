namespace Qingjian.Registry.Credit;

/// <summary>推送联合奖惩建议: one letter that tells other authorities the result and what they are asked to do.</summary>
[Issues("CREDIT")]
internal sealed class SendMeasures(CreditLaw law) : EntityAction<CreditRating, EmptyRequest>
{
    public override Task<Refusal?> Guard(CreditRating entity, UnitOfWork work) =>
        Task.FromResult(ListMeasures(entity).Any() ? null : Refusal.Of("rating-no-measures", $"现行规定对{entity.Level.InChinese()}没有联合奖惩措施。"));

    public override async Task<Refusal?> Execute(CreditRating entity, EmptyRequest request, UnitOfWork work)
    {
        var measures = ListMeasures(entity).ToList();
        work.AddHistory($"推送联合奖惩建议：{string.Join('、', measures.Select(each => each.Recipient).Distinct())}");
        return await work.Issue(
            "CREDIT",
            [
                new("企业名称", entity.EnterpriseName),
                new("评价年度", $"{entity.Year}年"),
                new("信用等级", $"{entity.Level.InChinese()}，{entity.Points}分"),
                new(
                    "扣分情形",
                    string.Join('；', entity.Deductions.Where(each => each.StruckFor is null).Select(each => $"{each.Name}（{each.What}）"))
                        is { Length: > 0 } why
                        ? why
                        : "无"
                ),
                new("建议措施", string.Join('；', measures.Select(each => $"{each.Recipient}：{each.Text}"))),
            ]
        );
    }

    private IEnumerable<CreditMeasure> ListMeasures(CreditRating entity) =>
        law.GetTable(Rate.LastDay(entity.Year)).Measures.Where(each => each.Level == entity.Level);
}
