using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Quality.Checks;

namespace Qingjian.Cases.Quality.Scoring;

/// <summary>An item of a score sheet with what one file has for it.</summary>
/// <param name="Item">The item.</param>
/// <param name="Materials">What is to be read.</param>
/// <param name="Present">False if the file lacks the material that the item needs in order to score.</param>
internal sealed record ItemOnFile(SheetItem Item, IReadOnlyList<ItemMaterial> Materials, bool Present)
{
    public static IReadOnlyList<ItemOnFile> Of(ScoreSheet sheet, WholeFile file) => [.. sheet.Items.Select(item => Of(item, file.WithEarlier()))];

    private static ItemOnFile Of(SheetItem item, WholeFile file)
    {
        List<ItemMaterial> materials =
        [
            .. file.Issued([.. item.Papers]).Skip(item.Repeated ? 1 : 0).Select(paper => new ItemMaterial($"{paper.Title} {paper.Number}".Trim(), paper.Id)),
            .. Held(item.Holds, file),
        ];
        return new(
            item,
            materials,
            item.Holds == HeldMaterial.Evidence ? file.Evidence.Any(each => each.Kind == EvidenceKind.Documentary) : materials.Count > 0
        );
    }

    private static IEnumerable<ItemMaterial> Held(HeldMaterial? held, WholeFile file)
    {
        var pieces = file.Evidence.Where(each => each.Origin is not ("inspection" or "interview") && KindOf(each) == held).Select(ItemMaterial.Of);
        return held switch
        {
            HeldMaterial.Record => file.Visits.Select(Record).Concat(pieces),
            HeldMaterial.Interview => file.Visits.SelectMany(Interviews).Concat(pieces),
            HeldMaterial.Report => file
                .Samples.Where(sample => sample.Reports.Count > 0)
                .Select(sample => new ItemMaterial($"样品{sample.Bottle}的监测报告", Path: $"/samples/{sample.Id}"))
                .Concat(pieces),
            _ => pieces,
        };
    }

    private static HeldMaterial KindOf(CaseEvidence piece) =>
        piece switch
        {
            { MonitoringReport: true } or { Kind: EvidenceKind.Appraisal } => HeldMaterial.Report,
            { Kind: EvidenceKind.SiteRecord } => HeldMaterial.Record,
            { Kind: EvidenceKind.PartyStatement } => HeldMaterial.Interview,
            _ => HeldMaterial.Evidence,
        };

    private static ItemMaterial Record(VisitOnFile visit)
    {
        var said = visit.Record.Content;
        (string Name, string Text)[] parts =
        [
            ("建设和生产情况", said.Production),
            ("环保手续", said.Permits),
            ("产污和治污设施", said.Treatment),
            ("违法情况", said.Violation),
            ("采样及拍摄", said.Sampling),
        ];
        return new(
            $"现场检查（勘察）笔录 {visit.Record.Number}",
            Path: visit.Path,
            Text: string.Join('\n', parts.Select(part => $"{part.Name}：{(part.Text.Length > 0 ? part.Text : "（未记载）")}"))
        );
    }

    private static IEnumerable<ItemMaterial> Interviews(VisitOnFile visit) =>
        visit.Record.Content.Interviews.Select(talk => new ItemMaterial(
            $"询问{talk.Person}",
            Path: visit.Path,
            Text: string.Join('\n', talk.Rows.Select(row => $"问：{row.Asked}\n答：{row.Answered}"))
        ));
}
