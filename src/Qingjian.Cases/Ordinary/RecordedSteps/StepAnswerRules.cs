using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Ordinary.RecordedSteps;

/// <summary>Holds what the answers of a step say against the law and the file. A rule applies to every kind that asks its question.</summary>
internal sealed partial class StepAnswerRules(Statutes statutes, EnforcementTimes times)
{
    private const string Stages = "履行安排",
        LastStage = "最后一期的履行期限";

    public Rule<StepOnCase>[] Rules =>
        [
            new("step-basis", "销毁财物有法律、行政法规的规定", "", it =>
                CheckBasis(
                    it,
                    "规定应当销毁的条款",
                    "销毁",
                    "只有法律、行政法规规定应当销毁的，才能销毁。请按“《……条例》第……条”填写；规章、地方性法规和会议纪要不能作为依据。"
                )
            ),
            new("step-basis", "强制拆除有法律的授权", "", it =>
                CheckBasis(it, "授予强制拆除权的法律条文", "强制拆除", "只有法律授权本机关的，才能自行强制拆除。如没有授权，请申请人民法院强制执行。")
            ),
            new("step-goods", "只有责令改正决定要求拆除的，公告的对象以该决定所列为限", "", CheckDemolishedThings),
            new("step-successor", "以没有义务承受人为由的，案卷中没有承受人", "", CheckNoSuccessor),
            new(
                "step-waives-fine",
                "执行协议不减免罚款本身",
                "",
                it => it.Step.FindAnswer(Stages) is { } stages && FineWaiverPattern.IsMatch(stages.Words),
                "执行协议只能约定分阶段履行和减免加处罚款，不能减免罚款本身。请修改履行安排。"
            ),
            new("step-stages", "执行协议的最后一期在申请法院强制执行的期限届满以前", "", CheckLastStage),
            new("wrong-recipient", "致法院的文书写的是人民法院", "", it =>
                it.Step.Answers.Find(answer => answer.Label.EndsWith("法院", StringComparison.Ordinal) && !Authorities.IsCourt(answer.Words)) is { } wrong
                    ? $"“{wrong.Words}”不是人民法院。请填写{wrong.Label}的全称。"
                    : null
            ),
            new(
                "step-outsider",
                "受委托保管的第三人不是本机关的办案人员",
                "",
                it => Receivers.IsInterested(it.Step.FindAnswer("保管人")?.Words, it.Work.Case.Roles.Select(role => role.Name)),
                "办案人员不是第三人，不得个人保管查封、扣押的财物。请委托有保管条件的单位；如由本机关保管，不必办理本事项。"
            ),
            new("step-goods", "所处置的财物及其理由与查封、扣押的清单相符", "", async it =>
                (await it.Work.SubProcedures()).Select(procedure => procedure.CheckStep(it.Step)).OfType<string>().FirstOrDefault()
            ),
        ];

    // The name of a law or of a regulation of the State Council. A local regulation names its province or city.
    [GeneratedRegex("^(?!.*(?:省|自治[区州县]|(?<![城市上])市(?![场容政]))).*(?:(?<![办方做])法|法典|条例|实施细则)(?:[（(].*[）)])?$")]
    private static partial Regex NationalLawPattern { get; }

    [GeneratedRegex(
        "(?<!加处的?)罚款(?:本金)?[0-9,.一二两三四五六七八九十百千万元 ]*(?:予以|全部|部分)?(?:免除|减免|免缴|免交|减为|减半)(?!加处|滞纳金)"
            + "|(?<!不[予得能]?)(?:免除|减免|免缴|免交)(?:其余|剩余|全部|部分|[的0-9,.万元])*罚款(?!的?(?:加处|滞纳金))"
    )]
    private static partial Regex FineWaiverPattern { get; }

    private static string? CheckDemolishedThings(StepOnCase it)
    {
        var caseFile = it.Work.Case;
        if (it.Step.FindAnswer("应当拆除的建筑物、构筑物或者设施") is not { } answer || caseFile.Decision?.Penalty.HasKind(PenaltyTerms.Demolition) == true)
            return null;
        var things = answer.Words.Split(['、', '，', '；', '。', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return things.FirstOrDefault(thing => !caseFile.Orders().Exists(order => order.Content.Contains(thing, StringComparison.Ordinal))) is { } other
            ? $"责令改正决定未责令拆除“{other}”。请按该决定的原文填写，多项的用顿号分隔。"
            : null;
    }

    private static string? CheckNoSuccessor(StepOnCase it) =>
        it.Work.Case.Party is var party
        && party.HasSuccessor()
        && !party.HasEnded()
        && it.Step.FindAnswer("终结的情形")?.Value.Contains("无义务承受人", StringComparison.Ordinal) == true
            ? $"案卷记载当事人的权利义务由{party.NameDebtors()}承受，不能以没有义务承受人为由终结执行。请以承受人为被执行人继续执行。"
            : null;

    private async Task<string?> CheckLastStage(StepOnCase it) =>
        (it.Step.FindAnswer(Stages), it.Step.FindAnswer(LastStage)) switch
        {
            (null, null) => null,
            (null, _) or (_, null) => $"“{Stages}”和“{LastStage}”须同时填写。",
            (_, { } last) => await times.CheckCourtTimeAfter(it.Work, last.ReadDay()),
        };

    // Holds the article that a question names against its text, which has to contain the word for the power.
    private string? CheckBasis(StepOnCase it, string question, string power, string otherSource)
    {
        if (it.Step.FindAnswer(question) is not { } answer)
            return null;
        var places = TypedBasis.ParseCitations(answer.Words, statutes)?.FindAll(place => NationalLawPattern.IsMatch(place.Law));
        if (places is not [_, ..])
            return otherSource;
        // The wording on the day of the act may differ from today's, and either can give the power.
        DateOnly[] days = [it.Work.Case.ActTo, it.Work.Today];
        return days.Any(day => SourcesOfLaw.CheckProvides(places, [power], day, statutes) is null)
            ? null
            : $"{TypedBasis.FormatCitations(places)}没有关于{power}的规定。请对照原文核对条款。";
    }
}
