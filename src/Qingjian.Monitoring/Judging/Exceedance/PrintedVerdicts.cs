using Qingjian.Judgement;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Rules;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>Puts on paper what the page of a verdict shows.</summary>
internal sealed class PrintedVerdicts(MonitoringDb db, Rulebook book) : IPrintedVerdicts
{
    public async Task<IReadOnlyList<IReadOnlyList<Block>>> BuildBlocks(IReadOnlyList<string> ids, CancellationToken ct)
    {
        var found = await db.Verdicts.AsNoTracking().Where(each => ids.Contains(each.Id)).OrderBy(each => each.StartAt).ThenBy(each => each.Id).ToListAsync(ct);
        return [.. found.Select(each => Blocks(each).ToList())];
    }

    private IEnumerable<Block> Blocks(VerdictRecord record)
    {
        var why = VerdictWhy.Of(record, book, new Dictionary<string, RuleConfirmation>(), []);
        yield return new Paragraph(why.Title, ParagraphKind.Caption);
        yield return Passages.Body(why.Conclusion);
        if (record.SupersededAt is { } superseded)
            yield return Passages.Body($"此判定已于{PaperWords.Of(superseded)}被新的判定取代（{record.SupersededWhy}）。");
        if (why.Inputs.Count > 0)
            yield return new DataTable(
                [12, 24, 64],
                [
                    ["时段", "数值", "说明"],
                    .. why.Inputs.Select(Row),
                ],
                3
            );
        foreach (var line in why.Rules.Select(DescribeBasis).Concat(why.Lines.Select(each => each.Text)))
            yield return new Paragraph(line, ParagraphKind.Note);
        yield return new Paragraph($"{PaperWords.Of(record.JudgedAt)}判定，摘要（SHA-256）：{record.Digest}", ParagraphKind.Note);
    }

    private static string DescribeBasis(VerdictWhy.RuleLine rule) =>
        rule.Clause == "全部" ? $"依据：{rule.Name}（{rule.Source}）" : $"依据：{rule.Source} {rule.Clause}";

    private static IReadOnlyList<string> Row(VerdictWhy.InputLine hour) => [hour.Label, $"{hour.Value} {hour.Unit}".Trim(), hour.Note ?? ""];
}
