using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Proving;
using Qingjian.Judgement;
using Qingjian.Matters.Samples;

namespace Qingjian.Cases.Quality.Checks;

/// <summary>A 重大问题 that a rule sees. A reviewer confirms it or says why it is none.</summary>
/// <param name="Ordinal">Its number in 评查细则, 1 to 25.</param>
/// <param name="Sentence">What was seen, Chinese.</param>
/// <param name="Path">Page where it shows.</param>
internal sealed record DefectFound(int Ordinal, string Sentence, string Path);

/// <summary>
/// The fatal defects of 评查细则 that follow from the file itself. Papers are known by their code, so the rules hold for the case and for whatever runs
/// beside it. Items 1, 4, 5, 7, 8, 11 and 13 need a reader.
/// </summary>
internal static class FatalDefects
{
    private static readonly string[] Penalties = ["DOC25", "DOC28", "DOC34", "DOC35"];

    public static IReadOnlyList<DefectFound> Of(WholeFile file) =>
        [
            .. Officers(file)
                .Concat(Grounds(file))
                .Concat(file.Issued(Penalties).SelectMany(decision => Told(file, decision)))
                .Concat(Rights(file))
                .Concat(Reviews(file))
                .Concat(file.Issued("DOC28").SelectMany(decision => Daily(file.WithEarlier(), decision)))
                .Concat(file.Issued("DOC30").SelectMany(decision => Seizure(file, decision)))
                .OrderBy(found => found.Ordinal),
        ];

    private static IEnumerable<DefectFound> Officers(WholeFile file)
    {
        var it = file.Case;
        foreach (var each in file.Uncertified)
            yield return new(2, each.Sentence, each.Path);
        foreach (var visit in file.Visits)
        {
            var (record, named) = (visit.Record, visit.Record.Content.PartyName);
            if (record.Crew.DistinctBy(member => member.PersonId).Count() < 2)
                yield return new(2, $"笔录{record.Number}上的执法人员少于两人", visit.Path);
            if (!it.Party.IsMeantBy(record.Content))
                yield return new(3, $"笔录{record.Number}的当事人是“{named}”，案件的当事人是“{it.Party.Name}”", visit.Path);
        }
        if (it.Review is { } review && Investigated(it, review.ById))
            yield return new(21, $"调查人员{review.ByName}审查了本案", PathOf(review.PaperId));
    }

    private static IEnumerable<DefectFound> Grounds(WholeFile file)
    {
        var it = file.Case;
        if (it.Decision is not { NoPenalty: false, PaperId: not Elsewhere.Id } decision)
            yield break;
        var path = PathOf(decision.PaperId);
        if (file.Evidence.Count == 0)
            yield return new(6, "案卷中没有证据", file.PathTo("evidence"));
        // What was investigated elsewhere has its proof in the paper file.
        else if (
            it is { Daily: null, Report.PaperId: not Elsewhere.Id }
            && ElementProof.Gaps(file.Elements.Where(each => each.IsPlainGap(it)), it.Punished(decision.Penalty)) is { } gaps
        )
            yield return new(6, $"{gaps}没有证据，也没有写明理由", file.PathTo("elements"));
        foreach (var ordered in file.Ordered)
            yield return new(12, $"{ordered.Article}规定应当{ordered.Step}，决定中没有，也没有写明理由", path);
        if (file.Lapsed is { } lapsed)
            yield return new(20, lapsed, path);
        if (it.Notice is { } notice && CaseGuards.Heavier(decision.Penalty, notice.Penalty))
            yield return new(12, "决定的处罚重于事先告知的处罚", path);
        // The range is that of one day's fine.
        var daily = file.Issued("DOC28").Any(paper => paper.Id == decision.PaperId);
        foreach (var one in it.Punished(decision.Penalty))
        foreach (var (item, what) in Unlawful(file, one, daily ? null : decision.Penalty.FineFor(one.Number)))
            yield return new(item, it.About(one.Number, what), path);
    }

    private static IEnumerable<(int Item, string What)> Unlawful(WholeFile file, Violation one, decimal? fined)
    {
        if (one.Law is not { Chosen: var chosen } basis)
        {
            yield return (9, "没有选定处罚依据");
            yield break;
        }
        var compared = file.Compared.GetValueOrDefault(one.Number);
        // Where the catalogue no longer has the basis, the candidates that were stored with it tell.
        var then = compared is null ? basis.Candidates.FirstOrDefault(old => old.InForceOnActDay && Same(basis, old)) : compared.Other;
        if (!chosen.InForceOnActDay && then is not null && (compared is { OtherIsLighter: true } || Same(basis, then)))
            yield return (10, $"适用了行为发生后施行的{chosen.PenaltyLaw}，其罚款幅度并不轻于行为发生时的{then.PenaltyLaw}");
        else if (fined > compared?.Ceiling)
            yield return (10, $"罚款{new Money(fined!.Value)}元高于较轻的{compared!.Other!.PenaltyLaw}所允许的数额");
        else if (compared is { NeedsReason: true } && basis.OldLawReason is null)
            yield return (10, $"{compared.Said}决定适用了旧法，没有写明理由");
        if (!chosen.Fits(file.Case.Party))
            yield return (10, $"{chosen.PenaltyLaw}的这一档不适用于这一类当事人");
        var reinspected = chosen.Terms().If == Aggravation.Defied && basis.Found.Count == 0 && file.Case.Defied();
        if (file.Case.Daily is null && basis.Conditions() is { Length: > 0 } conditions && basis.Condition is null && !reinspected)
            yield return (6, $"适用了“{conditions}”的规定，没有写明认定这一情形的事实");
        if (fined is not { } fine || basis.Range() is not { } range)
            yield break;
        if (fine > basis.Most())
            yield return (12, $"罚款{new Money(fine)}元高于法定最高额");
        if (fine < range.Min && one.Assessment?.Adjustment != "减轻")
            yield return (12, $"罚款{new Money(fine)}元低于法定最低额，裁量中没有减轻处罚的依据");

        static bool Same(LawChoice later, LawCandidate old) => later.Chosen.Counts() == old.Counts() && later.Range() == old.Range(later.Counted);
    }

    // A track that makes no notice of its own rests on that of the case.
    private static IEnumerable<DefectFound> Told(WholeFile file, Paper decision)
    {
        var notices = file.Papers.Where(paper => paper.Code.StartsWith("DOC18", StringComparison.Ordinal) && paper.IssuedAt <= decision.IssuedAt).ToList();
        var notice = notices.FindLast(paper => paper.OwnerId == decision.OwnerId) ?? notices.FindLast(paper => paper.OwnerId == file.Case.Id);
        var imported = notice is null && file.Case.NotifiedElsewhere() ? file.Case.Notice : null;
        if (!((notice?.Service?.ReceivedOn ?? imported?.ReceivedOn) <= decision.PrintedOn))
        {
            yield return new(14, $"{Named(decision)}作出以前，没有送达事先告知书", PathOf(decision.Id));
            yield break;
        }
        var (owner, issued) = (notice?.OwnerId ?? file.Case.Id, notice?.IssuedAt ?? imported!.IssuedAt);
        var window = file.Clocks.LastOrDefault(clock => clock.OwnerId == owner && clock.Key == "statement" && clock.OpenedAt <= decision.IssuedAt);
        var waived = file.Steps.Any(step =>
            step.ObjectId == owner && step.Kind.Contains("waive", StringComparison.Ordinal) && step.At >= issued && step.At <= decision.IssuedAt
        );
        if (window?.DueOn is { } last && decision.PrintedOn <= last && !waived)
            yield return new(14, $"陈述申辩期限至{BeijingTime.InChinese(last)}，当事人没有放弃，{Named(decision)}在届满前作出", PathOf(decision.Id));
        if (decision.Code is "DOC34" or "DOC35" && !file.Issued("DOC24").Any(minutes => minutes.IssuedAt <= decision.IssuedAt))
            yield return new(17, $"{Named(decision)}作出以前，没有集体讨论笔录", PathOf(decision.Id));
    }

    private static IEnumerable<DefectFound> Rights(WholeFile file)
    {
        var it = file.Case;
        if (it.Decision is not { NoPenalty: false, PaperId: not Elsewhere.Id } decision)
            yield break;
        if (it.Notice is { HearingOffered: false } notice && file.Threshold.Heavy(it.Party.CountsAs(), decision.Penalty) is not null)
            yield return new(14, "处罚达到听证标准，没有告知听证权利", PathOf(notice.PaperId));
        foreach (var report in file.Evidence.Where(each => each.MonitoringReport && each.AddedAt <= decision.At && !(each.ResultToldOn <= decision.On)))
            yield return new(14, $"决定以前没有把“{report.Name}”的结果告知当事人", file.PathTo("evidence"));
        foreach (
            var sample in file.Samples.Where(each => each is { State: FieldSampleState.Reported, Reports: [var first, ..] } && first.EnteredAt <= decision.At)
        )
            yield return new(14, $"样品{sample.Bottle}的结果没有告知当事人", $"/samples/{sample.Id}");
        if (CaseGuards.Heard(it) is { } unheard)
            yield return new(
                15,
                unheard.Code switch
                {
                    "statement-unanswered" => "当事人的陈述申辩没有复核",
                    "recusal-open" => "回避申请没有作出决定",
                    "hearing-not-held" => "当事人申请了听证，没有举行",
                    _ => unheard.Message,
                },
                file.PathTo("stages")
            );
    }

    private static IEnumerable<DefectFound> Reviews(WholeFile file)
    {
        var it = file.Case;
        if (it.Decision is not { NoPenalty: false, PaperId: not Elsewhere.Id } decision)
            yield break;
        if (CaseGuards.DiscussionNeeded(it, decision.Penalty, file.Threshold) is { } reason)
        {
            if (it.Discussion is not { Agreed: true } discussion)
                yield return new(17, $"本案须经集体讨论（{reason}），没有讨论或者没有通过", file.PathTo("stages"));
            else if (Between(discussion.At, it.Defence?.StatedAt) || Between(discussion.At, it.Hearing is { PartyAbsent: false } held ? held.RecordedAt : null))
                yield return new(17, "集体讨论后当事人又陈述申辩或者听证，没有再次讨论", PathOf(discussion.PaperId));
            foreach (var vote in it.Discussion?.Votes.Where(vote => Investigated(it, vote.PersonId)) ?? [])
                yield return new(18, $"调查人员{vote.Name}参与了表决", PathOf(it.Discussion!.PaperId));
        }
        if (CaseGuards.LegalReviewNeeded(it) is not { } why)
            yield break;
        if (it.LegalReview is not { } review || review.Items.Any(item => !item.Passed))
            yield return new(19, $"本案须经法制审核（{why}），没有审核或者没有通过", file.PathTo("stages"));
        else if (file.Evidence.Any(each => Between(review.At, each.AddedAt)))
            yield return new(19, "法制审核后取得了新的证据，没有再次审核", PathOf(review.PaperId));

        bool Between(DateTimeOffset since, DateTimeOffset? at) => at > since && at <= decision.At;
    }

    private static IEnumerable<DefectFound> Daily(WholeFile file, Paper decision)
    {
        var path = PathOf(decision.Id);
        if (!file.Issued("DOC15").Any(order => order.Service?.ReceivedOn <= decision.PrintedOn))
            yield return new(22, $"{Named(decision)}作出以前，没有送达责令改正违法行为决定书", path);
        else if (!file.Clocks.Any(clock => clock is { Key: "daily_reinspection", LateDays: null } && clock.DoneOn <= decision.PrintedOn))
            yield return new(23, $"{Named(decision)}作出以前，没有在期限内复查", path);
        if (file.Issued("DOC25").FirstOrDefault() is not { } original || original.IssuedAt > decision.IssuedAt)
            yield return new(24, $"{Named(decision)}早于原处罚决定书作出", path);
        else if (decision.Service is { } served && !(original.Service?.ReceivedOn <= served.ReceivedOn))
            yield return new(24, $"{Named(decision)}早于原处罚决定书送达", path);
    }

    private static IEnumerable<DefectFound> Seizure(WholeFile file, Paper decision)
    {
        var own = file.Papers.Where(paper => paper.OwnerId == decision.OwnerId).ToList();
        if (decision.Service is not null && !own.Exists(paper => paper.Code == "DOC31"))
            yield return new(16, $"{Named(decision)}没有现场笔录", PathOf(decision.Id));
        if (file.Clocks.LastOrDefault(clock => clock.OwnerId == decision.OwnerId && clock.Key == "seizure") is not { DueOn: { } last } term)
            yield break;
        var ended = own.Find(paper => paper.Code == "DOC33")?.PrintedOn ?? term.DoneOn ?? file.Today;
        if (ended > last)
            yield return new(25, $"{Named(decision)}的期限至{BeijingTime.InChinese(last)}，到期没有解除", PathOf(decision.Id));
    }

    private static bool Investigated(Case file, string personId) =>
        file.Roles.Exists(role => role.PersonId == personId && role.Role is CaseRoleKind.Investigator or CaseRoleKind.FormerInvestigator);

    private static string Named(Paper paper) => paper.Number is null ? paper.Title : $"{paper.Title}（{paper.Number}）";

    private static string PathOf(string paperId) => paperId == Elsewhere.Id ? "/past" : $"/papers/{paperId}";
}
