using Qingjian.Cases.Discretion.Tables;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion;

/// <summary>试算罚款 without a case: by the law of today, and with the tables and the calculation that a case would have. Nothing is stored.</summary>
internal static class TryFine
{
    private const decimal MaxCounted = 1_000_000_000_000;

    /// <param name="Code">Code of the cause.</param>
    /// <param name="Choices">Grade by factor. Those of factors that the table lacks are ignored, so that the table can be changed.</param>
    /// <param name="Tier">Key of a tier; by default the first.</param>
    /// <param name="Counted">The base in yuan or the number of units, where the fine counts from one.</param>
    /// <param name="TableId">By default the first.</param>
    internal sealed record Request(
        string Code,
        IReadOnlyDictionary<string, string?> Choices,
        string? Tier = null,
        decimal? Counted = null,
        string? TableId = null,
        AdjustmentKind Adjustment = AdjustmentKind.None,
        decimal AdjustmentPercent = 0
    );

    internal sealed record Option(string Value, string Label);

    /// <param name="BaseName">The label of <see cref="Request.Counted"/>; null for a fine in yuan.</param>
    /// <param name="Said">The calculation as one paragraph, or why there is none.</param>
    internal sealed record Trial(IReadOnlyList<Option> Tiers, string Tier, string? BaseName, IReadOnlyList<Option> Tables, string Said)
    {
        public string? TableId { get; init; }
        public bool ExampleOnly { get; init; }
        public IReadOnlyList<DiscretionFactor> Factors { get; init; } = [];
        public Money? Final { get; init; }
        public bool NeedsDiscussion { get; init; }
        public IReadOnlyList<FineStep> Steps { get; init; } = [];
    }

    public static async Task<Outcome<Trial>> Handle(Request request, MattersDb db, Rulebook book, Scales scales, CancellationToken ct)
    {
        if (request.Counted is <= 0 or > MaxCounted)
            return Refusal.OfField("fine-base", "counted", "计算基数应大于0，且不超过一万亿。");
        var tiers = TierChoice
            .All(book, db.Today, db.Caller.DivisionCode)
            .FindAll(tier => tier.Basis is { InForceOnActDay: true, Responsible: null, Tier.Fine: not null } && tier.Basis.Code == request.Code);
        if (tiers.Count == 0)
            return Refusal.Of("no-fine", "该违法行为的现行条款未规定罚款，无法试算。");
        var chosen = tiers.Find(tier => tier.Key == request.Tier) ?? tiers[0];
        var baseName = chosen.Basis.FineBaseName();
        var counted = baseName is null ? null : request.Counted;
        var tables = await scales.ListTables(chosen.Basis, counted, ct);
        var trial = new Trial(
            tiers.ConvertAll(tier => new Option(
                tier.Key,
                tier.Said[tier.Basis.Name.Length..].TrimStart('：', '（').Replace("）：", "：", StringComparison.Ordinal)
            )),
            chosen.Key,
            baseName,
            tables.ConvertAll(each => new Option(each.Rule.Id, each.Rule.Title)),
            "没有适用于该违法行为的裁量表，请在法定幅度内确定罚款。"
        );
        if ((tables.Find(each => each.Rule.Id == request.TableId) ?? tables.FirstOrDefault()) is not { } table)
            return trial;
        trial = trial with { TableId = table.Rule.Id, ExampleOnly = table.ExampleOnly, Factors = table.Factors };
        if (baseName is not null && counted is null)
            return trial with { Said = $"请填写{baseName}。" };
        // A case counts what it has not found out as the mildest grade. A trial has no investigation, so it asks for every grade.
        if (table.Factors.Where(factor => factor.Required && request.Choices.GetValueOrDefault(factor.Id) is null).ToList() is [_, ..] open)
            return trial with { Said = $"请选择：{string.Join('、', open.Select(factor => factor.Name))}。" };
        var choices = request
            .Choices.Where(each => each.Value is not null && table.Factors.Any(factor => factor.Id == each.Key))
            .Select(each => new AssessFine.Choice(each.Key, each.Value!, []));
        var adjustment = new Adjustment(request.Adjustment, request.AdjustmentPercent, "试算");
        return Judgement.Discretion.Discretion.Suggest(table, AssessFine.GroupByFactor([.. choices]), adjustment).Try(out var result, out var why)
            ? trial with
            {
                // There is no case, and nothing was established.
                Said = result.Paragraph.Replace("本案", "", StringComparison.Ordinal).Replace("经查，", "所选情节：", StringComparison.Ordinal),
                Final = result.Final,
                NeedsDiscussion = result.NeedsCollectiveDiscussion,
                Steps = result.Steps,
            }
            : trial with
            {
                Said = why.Message,
            };
    }
}
