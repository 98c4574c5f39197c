using Qingjian.Matters.Complaints;
using Qingjian.Matters.Drafting.Checking;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Matters.Drafting;

/// <summary>What sealed inspection records give to a draft. The fields for identity numbers, telephones and the party's address are not read.</summary>
/// <param name="Bodies">Names of firms and agencies, which need no masking.</param>
/// <param name="About">The records and their clues, whose secrecy and informants have to be heeded.</param>
internal sealed record RecordSources(List<SourceText> Texts, List<string> Persons, List<string> Bodies, List<string> About, List<string> Notes)
{
    /// <param name="forOutsiders">For a reply to a complainant: no people, no interviews, and nothing that is only proposed.</param>
    public static async Task<Outcome<RecordSources>> Read(MattersDb db, List<string> ids, string? clueId, bool forOutsiders, CancellationToken ct)
    {
        var records = await db
            .Inspections.AsNoTracking()
            .Where(each => ids.Contains(each.Id) && each.SealedAt != null)
            .OrderBy(each => each.StartedAt)
            .ThenBy(each => each.Id)
            .ToListAsync(ct);
        if (records.Count == 0)
            return Refusal.Of("draft-no-record", "没有可用的已封存的检查笔录。助手只按封存的笔录起草；请先封存笔录，或自行撰写。");
        var amendments = await db.Set<InspectionAmendment>().AsNoTracking().Where(each => ids.Contains(each.InspectionId)).ToListAsync(ct);
        List<string> clues = [.. records.Select(each => each.ClueId).Append(clueId).OfType<string>().Distinct()];
        List<string> persons = [.. records.SelectMany(PersonsOf).Where(name => name.Length > 1).Distinct().OrderByDescending(name => name.Length)];
        // An amendment does not say which part it corrects, so it may quote an interview that is left out.
        var partlyOmittedIds = records
            .Where(each => each.Content.Interviews.Any(talk => forOutsiders || MayBeInformant(talk)))
            .Select(each => each.Id)
            .ToList();
        List<string> notes = ["提到举报、投诉的句子和询问不提供给模型，草稿可能因此不全。"];
        if (amendments.Count > 0)
            notes.Add(
                $"笔录有补正{(amendments.RemoveAll(each => partlyOmittedIds.Contains(each.InspectionId)) > 0 ? "，未提供给模型" : "")}。补正之前的写法也视为“找到出处”，请对照补正。"
            );
        var texts =
            from record in records
            let amended = amendments.Where(each => each.InspectionId == record.Id).OrderBy(each => each.Ordinal)
            from part in PublicParts(record)
                .Concat(forOutsiders ? [] : InternalParts(record))
                .Concat(amended.Select(each => (Label: $"第{each.Ordinal}次补正（以此为准）", each.Text)))
            let withoutInformant = TalkOfInformant.RemoveFrom(part.Text)
            let text = forOutsiders ? ReplyDraft.RemoveInternalClauses(RemoveNames(withoutInformant)) : withoutInformant
            where !string.IsNullOrWhiteSpace(text)
            select new SourceText(
                $"笔录{(records.Count > 1 ? ChineseNumber.Of(records.IndexOf(record) + 1) : "")}的{part.Label}",
                text,
                $"/inspections/{record.Id}"
            );
        return new RecordSources(
            [.. texts],
            persons,
            [
                .. records
                    .SelectMany(each => each.Crew.Select(member => member.Unit).Append(each.Content.PartyName))
                    .Where(name => !persons.Exists(name.Contains)),
            ],
            [.. records.Select(each => each.Id), .. clues],
            notes
        );

        string RemoveNames(string text) =>
            persons.Aggregate(InformantMask.Plain.Hide(text), (said, name) => said.Replace(name, "有关人员", StringComparison.Ordinal));
    }

    // A party whose name is not that of a firm is taken for a person.
    private static IEnumerable<string> PersonsOf(Inspection record) =>
        [
            record.Content.SiteContact,
            record.Content.LegalRepresentative,
            record.Content.CreditCode.Length > 0 || MentionedNames.FindOrganisations(record.Content.PartyName).Any() ? "" : record.Content.PartyName,
            .. record.Content.Interviews.Select(talk => talk.Person),
            .. record.Crew.Select(member => member.Name),
            .. record.Signatures.Select(signature => signature.Name),
        ];

    private static IEnumerable<(string Label, string Text)> PublicParts(Inspection record)
    {
        var content = record.Content;
        yield return ("检查时间", RecordPaper.FormatTime(record.StartedAt) + (record.EndedAt is { } end ? $"至{RecordPaper.FormatTime(end)}" : ""));
        yield return ("被检查人", content.PartyName);
        yield return ("检查地点", content.Place);
        yield return ("产污和治污设施运行情况", content.Treatment);
        yield return ("违法情况", content.Violation);
        yield return ("现场措施", content.Measures);
        foreach (var one in content.Measurements)
            yield return (
                "现场测量",
                $"{one.Point}，{one.Item}：{one.Value} {one.Unit}（{one.Method}，{RecordPaper.FormatTime(one.At)}）{one.Gauging?.CheckCalibration(one.At)}"
            );
        yield return ("当场改正", string.Join('；', content.PutRight?.Select(each => each.What) ?? []));
    }

    private static IEnumerable<(string Label, string Text)> InternalParts(Inspection record)
    {
        var content = record.Content;
        yield return ("名称和编号", $"《现场检查（勘察）笔录》（《现场检查笔录》），{record.Number}");
        yield return ("检查人", $"{record.Crew.Count}名：{string.Join('、', record.Crew.Select(member => $"{member.Name}（{member.Unit}）"))}");
        yield return ("法定代表人", content.LegalRepresentative);
        yield return ("现场负责人", $"{content.SiteContact}，{content.SiteContactDuty}".Trim('，'));
        yield return ("建设和生产情况", content.Production);
        yield return ("环保手续", content.Permits);
        yield return ("采样及拍摄情况", content.Sampling);
        yield return ("其他情况", content.Other);
        foreach (var each in record.Checklist?.ListFindings([.. content.Answers.DistinctBy(answer => answer.ItemId)]) ?? [])
            yield return ("检查表", $"{each.Question.Question}：{each.Question.DescribeAnswer(each.Answer)}。{each.Answer.Note}");
        foreach (var one in content.Samples ?? [])
            yield return ("样品", $"{one.Point}，{RecordPaper.FormatTime(one.At)}采样，样品编号{one.Bottle}，测定{one.Factors}");
        foreach (var talk in content.Interviews.Where(talk => !MayBeInformant(talk)))
            yield return ("询问", $"被询问人{talk.Person}，{talk.Duty}\n{string.Join('\n', talk.Rows.Select(row => $"问：{row.Asked}\n答：{row.Answered}"))}");
    }

    // Whoever is asked about a complaint may have made it, and then all his answers describe him.
    private static bool MayBeInformant(Interview talk) =>
        TalkOfInformant.IsIn(talk.Duty) || talk.Rows.Any(row => TalkOfInformant.IsIn($"{row.Asked}\n{row.Answered}"));
}
