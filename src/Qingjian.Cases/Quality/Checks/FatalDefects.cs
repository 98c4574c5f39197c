using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Matters.Samples;

namespace Qingjian.Cases.Quality.Checks;

/// <summary>A 重大问题 that a rule has detected. A reviewer confirms it or explains why it is not one.</summary>
/// <param name="Ordinal">Its number in 评查细则, 1 to 25.</param>
/// <param name="Sentence">What was seen, Chinese.</param>
/// <param name="Path">Page where it shows.</param>
internal sealed record DefectFound(int Ordinal, string Sentence, string Path);

/// <summary>Detects the fatal defects of 评查细则 that follow from the case file itself. Papers are identified by their code, so the rules cover the case and its
/// sub-procedures. The requirements of each step come from that step's rules. Items 1, 4, 5, 7, 8, 11 and 13 need a human reader.</summary>
internal static class FatalDefects
{
    private static readonly string[] PenaltyPaperCodes =
    [
        PaperCode.PenaltyDecision,
        PaperCode.DailyFineDecision,
        PaperCode.ProductionLimit,
        PaperCode.ProductionStop,
    ];

    public static IReadOnlyList<DefectFound> FindAll(WholeFile file) =>
        [
            .. FindOfficerDefects(file)
                .Concat(FindRuleDefects(file))
                .Concat(FindEvidenceDefects(file))
                .Concat(file.PapersWithCodes(PenaltyPaperCodes).SelectMany(decision => FindNoticeDefects(file, decision)))
                .Concat(FindSampleDefects(file))
                .Concat(file.PapersWithCodes(PaperCode.DailyFineDecision).SelectMany(decision => FindDailyFineDefects(file.WithEarlier(), decision)))
                .Concat(file.PapersWithCodes(PaperCode.SeizureDecision).SelectMany(decision => FindSeizureDefects(file, decision)))
                .OrderBy(found => found.Ordinal),
        ];

    private static IEnumerable<DefectFound> FindOfficerDefects(WholeFile file)
    {
        var it = file.Case;
        foreach (var each in file.Uncertified)
            yield return new(2, each.Sentence, each.Path);
        foreach (var visit in file.Visits)
        {
            var (record, recordedParty) = (visit.Record, visit.Record.Content.PartyName);
            if (record.Crew.DistinctBy(member => member.PersonId).Count() < 2)
                yield return new(2, $"笔录{record.Number}上的执法人员少于两人", visit.Path);
            if (!it.Party.IsMeantBy(record.Content))
                yield return new(3, $"笔录{record.Number}的当事人是“{recordedParty}”，案件的当事人是“{it.Party.Name}”", visit.Path);
        }
        if (it.Review is { } review && WasInvestigator(it, review.ById))
            yield return new(21, $"调查人员{review.ByName}审查了本案", PathOf(review.PaperId));
        foreach (var vote in it.Discussion?.Votes.Where(vote => WasInvestigator(it, vote.PersonId)) ?? [])
            yield return new(18, $"调查人员{vote.Name}参与了表决", PathOf(it.Discussion!.PaperId));
    }

    private static IEnumerable<DefectFound> FindRuleDefects(WholeFile file) =>
        from each in file.IsPenalised ? file.Broken : []
        where each.Rule.Defect is not null
        select new DefectFound(each.Rule.Defect!.Value, each.Sentence, PathOf(file.Case.Decision!.PaperId));

    // Gaps in the evidence, which no step refuses because only a reader can judge them.
    private static IEnumerable<DefectFound> FindEvidenceDefects(WholeFile file)
    {
        var it = file.Case;
        if (!file.IsPenalised)
            yield break;
        var punished = it.PunishedViolations(it.Decision!.Penalty);
        // A case investigated outside this system has its evidence in the paper file.
        if (
            file.Evidence.Count > 0
            && it is { Daily: null, Report.PaperId: not ExternalReference.Id }
            && ElementProof.DescribeGaps(file.Elements.Where(each => each.IsPlainGap(it)), punished) is { } gaps
        )
            yield return new(6, $"{gaps}没有证据，也未写明理由", file.PathTo("elements"));
    }

    // A track that issues no notice of its own relies on the case's notice.
    private static IEnumerable<DefectFound> FindNoticeDefects(WholeFile file, Paper decision)
    {
        var notices = file
            .Papers.Where(paper => paper.Code.StartsWith(PaperCode.PenaltyNotice, StringComparison.Ordinal) && paper.IssuedAt <= decision.IssuedAt)
            .ToList();
        var notice = notices.FindLast(paper => paper.OwnerId == decision.OwnerId) ?? notices.FindLast(paper => paper.OwnerId == file.Case.Id);
        var imported = notice is null && file.Case.NotifiedElsewhere() ? file.Case.Notice : null;
        if (!((notice?.Service?.ReceivedOn ?? imported?.ReceivedOn) <= decision.PrintedOn))
        {
            yield return new(14, $"{DescribePaper(decision)}作出以前，未送达事先告知书", PathOf(decision.Id));
            yield break;
        }
        var (owner, issued) = (notice?.OwnerId ?? file.Case.Id, notice?.IssuedAt ?? imported!.IssuedAt);
        var window = file.Clocks.LastOrDefault(clock => clock.OwnerId == owner && clock.Key == "statement" && clock.OpenedAt <= decision.IssuedAt);
        var waived = file.Steps.Any(step =>
            step.ObjectId == owner && step.Kind.Contains("waive", StringComparison.Ordinal) && step.At >= issued && step.At <= decision.IssuedAt
        );
        if (window?.DueOn is { } lastDay && decision.PrintedOn <= lastDay && !waived)
            yield return new(14, $"陈述申辩期限至{BeijingTime.InChinese(lastDay)}，当事人未放弃，{DescribePaper(decision)}在届满前作出", PathOf(decision.Id));
        if (
            decision.Code is PaperCode.ProductionLimit or PaperCode.ProductionStop
            && !file.PapersWithCodes(PaperCode.DiscussionRecord).Any(minutes => minutes.IssuedAt <= decision.IssuedAt)
        )
            yield return new(17, $"{DescribePaper(decision)}作出以前，没有集体讨论笔录", PathOf(decision.Id));
    }

    private static IEnumerable<DefectFound> FindSampleDefects(WholeFile file) =>
        from sample in file.IsPenalised ? file.Samples : []
        where sample is { State: FieldSampleState.Reported, Reports: [var first, ..] } && first.EnteredAt <= file.Case.Decision!.At
        select new DefectFound(14, $"样品{sample.Bottle}的结果未告知当事人", $"/samples/{sample.Id}");

    private static IEnumerable<DefectFound> FindDailyFineDefects(WholeFile file, Paper decision)
    {
        var path = PathOf(decision.Id);
        if (!file.PapersWithCodes(PaperCode.RectificationOrder).Any(order => order.Service?.ReceivedOn <= decision.PrintedOn))
            yield return new(22, $"{DescribePaper(decision)}作出以前，未送达责令改正违法行为决定书", path);
        else if (!file.Clocks.Any(clock => clock is { Key: "daily_reinspection", LateDays: null } && clock.DoneOn <= decision.PrintedOn))
            yield return new(23, $"{DescribePaper(decision)}作出以前，没有在期限内复查", path);
        if (file.PapersWithCodes(PaperCode.PenaltyDecision).FirstOrDefault() is not { } original || original.IssuedAt > decision.IssuedAt)
            yield return new(24, $"{DescribePaper(decision)}早于原处罚决定书作出", path);
        else if (decision.Service is { } served && !(original.Service?.ReceivedOn <= served.ReceivedOn))
            yield return new(24, $"{DescribePaper(decision)}早于原处罚决定书送达", path);
    }

    private static IEnumerable<DefectFound> FindSeizureDefects(WholeFile file, Paper decision)
    {
        var seizurePapers = file.Papers.Where(paper => paper.OwnerId == decision.OwnerId).ToList();
        if (decision.Service is not null && !seizurePapers.Exists(paper => paper.Code == PaperCode.SeizureRecord))
            yield return new(16, $"{DescribePaper(decision)}没有现场笔录", PathOf(decision.Id));
        if (file.Clocks.LastOrDefault(clock => clock.OwnerId == decision.OwnerId && clock.Key == "seizure") is not { DueOn: { } lastDay } term)
            yield break;
        var ended = seizurePapers.Find(paper => paper.Code == PaperCode.SeizureRelease)?.PrintedOn ?? term.DoneOn ?? file.Today;
        if (ended > lastDay)
            yield return new(25, $"{DescribePaper(decision)}的期限至{BeijingTime.InChinese(lastDay)}，到期未解除", PathOf(decision.Id));
    }

    private static bool WasInvestigator(Case caseFile, string personId) =>
        caseFile.Roles.Exists(role => role.PersonId == personId && role.Role is CaseRoleKind.Investigator or CaseRoleKind.FormerInvestigator);

    private static string DescribePaper(Paper paper) => paper.Number is null ? paper.Title : $"{paper.Title}（{paper.Number}）";

    private static string PathOf(string paperId) => paperId == ExternalReference.Id ? "/past" : $"/papers/{paperId}";
}
