using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Interviews;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Recordings;
using Qingjian.Matters.Samples;

namespace Qingjian.Cases.Quality.Checks;

/// <summary>One point that is checked in a file; without findings it is in order.</summary>
internal sealed record FileCheck(string Name, IReadOnlyList<FileFinding> Findings);

/// <summary>完备度: what a case file still lacks. A check that does not apply is left out of the percentage.</summary>
internal sealed record Completeness(IReadOnlyList<FileCheck> Checks)
{
    /// <summary>The percentage of checks without a finding, rounded down.</summary>
    public int Percent => 100 * Checks.Count(check => check.Findings.Count == 0) / Checks.Count;

    public static Completeness Of(WholeFile file)
    {
        (string Name, bool Applies, IEnumerable<FileFinding> Findings)[] checks =
        [
            ("要件有证据", !file.Case.DecidedElsewhere() && !FindsNoViolation(file.Case), FindEvidenceGaps(file)),
            ("材料齐全", !file.Case.DecidedElsewhere(), FindMissingMaterial(file.WithEarlier())),
            ("各步骤的条件", FindUnmetRules(file).Any(), FindUnmetRules(file)),
            ("文书已送达", file.Papers.Any(paper => paper.ForParty), FindUnservedPapers(file)),
            ("送达有凭证", file.Papers.Any(paper => paper.Service is not null), FindUnprovedServices(file)),
            ("更正送达后各步仍合期限", file.Untimely.Count > 0, file.Untimely.Select(step => new FileFinding(step, file.PathTo("papers")))),
            ("笔录已签名", file.Visits.Count + file.Drafts.Count + file.Interviews.Count + file.ListRecords().Count() > 0, FindUnsignedRecords(file)),
            ("执法证件有效", true, file.Uncertified),
            ("裁量因素已查明", file.RequiredFactors.Count > 0, FindUnknownFactors(file)),
            ("录像、轨迹与笔录一致", file.Visits.Any(visit => visit.Filming is not null || visit.Absent || visit.Mismatches.Count > 0), FindConflicts(file)),
            ("监测结果已告知", file.Samples.Count > 0 || file.Evidence.Any(each => each.MonitoringReport), FindUnnotifiedResults(file)),
        ];
        return new([.. checks.Where(check => check.Applies).Select(check => new FileCheck(check.Name, [.. check.Findings]))]);
    }

    private static bool FindsNoViolation(Case caseFile) => caseFile.Decision?.NoViolation ?? caseFile.Report is { NoViolation: true };

    // Broken rules that make a decision void are listed among the fatal defects instead.
    private static IEnumerable<FileFinding> FindUnmetRules(WholeFile file) =>
        from each in file.Broken
        where each.Rule.Defect is null || !file.IsPenalised
        select new FileFinding($"{each.Step}：{each.Sentence}", file.PathTo("stages"));

    private static IEnumerable<FileFinding> FindEvidenceGaps(WholeFile file)
    {
        var gaps = string.Concat(file.Elements.Where(each => each.EvidenceIds.Count == 0).Select(each => $"“{each.Element.Name}”"));
        if (gaps.Length > 0)
            yield return new($"{gaps}没有证据", file.PathTo("elements"));
    }

    private static IEnumerable<FileFinding> FindMissingMaterial(WholeFile file)
    {
        var it = file.Case;
        if (file.Evidence.All(each => each.Kind != EvidenceKind.SiteRecord))
            yield return new("缺现场检查（勘察）笔录", file.PathTo("evidence"));
        if (
            file.Visits.All(visit => visit.Record.Content.Interviews.Count == 0)
            && !file.PapersWithCodes(PaperCode.InterviewRecord).Any()
            && !file.Evidence.Any(each => each.Kind is EvidenceKind.Testimony or EvidenceKind.PartyStatement)
        )
            yield return new("缺调查询问笔录", file.PathTo("evidence"));
        foreach (var visit in file.Visits)
            if (CountUnanswered(visit.Record) is > 0 and var unansweredCount)
                yield return new($"笔录{visit.Record.Number}的检查清单有{unansweredCount}项未答完", visit.Path);
        if (it is { Notice.HearingOffered: false } && it.Party.MayBeCitizen())
            yield return new("当事人的类别未确认；是个体工商户或自然人的，可能漏告听证权利（生态环境行政处罚办法第八十九条）", file.PathTo("facts"));
        if (it.Party.ListMissingFields() is [_, ..] missingDetails)
            yield return new($"缺当事人的{string.Join('、', missingDetails)}（行政处罚法第五十九条）", file.PathTo("facts"));
        if (it.Decision is not null && PaperHeading.ListMissingFields(it.Agency, numbersChecked: true) is [var first, ..] missingAgencyDetails)
            yield return new(
                $"作出决定时没有登记本机关的{string.Join('、', missingAgencyDetails.Select(each => each.Word))}",
                PaperHeading.PathOf(it.Agency, first.Field)
            );
        if (it.LegalReview is { Qualification: null } review)
            yield return new($"法制审核时没有登记{review.ByName}的资格（行政处罚法第五十八条）", $"/papers/{review.PaperId}");
        foreach (var one in it.Violations().Where(one => one.Law is null && !FindsNoViolation(it)))
            yield return new(it.PrefixViolation(one.Number, "尚未选定法律依据"), file.PathTo());

        (bool Reached, string Name, string[] Codes)[] papers =
        [
            (it is { FiledOn: not null, ImportedOn: null }, "立案审批表", [PaperCode.FilingApproval]),
            (it.Report is { PaperId: not ExternalReference.Id }, "案件调查报告", [PaperCode.InvestigationReport]),
            (it.Review is not null, "案件审查意见表", [PaperCode.CaseReview]),
            (it.Notice is { PaperId: not ExternalReference.Id }, "行政处罚事先告知书", [PaperCode.PenaltyNotice, PaperCode.PenaltyNoticeWithHearing]),
            (it.Hearing?.RecordedAt is not null, "听证笔录", [PaperCode.HearingRecord]),
            (it.Closing?.On is not null, "结案审批表", [PaperCode.ClosingApproval]),
        ];
        foreach (var (_, name, _) in papers.Where(each => each.Reached && !file.PapersWithCodes(each.Codes).Any()))
            yield return new($"缺{name}", file.PathTo("papers"));
    }

    // A stored record may have been sealed with open questions. Photos are not looked at here.
    private static int CountUnanswered(Inspection record) =>
        record.Checklist is { } list
            ? list.ListFaults(record.Content.Answers, list.ListAsked(record.Content.Answers).Select(each => each.Question.Id).ToHashSet())
                .DistinctBy(fault => fault.ItemId)
                .Count()
            : 0;

    private static IEnumerable<FileFinding> FindUnservedPapers(WholeFile file) =>
        file
            .Papers.Where(paper => paper is { ForParty: true, Service: null })
            .Select(paper => new FileFinding($"{paper.Title}尚未送达", file.PathTo("papers")));

    private static IEnumerable<FileFinding> FindUnprovedServices(WholeFile file) =>
        from paper in file.Papers
        where paper.LacksProof()
        select new FileFinding(
            $"{paper.Title}的送达缺{ServiceProof.DescribeProof(paper.Service!.Method)}（生态环境行政处罚办法第五十九条）",
            file.PathTo("papers")
        );

    private static IEnumerable<FileFinding> FindUnsignedRecords(WholeFile file)
    {
        foreach (var record in file.UnsignedRecords)
            yield return new($"{record.Title}{record.Number}缺签名，请上传签章件", $"/papers/{record.Id}");
        foreach (var interview in file.Interviews.Where(each => each.State != InterviewState.Filed))
            yield return new($"询问笔录{interview.Number}尚未签名入卷", $"/interviews/{interview.Id}");
        foreach (var draft in file.Drafts)
            yield return new($"笔录{draft.Number}尚未签名封存", $"/inspections/{draft.Id}");
        foreach (var visit in file.Visits)
        {
            var record = visit.Record;
            var names = record.Crew.Where(member => record.Signatures.All(each => each.PersonId != member.PersonId)).Select(member => member.Name).ToList();
            if (record.Signatures.All(each => each.Role != SignatureRole.Party))
                names.Add("当事人");
            if (names.Count > 0)
                yield return new($"笔录{record.Number}缺{string.Join('、', names)}的签名", visit.Path);
        }
    }

    private static IEnumerable<FileFinding> FindUnknownFactors(WholeFile file) =>
        file
            .RequiredFactors.Where(each => each.Of.Assessment!.Choices.All(choice => choice.FactorId != each.Factor.Id))
            .Select(each => new FileFinding(
                file.Case.PrefixViolation(each.Of.Number, $"裁量因素“{each.Factor.Name}”未查明，按最轻一档计算"),
                file.PathTo("stages")
            ));

    private static IEnumerable<FileFinding> FindConflicts(WholeFile file)
    {
        foreach (var visit in file.Visits)
        {
            if (visit.Filming == FilmingState.Missing)
                yield return new($"笔录{visit.Record.Number}没有执法记录仪录像，也未说明原因", visit.Path);
            foreach (var mismatch in visit.Mismatches)
                yield return new($"笔录{visit.Record.Number}：{mismatch.Sentence}", visit.Path);
            if (visit.Absent)
                yield return new($"笔录{visit.Record.Number}记载的时间内，有执法人员的轨迹不在现场范围内", $"/tasks/{visit.Record.TaskId}");
        }
    }

    private static IEnumerable<FileFinding> FindUnnotifiedResults(WholeFile file) =>
        [
            .. file
                .Samples.Where(sample => sample.State is not (FieldSampleState.Told or FieldSampleState.Void))
                .Select(sample => new FileFinding(
                    $"样品{sample.Bottle}{(sample.State == FieldSampleState.Reported ? "的结果尚未告知当事人" : "尚无结果")}",
                    $"/samples/{sample.Id}"
                )),
            .. file
                .Evidence.Where(each => each is { MonitoringReport: true, ResultToldOn: null, Origin: not "report" })
                .Select(each => new FileFinding($"“{each.Name}”的结果尚未告知当事人", file.PathTo("evidence"))),
        ];
}
