using Qingjian.Cases.Quality.Checks;

namespace Qingjian.Cases.Quality.Scoring;

/// <summary>评分: somebody who had no part in the case scores its file. Every defect that a rule detects must be confirmed or dismissed.</summary>
internal sealed class ScoreFile(FileReader reader, ScoringLaw law) : EntityAction<FileReview, ScoreFile.Request>
{
    private const int MaxTextLength = 1000;

    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Marks">One for each item that applies; may be none for a file with a fatal defect.</param>
    /// <param name="Deductions">Ordinals of the basic deductions.</param>
    /// <param name="Defects">Fatal defects.</param>
    /// <param name="Dismissed">Defects that a rule detected and the reviewer rejects.</param>
    internal sealed record Request(
        long Version,
        IReadOnlyList<ItemMark> Marks,
        IReadOnlyList<int> Deductions,
        IReadOnlyList<DefectReason> Defects,
        IReadOnlyList<DefectReason> Dismissed
    ) : IRequest;

    public override Task<Refusal?> Guard(FileReview entity, UnitOfWork work) => Task.FromResult(entity.CheckImpartial(work.Caller));

    public override async Task<Refusal?> Execute(FileReview entity, Request request, UnitOfWork work)
    {
        if (await reader.Read(entity.CaseId, work.Cancellation) is not { } file)
            return Refusal.Of("review-no-file", "您不能查看该案件，请由其他人员评查。");
        var rules = law.On(BeijingTime.DayOf(entity.DrawnAt)).Body;
        var items = ItemOnFile.Of(rules.SheetOf(entity.Kind), file).Where(each => each.Present || each.Item.Absent != WhenAbsent.Skip).ToList();
        var fatal = request.Defects.Count > 0;
        if ((CheckKnownItems(request, rules, items) ?? CheckReasons(request, FatalDefects.FindAll(file))) is { } why)
            return why;
        foreach (var item in items)
            if (ValidateMark(item, request.Marks.SingleOrDefault(mark => mark.Item == item.Item.Name), fatal) is { } fault)
                return Refusal.OfField("review-mark", "marks", $"“{item.Item.Name}”{fault}");

        var pointsGiven = request.Marks.Sum(mark => mark.Points);
        var standardPoints = items.Where(each => !each.Item.Bonus).Sum(each => each.Item.Worth) - request.Marks.Sum(mark => mark.Waived);
        var deducted = rules.Deductions.Where(each => request.Deductions.Contains(each.Ordinal)).Sum(each => each.Worth);
        var score = rules.CalculateScore(pointsGiven, standardPoints, deducted, fatal);
        var working = fatal
            ? $"存在重大问题（第{string.Join('、', request.Defects.Select(each => each.Ordinal).Order())}项），评为0分"
            : FormattableString.Invariant(
                $"{rules.LegalityPoints:0.##} + {rules.FormPoints:0.##} × {pointsGiven:0.##} ÷ {standardPoints:0.##} − {deducted:0.##} = {score:0.##}"
            );
        entity.SetScoring(
            new(
                request.Marks,
                [.. request.Deductions.Distinct().Order()],
                request.Defects,
                request.Dismissed,
                score,
                working,
                work.Caller.PersonId,
                work.Caller.Name,
                work.Now
            )
        );
        entity.ActedAt = work.Now;
        work.AddHistory($"评分：{working}").AddEvidenceDetail(entity.Scoring!);
        return null;
    }

    private static Refusal? CheckKnownItems(Request request, ScoringRules rules, List<ItemOnFile> items)
    {
        List<DefectReason> listedDefects = [.. request.Defects, .. request.Dismissed];
        return
            request.Marks.Any(mark => mark is null || !items.Exists(each => each.Item.Name == mark.Item))
            || request.Marks.DistinctBy(mark => mark.Item).Count() < request.Marks.Count
            || request.Deductions.Any(ordinal => rules.Deductions.All(each => each.Ordinal != ordinal))
            || listedDefects.Exists(one => one is null || rules.Defects.All(each => each.Ordinal != one.Ordinal))
            || listedDefects.DistinctBy(one => one.Ordinal).Count() < listedDefects.Count
            ? Refusal.Of("review-unknown", "部分项目不在本案卷的评查表中，或重复填写。请刷新后重新评分。")
            : null;
    }

    private static Refusal? CheckReasons(Request request, IReadOnlyList<DefectFound> found)
    {
        List<DefectReason> listedDefects = [.. request.Defects, .. request.Dismissed];
        if (listedDefects.Find(one => string.IsNullOrWhiteSpace(one.Reason) || one.Reason.Length > MaxTextLength) is { } unexplained)
            return Refusal.OfField(
                "review-reason",
                "defects",
                $"第{unexplained.Ordinal}项重大问题须说明具体理由，不超过{MaxTextLength}个字（评查细则第一部分）。"
            );
        return found.FirstOrDefault(seen => !listedDefects.Exists(one => one.Ordinal == seen.Ordinal)) is { } unaddressed
            ? Refusal.OfField(
                "review-defect-open",
                "defects",
                $"规则发现第{unaddressed.Ordinal}项重大问题：{unaddressed.Sentence}。请认定，或说明不予认定的理由。"
            )
            : null;
    }

    private static string? ValidateMark(ItemOnFile itemOnFile, ItemMark? mark, bool fatal)
    {
        var item = itemOnFile.Item;
        if (mark is null)
            return fatal || item.Bonus || !itemOnFile.Present && item.Absent == WhenAbsent.Zero ? null : "尚未评分。";
        var max = item.Worth - mark.Waived;
        return mark switch
        {
            _ when mark.Waived < 0
                    || mark.Points < 0
                    || mark.Points > max
                    || Math.Round(mark.Points, 1) != mark.Points
                    || Math.Round(mark.Waived, 1) != mark.Waived => FormattableString.Invariant(
                $"的得分与不涉及的分值合计应在0至{item.Worth:0.#}之间，最多一位小数。"
            ),
            _ when mark.Note.Length > MaxTextLength => $"的说明不超过{MaxTextLength}个字。",
            _ when item.Bonus => mark.Waived == 0 && (mark.Points == 0 || mark.Points == item.Worth) ? null : "只能得满分或零分。",
            { Points: > 0 } when !itemOnFile.Present => "在案卷中没有，不能得分（评查细则）。",
            { Waived: > 0 } when item.Absent == WhenAbsent.Zero && (!itemOnFile.Present || max == 0) => "为必备项，不能记为不涉及（评查细则）。",
            _ when mark.Points < item.Worth && (itemOnFile.Present || mark.Waived > 0) && string.IsNullOrWhiteSpace(mark.Note) => "未得满分，请说明原因。",
            _ => null,
        };
    }
}
