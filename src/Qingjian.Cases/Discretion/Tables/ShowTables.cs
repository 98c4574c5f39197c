using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion.Tables;

/// <summary>Discretion tables to be read and downloaded: a bureau's own, and those of <c>law/discretion</c>.</summary>
internal static class ShowTables
{
    private const string NoTier = "尚未对应到案由";
    private const int MaxTiers = 60;

    internal sealed record Row(
        string Id,
        string Division,
        string Area,
        string Title,
        string Issuer,
        string Document,
        string Causes,
        bool ExampleOnly,
        DateOnly FirstDay,
        string ImportedByName,
        DateTimeOffset ImportedAt,
        OwnTableState State,
        DateOnly? LastDay,
        bool IsItem,
        string Cited,
        string Applies,
        long Version
    );

    /// <param name="Key">To be sent with <c>amend</c>.</param>
    /// <param name="Said">Cause, article, condition and range.</param>
    /// <param name="Chosen">Whether the table currently applies to this tier.</param>
    internal sealed record Tier(string Key, string Said, bool Chosen);

    /// <summary>A complete table, described in words.</summary>
    /// <param name="Id">For a shipped table, its code, e.g. NR-EIA.</param>
    /// <param name="Title">Its name.</param>
    /// <param name="Source">Issuer, document and clause.</param>
    /// <param name="Note">Which parts of the table were read in a source text, and which were not.</param>
    /// <param name="FirstDay">In force since.</param>
    /// <param name="ExampleOnly">The table is only an example, so no paper is based on it.</param>
    /// <param name="NationalFactors">Its factors and grades are those of the national reference.</param>
    /// <param name="Causes">Codes and names.</param>
    /// <param name="Rule">How the table calculates a fine, line by line.</param>
    /// <param name="Factors">The factors with their grades.</param>
    /// <param name="Vectors">The test vectors, each calculated for this request.</param>
    internal sealed record Sheet(
        string Id,
        string Title,
        string Source,
        string? Note,
        DateOnly FirstDay,
        bool ExampleOnly,
        bool NationalFactors,
        string Causes,
        IReadOnlyList<string> Rule,
        IReadOnlyList<DiscretionFactor> Factors,
        IReadOnlyList<Trial> Vectors
    );

    /// <param name="Expected">The fine in yuan according to the table's issuer.</param>
    /// <param name="Computed">The calculated fine in yuan; null if the calculation is refused.</param>
    /// <param name="Said">The calculation, or why there is none.</param>
    internal sealed record Trial(Money Expected, Money? Computed, string Said);

    public static readonly ListDefinition<OwnTable, Row> Definition = new("裁量表", Permission.ReadCases, t => t.ImportedAt)
    {
        ["title"] = new("名称", 37),
        ["state"] = new("状态"),
        ["cited"] = new("引用条款", 28),
        ["applies"] = new("对应的案由和档次", row => row.Applies.Length > 0 || row.Cited.Length == 0 ? row.Applies : NoTier, 48),
        ["document"] = new("文号", 26),
        ["causes"] = new("适用案由", row => row.Causes.Length > 0 || row.Cited.Length > 0 ? row.Causes : TableWords.AllCauses, 20),
        ["area"] = new("适用区域", 19),
        ["firstDay"] = new("施行日期"),
        ["lastDay"] = new("有效期至"),
        ["importedByName"] = new("导入人", 14),
    };

    public static void Map(RouteGroupBuilder ownRoutes, RouteGroupBuilder shippedRoutes)
    {
        ownRoutes
            .MapGet("/{id}/sheet", async (string id, [AsParameters] TableLookup shelf, CancellationToken ct) => shelf.ShowOwn(await shelf.FindOwn(id, ct)))
            .Requires(Permission.ReadCases)
            .WithSummary("裁量表的内容");
        ownRoutes
            .MapGet("/{id}/workbook", async (string id, [AsParameters] TableLookup shelf, CancellationToken ct) => DownloadOwn(await shelf.FindOwn(id, ct)))
            .Requires(Permission.ReadCases)
            .WithSummary("下载裁量表");
        ownRoutes.MapGet("/{id}/tiers", ListTiers).Requires(Permission.ReadCases).WithSummary("裁量表可以对应的案由和档次");
        shippedRoutes
            .MapGet("/", ([AsParameters] TableLookup shelf) => TypedResults.Ok(shelf.ListShipped().Select(shelf.ToSheet).ToList()))
            .Requires(Permission.ReadCases)
            .WithSummary("列出内置的裁量表");
        shippedRoutes
            .MapGet("/{id}/sheet", (string id, [AsParameters] TableLookup shelf) => shelf.Show(shelf.FindShipped(id)))
            .Requires(Permission.ReadCases)
            .WithSummary("内置裁量表的内容");
        shippedRoutes
            .MapGet("/{id}/workbook", (string id, [AsParameters] TableLookup shelf) => Download(shelf.FindShipped(id)))
            .Requires(Permission.ReadCases)
            .WithSummary("下载内置的裁量表");
    }

    private static Outcome<FileContentHttpResult> Download(DiscretionTable? table) =>
        table is null ? Refusal.NotFound : TypedResults.File(TableWriter.Write(table), XlsxBook.MediaType, $"{table.Rule.Title}.xlsx");

    // A province's sheet cannot be downloaded, because the template cannot represent its content.
    private static Outcome<FileContentHttpResult> DownloadOwn(OwnTable? own) =>
        own is { Cited.Length: > 0 } ? Refusal.Of("table-not-template", "该表不是按模板导入的，请下载导入时的原文件。") : Download(own?.Read());

    // Lists the tiers to which the table applies, then the candidate tiers. Candidates are found by the search words or, if there are none, by the articles
    // that the table cites.
    private static async Task<Outcome<List<Tier>>> ListTiers(string id, string? q, [AsParameters] TableLookup shelf, CancellationToken ct)
    {
        if (await shelf.FindOwn(id, ct) is not { } own)
            return Refusal.NotFound;
        var (all, keys, table) = (TierChoice.All(shelf.Book, shelf.Db.Today, own.Division), own.TierKeys(), own.IsItem ? null : own.Read());
        var (words, cited) = (UserInput.ToHalfWidth(q ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries), Citation.Parse(own.Cited) ?? []);
        var found =
            words.Length > 0 ? all.FindAll(tier => words.All(word => $"{tier.Key}{tier.Said}".Contains(word, StringComparison.OrdinalIgnoreCase)))
            : own.IsItem ? TierChoice.MatchDuty(all, cited)
            : all.FindAll(tier => tier.HasPenaltyIn(cited) || own.Causes.Split('、').Contains(tier.Basis.Code));
        var shown = all.Where(tier => keys.Contains(tier.Key)).Union(found.Where(tier => table is null || tier.AcceptsTable(table)).Take(MaxTiers));
        return shown.Select(tier => new Tier(tier.Key, tier.Said, keys.Contains(tier.Key))).ToList();
    }

    private static IEnumerable<string> DescribeRule(DiscretionTable table)
    {
        var start =
            table.StartPercent is { } percent ? $"{Math.Round(percent, 2)}%"
            : table.Model == "percent_sum" ? "法定最低额÷最高额"
            : "0";
        yield return $"{(table.Model == "bands" ? TableWords.Bands : TableWords.WordOf(TableWords.Models, table.Model))}："
            + table.Model switch
            {
                "bands" => "按情节确定一档，一般情形取该档罚款区间的平均值，从重不低于平均值，从轻低于平均值，均不超出该档。",
                "interval" => "一般情形取法定幅度的平均值，从重不低于平均值，从轻低于平均值。",
                "expression" => $"罚款 = {table.Formula}（LOW、HIGH为法定最低额、最高额）。",
                _ => $"罚款 =（起点 + 各因素的百分值）× 法定最高额；起点为{start}，合计以{table.CapPercent}%为限。",
            };
        if (!table.GivesInterval)
            yield return $"从重至多加法定最高额的{table.HeavierMost}%，从轻至多减{table.LighterMost}%，均不超出法定幅度。";
        yield return $"减轻至多减去法定最低额的{table.MitigatedMost}%。超过这些幅度的须集体讨论。";
        if (table.Rounding is { } rounding)
            yield return $"最后{rounding.InWords()}，取整不超出法定幅度，不视为偏离。";
        if (table.Factors.Any(factor => factor.MayNotApply))
            yield return "注明可以不涉及的因素，本案不涉及的不计入合计和平均值。";
        if (table.WrittenFor is not null)
            yield return "未查明的因素按最轻档计。";
        else if (table.Factors.Count > 0)
            yield return $"未查明的因素按最轻档计。违法次数和投诉自{TableWords.WordOf(TableWords.LookBacks, table.LooksBackFromAct)}起向前计算，当日不计。";
    }

    private static Trial RunVector(DiscretionTable table, TestVector vector) =>
        TableTrial.Run(table, vector).Try(out var result, out var why)
            ? new(vector.Expected, result.Final, result.Paragraph)
            : new(vector.Expected, Computed: null, why.Message);

    internal sealed record TableLookup(MattersDb Db, Rulebook Book)
    {
        private DateOnly Today => BeijingTime.DayOf(Db.Now);

        internal Task<OwnTable?> FindOwn(string id, CancellationToken ct) => Db.Set<OwnTable>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct);

        internal Outcome<Sheet> ShowOwn(OwnTable? own) => own is null ? Refusal.NotFound : ToSheet(own);

        internal Sheet ToSheet(OwnTable own)
        {
            var applies = own.IsUnmatched() ? NoTier : own.Applies;
            if (!own.IsItem)
            {
                var sheet = ToSheet(own.Read());
                return applies.Length > 0 ? sheet with { Causes = applies } : sheet;
            }
            var list = own.ReadItem();
            var item = list.Items[0];
            var consequence =
                string.Join("或者", item.Kinds.Select(kind => kind.InChinese())) + (item.Cut is { } cut ? $"，降低{cut.Least}%至{cut.Most}%" : "");
            var conditions = item.Conditions.Select((each, at) => $"（{at + 1}）{each.Text}。");
            string[] rule = [$"同时符合下列条件的，{consequence}：", .. conditions];
            return new(
                own.Id,
                own.Title,
                item.Article,
                list.Rule.Note,
                own.FirstDay,
                ExampleOnly: false,
                NationalFactors: false,
                applies.Length > 0 ? applies : "全部案由",
                rule,
                [],
                []
            );
        }

        internal DiscretionTable? FindShipped(string id) => Book.Discretion(id, Today);

        internal IEnumerable<DiscretionTable> ListShipped() =>
            Book
                .DiscretionTables.Where(table => ReferenceEquals(table, FindShipped(table.Rule.Id)))
                .OrderBy(table => table.ExampleOnly)
                .ThenBy(table => !table.NationalFactors);

        internal Outcome<Sheet> Show(DiscretionTable? table) => table is null ? Refusal.NotFound : ToSheet(table);

        internal Sheet ToSheet(DiscretionTable table)
        {
            var (rule, causes) = (table.Rule, Book.Causes(Today).All);
            var names = table.Causes.Select(code => causes.LastOrDefault(cause => cause.Code == code)?.Name ?? code);
            return new(
                rule.Id,
                rule.Title,
                string.Join(' ', new[] { rule.Issuer, rule.Document, rule.Clause }.Distinct()).Trim(),
                table.NationalFactors || !table.ExampleOnly ? rule.Note : "因素和数值是示例，不属于任何省份。",
                rule.InForceFrom,
                table.ExampleOnly,
                table.NationalFactors,
                table.AllCauses ? "全部案由" : string.Join('、', names),
                [.. DescribeRule(table)],
                table.Factors,
                [.. table.Vectors.Select(vector => RunVector(table, vector))]
            );
        }
    }
}
