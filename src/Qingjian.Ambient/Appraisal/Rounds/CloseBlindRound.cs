using Qingjian.Ambient.Laboratories.Stations;

namespace Qingjian.Ambient.Appraisal.Rounds;

/// <summary>揭晓: every answer is judged, unrounded, and all values are shown.</summary>
internal sealed class CloseBlindRound(LaboratoryLaw law) : EntityAction<BlindRound, EmptyRequest>
{
    public override Task<Refusal?> Guard(BlindRound entity, UnitOfWork work) =>
        Task.FromResult(
            work.Now <= entity.DueAt && entity.Answers.Count(each => each.Value is null) is > 0 and var waiting
                ? Refusal.Of("blind-waiting", $"还有{waiting}个监测站未报送，请待全部报送或截止后办理。")
                : null
        );

    public override Task<Refusal?> Execute(BlindRound entity, EmptyRequest request, UnitOfWork work)
    {
        var limits = law.Controls(BeijingTime.DayOf(entity.SentAt)).Body;
        entity.Answers = [.. entity.Answers.Select(each => JudgeAnswer(each, entity, limits))];
        var good = entity.Answers.Count(each => each.Verdict is BlindVerdict.Satisfactory);
        work.AddHistory($"揭晓：标准值{entity.TrueValue} {entity.Unit}，{entity.Answers.Count}个站中{good}个满意")
            .AddEvidenceDetail(new { entity.TrueValue, entity.Answers });
        return Task.FromResult<Refusal?>(null);
    }

    private static BlindAnswer JudgeAnswer(BlindAnswer answer, BlindRound round, ControlLimits limits)
    {
        if (answer.Value - round.TrueValue is not { } error)
            return answer with { Verdict = BlindVerdict.Unanswered };
        var score = round.Sigma is { } sigma ? error / sigma : 100 * error / round.TrueValue;
        var verdict =
            Math.Abs(score) <= (round.Tolerance ?? limits.ZSatisfactory) ? BlindVerdict.Satisfactory
            : round.Sigma is not null && Math.Abs(score) < limits.ZUnsatisfactory ? BlindVerdict.Questionable
            : BlindVerdict.Unsatisfactory;
        return answer with { Score = Math.Round(score, 2, MidpointRounding.ToEven), Verdict = verdict };
    }
}
