using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Pages;
using Qingjian.Matters.Recordings;

namespace Qingjian.Cases.Quality.Checks;

/// <summary>How far one demand of the three systems is met, from best to worst.</summary>
internal enum SystemStanding
{
    [Label("不涉及", Tone.Paused)]
    NotNeeded,

    [Label("已落实", Tone.Good)]
    Met,

    [Label("未到该环节", Tone.Blue)]
    Ahead,

    [Label("有缺失", Tone.Near)]
    Lacking,
}

/// <summary>One fact of the file on which the standing of a system rests.</summary>
/// <param name="Standing">The standing that this fact indicates.</param>
/// <param name="Sentence">Chinese.</param>
/// <param name="Path">Page where it shows.</param>
internal sealed record SystemGround(SystemStanding Standing, string Sentence, string Path);

/// <summary>One of 行政执法公示, 全过程记录 and 法制审核 in one case.</summary>
internal sealed record SystemKept(string Name, IReadOnlyList<SystemGround> Grounds)
{
    /// <summary>The standing of its worst ground.</summary>
    public SystemStanding Standing => Grounds.Max(ground => ground.Standing);
}

/// <summary>Assesses how one case complied with the 三项制度.</summary>
internal static class ThreeSystems
{
    public static IReadOnlyList<SystemKept> AssessAll(WholeFile file) =>
        [
            new("执法公示", [.. file.Visits.Select(AssessCertificateShown), AssessPublication(file)]),
            new("全过程记录", [.. AssessRecording(file)]),
            new("法制审核", [AssessLegalReview(file)]),
        ];

    private static SystemGround AssessCertificateShown(VisitOnFile visit) =>
        visit.Record.Content.CertificateShownAt is null
            ? new(SystemStanding.Lacking, $"笔录{visit.Record.Number}未记载出示执法证件", visit.Path)
            : new(SystemStanding.Met, $"检查时已出示执法证件（{visit.Record.Number}）", visit.Path);

    private static SystemGround AssessPublication(WholeFile file)
    {
        if (file.Case.DecidedElsewhere())
            return new(SystemStanding.NotNeeded, "决定是历史导入的，公开情况见原案卷", file.PathTo());
        if (FindUndoneDecision(file.Case) is { } undone)
            return file.Case.PublishedOn is null
                ? new(SystemStanding.NotNeeded, $"{undone.Describe()}，不再公开", $"/papers/{undone.Decision.PaperId}")
                : new(SystemStanding.Ahead, $"{undone.Describe()}，待撤回公开", $"/papers/{undone.Decision.PaperId}");
        if (file.Case.Decision is not { } decision)
            return HasEnded(file.Case)
                ? new(SystemStanding.NotNeeded, "未作出处罚决定", file.PathTo())
                : new(SystemStanding.Ahead, "处罚决定作出后公开", file.PathTo());
        var (standing, sentence) = (file.Case.PublishedOn, file.PublishBy) switch
        {
            _ when decision.NoPenalty => (SystemStanding.NotNeeded, "不予处罚决定不公开"),
            (null, _) when file.Case.Unpublished is { } why => (SystemStanding.NotNeeded, $"决定不公开：{why}"),
            ({ } on, { } last) when on > last => (SystemStanding.Lacking, $"决定于{BeijingTime.InChinese(on)}公开，逾期{on.DayNumber - last.DayNumber}日"),
            ({ } on, _) => (SystemStanding.Met, $"决定于{BeijingTime.InChinese(on)}公开"),
            (null, { } last) when file.Today > last => (SystemStanding.Lacking, $"决定应于{BeijingTime.InChinese(last)}前公开，尚未公开"),
            _ => (SystemStanding.Ahead, "决定待公开"),
        };
        return new(standing, sentence, $"/papers/{decision.PaperId}");
    }

    private static IEnumerable<SystemGround> AssessRecording(WholeFile file)
    {
        yield return new(SystemStanding.Met, $"文字记录：文书{file.Papers.Count}份，办理经过{file.Steps.Count}条", file.PathTo("steps"));
        foreach (var visit in file.Visits)
        {
            var (standing, sentence) = visit.Filming switch
            {
                FilmingState.Filmed when visit.Mismatches.Count > 0 => (SystemStanding.Lacking, "录像与笔录不一致，未说明"),
                FilmingState.Filmed => (SystemStanding.Met, "有执法记录仪录像"),
                FilmingState.Explained => (SystemStanding.Met, "没有录像，已说明原因"),
                FilmingState.Missing => (SystemStanding.Lacking, "没有录像，也未说明原因"),
                _ => (SystemStanding.NotNeeded, "检查时本系统尚不要求上传录像"),
            };
            yield return new(standing, $"音像记录：{sentence}（{visit.Record.Number}）", visit.Path);
        }
    }

    private static SystemGround AssessLegalReview(WholeFile file)
    {
        var it = file.Case;
        var (why, decided) = (CaseGuards.ExplainReviewNeed(it), it.Decision is not null || it.FindFinalRevocation() is not null);
        if (it.LegalReview is { } review && (decided || it.LegalReviewStands()))
            return new(SystemStanding.Met, $"{review.ByName}于{BeijingTime.InChinese(BeijingTime.DayOf(review.At))}审核通过", $"/papers/{review.PaperId}");
        if (it.DecidedElsewhere())
            return new(SystemStanding.NotNeeded, "决定是历史导入的，审核情况见原案卷", file.PathTo());
        if (it.AwaitsLegalReview())
            return new(SystemStanding.Ahead, "已提请法制审核，等待意见", file.PathTo("stages"));
        if (why is not null && (decided || !HasEnded(it)))
            return new(decided ? SystemStanding.Lacking : SystemStanding.Ahead, $"须经法制审核：{why}", file.PathTo("stages"));
        return it.Report is null && !HasEnded(it)
            ? new(SystemStanding.Ahead, "调查终结后确定是否须经法制审核", file.PathTo("stages"))
            : new(SystemStanding.NotNeeded, "没有须经法制审核的决定（《生态环境行政处罚办法》第四十九条）", file.PathTo("stages"));
    }

    // Revoked for good, or in force but held unlawful: neither stays public (处罚法 art 48).
    private static UndoneDecision? FindUndoneDecision(Case caseFile) =>
        caseFile.Decision is { } decision ? caseFile.FindUndoing(decision.PaperId) : caseFile.FindFinalRevocation();

    private static bool HasEnded(Case caseFile) => caseFile.State != CaseState.Filing && !CaseStateMachine.Underway.Contains(caseFile.State);
}
