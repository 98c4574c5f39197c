using Qingjian.Platform.Core.Overview;
using Qingjian.Staff.Examining.Sittings;
using Qingjian.Staff.Training;

namespace Qingjian.Staff.Examining.Exams;

/// <summary>How an examination went in the caller's area.</summary>
internal static class ShowResults
{
    /// <param name="Tenths">Marked papers by tenths of the full score; the last tenth includes the full score.</param>
    /// <param name="Mean">Null while no paper is marked.</param>
    internal sealed record View(IReadOnlyList<Figure> Figures, IReadOnlyList<Figure> Tenths, double? Mean, bool Own);

    public static async Task<Outcome<View>> Handle([ById<StaffDb>] Exam exam, StaffDb db, CancellationToken ct)
    {
        var sat = await db.Sittings.Where(s => s.ExamId == exam.Id).Select(s => new { s.State, s.Score }).ToListAsync(ct);
        var path = $"/sittings?examId={exam.Id}";
        return new View(
            [
                new("参考", sat.Count, "人", "已经开始答题的人", path),
                .. Enum.GetValues<SittingState>()
                    .Select(state => new Figure(
                        state.InChinese(),
                        sat.Count(s => s.State == state),
                        "人",
                        $"答卷现在是“{state.InChinese()}”的人",
                        $"{path}&state={state.ToString().ToLowerInvariant()}"
                    )),
            ],
            [.. Enumerable.Range(0, 10).Select(BuildTenthFigure)],
            sat.Average(s => s.Score),
            Centre.IsRunBy(exam.Division, db.Caller)
        );

        Figure BuildTenthFigure(int at)
        {
            var (min, below) = (exam.FullScore * at / 10, exam.FullScore * (at + 1) / 10);
            var count = sat.Count(s => s.Score * 10 >= exam.FullScore * at && (at == 9 || s.Score * 10 < exam.FullScore * (at + 1)));
            return new(
                $"{min:0.##}–{below:0.##}",
                count,
                "人",
                at == 9 ? $"得分不低于{min:0.##}的人" : $"得分不低于{min:0.##}、不到{below:0.##}的人",
                $"{path}&tenth={at}"
            );
        }
    }
}
