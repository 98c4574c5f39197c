using System.Collections.Concurrent;
using System.Reflection;
using Qingjian.Cases.Ordinary.Parties;

namespace Qingjian.Cases.Ordinary;

/// <summary>No notice or decision is issued until it can state whom it is for, who issues it, and where it can be contested (处罚法 art 59).</summary>
internal static class PaperHeading
{
    /// <summary>The word for the series of numbers that nobody has checked.</summary>
    public const string UsedNumbers = "今年已用的文号";

    public const string PartyCondition = "当事人的类别、名称、地址和负责人齐全",
        AgencyCondition = "本机关的地址、电话、复议机关、法院、银行和已用文号已经登记",
        Article = "行政处罚法第五十九条";

    private static readonly string[] PaperCodes =
    [
        PaperCode.RectificationOrder,
        PaperCode.PenaltyNotice,
        PaperCode.PenaltyNoticeWithHearing,
        PaperCode.PenaltyDecision,
        PaperCode.NoPenaltyDecision,
        PaperCode.DailyFineDecision,
        PaperCode.SeizureDecision,
        PaperCode.ProductionLimit,
        PaperCode.ProductionStop,
    ];
    private static readonly ConcurrentDictionary<Type, bool> IssuesPaperCache = new();

    public static readonly Rule<CaseWork>[] Rules =
    [
        new("party-incomplete", PartyCondition, Article, async it => it.Case.OnTheSpot ? null : await it.Office.CheckParty(it.Case, it.Cancellation)),
        new("agency-incomplete", AgencyCondition, Article, async it => it.Case.OnTheSpot ? null : await it.Office.CheckAgency(it.Case.Agency, it.Cancellation)),
    ];

    /// <summary>The rules for an action that issues a notice or decision; none for other actions.</summary>
    public static Rule<CaseWork>[] RulesFor(Type act) =>
        IssuesPaperCache.GetOrAdd(act, type => type.GetCustomAttribute<IssuesAttribute>()?.Codes.Any(PaperCodes.Contains) == true) ? Rules : [];

    /// <summary>The details of an agency that papers print, each with its form field, its label and its value.</summary>
    public static (string Field, string Word, string? Value)[] ListFields(Agency agency) =>
        [
            ("documentPrefix", "文书字头", agency.DocumentPrefix),
            ("address", "地址", agency.Address),
            ("phone", "电话", agency.Phone),
            ("reviewBody", "复议机关", agency.ReviewBody),
            ("court", "管辖法院", agency.Court),
            ("bank", "缴款银行", agency.Bank),
        ];

    /// <summary>Lists the empty fields, and the used numbers if nobody has checked them yet.</summary>
    public static List<(string Field, string Word)> ListMissingFields(Agency agency, bool numbersChecked) =>
        [
            .. ListFields(agency).Where(each => string.IsNullOrWhiteSpace(each.Value)).Select(each => (each.Field, each.Word)),
            .. numbersChecked ? Array.Empty<(string, string)>() : [("numbers", UsedNumbers)],
        ];

    /// <summary>Console address of one field in the form of an agency.</summary>
    public static string PathOf(Agency agency, string field) => $"/opening/agency?id={agency.Id}&field={field}";

    /// <summary>Why no such paper can name this party; null when it can.</summary>
    /// <param name="remedy">What to do, as a sentence.</param>
    /// <param name="path">Console address of the form in which it is done.</param>
    public static Refusal? CheckParty(Party party, string remedy, string? path) =>
        party.ListMissingFields() is [_, ..] lacks
            ? Refusal.Of("party-incomplete", $"当事人的{string.Join('、', lacks)}尚未填写，文书须载明（行政处罚法第五十九条）。{remedy}") with
            {
                Path = path,
            }
            : null;

    /// <summary>Why no such paper can go out in the name of this agency; null when it can.</summary>
    public static Refusal? CheckAgency(Agency agency, bool numbersChecked) =>
        ListMissingFields(agency, numbersChecked) is [var first, ..] lacks
            ? Refusal.Of(
                "agency-incomplete",
                $"{agency.Name}的{string.Join('、', lacks.Select(each => each.Word))}尚未登记，文书将出现空缺或重号（行政处罚法第五十九条）。请安全管理员在“机关信息和文号”中补全。"
            ) with
            {
                Path = PathOf(agency, first.Field),
            }
            : null;
}
