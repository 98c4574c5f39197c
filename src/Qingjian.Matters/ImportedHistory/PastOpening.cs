using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Matters.ImportedHistory;

/// <summary>Reports to the opening guide which kinds of historical data were imported. A bureau may have no open cases, complaints or problems, so only
/// decisions and inspections are asked for; missing either does not block a case.</summary>
internal sealed class PastOpening(MattersDb db, IEnumerable<IPastImport> kinds) : IOpeningSource
{
    private static readonly Dictionary<PastKind, string> RequiredKinds = new()
    {
        [PastKind.Decision] = "以前的处罚不计入违法次数和信用评价，新文号也可能与今年已用的重复。",
        [PastKind.Inspection] = "今年已开展的检查不计入企业的年度检查频次。",
    };

    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        var counts = await db.Set<BroughtIn>()
            .GroupBy(each => each.Kind)
            .Select(same => new { same.Key, Count = same.Count() })
            .ToDictionaryAsync(each => each.Key, each => each.Count, ct);
        var all = kinds.OrderBy(kind => kind.Kind).ToList();
        var summary = string.Join('，', counts.OrderBy(each => each.Key).Select(each => $"{each.Key.InChinese()} {each.Value} 条"));
        var lacks = all.Where(kind => RequiredKinds.ContainsKey(kind.Kind) && !counts.ContainsKey(kind.Kind))
            .Select(kind => new OpeningLack($"尚未导入{kind.Name}", RequiredKinds[kind.Kind], $"导入{kind.Name}", $"/past/import?kind={kind.Key}", kind.Duty));
        return [new(OpeningStep.Past, counts.Count, all.Count, "类", summary, "/past", Permission.DispatchTasks, [.. lacks])];
    }
}
