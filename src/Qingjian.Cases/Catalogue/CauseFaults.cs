using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Catalogue;

/// <summary>One fault that prevents a cause from being sent for confirmation.</summary>
/// <param name="Basis">The zero-based index of the basis; null for the cause as a whole.</param>
/// <param name="Tier">The index of the tier in that basis.</param>
/// <param name="Says">The message in Chinese, beginning with the location of the fault.</param>
internal sealed record CauseFault(int? Basis, int? Tier, string Says);

/// <summary>Validates that a cause contains everything officers need to work with it.</summary>
/// <param name="catalogue">The catalogue to which the cause would be added.</param>
/// <param name="isServedArea">Whether a division is known and has to do with this installation.</param>
internal sealed partial class CauseFaults(CauseCatalogue catalogue, Func<string, bool> isServedArea)
{
    private const decimal MaxYuan = 1_000_000_000;
    private const int LongestText = 300;
    private static readonly string[] FixedBaseKinds = ["yuan", "yuan_per_time", "percent_of_total_investment", "times_of_disposal_cost"];

    [GeneratedRegex("^[a-z0-9_-]{1,40}$")]
    private static partial Regex Id { get; }

    /// <summary>Whether the fine is calculated from a base or a unit that it must name.</summary>
    public static bool NeedsBaseName(StatutoryFine fine) => fine.Basis is "times_of" or "percent_of" or "yuan_per";

    /// <summary>Refuses a cause that is too large even for a draft.</summary>
    public static Refusal? CheckSize(CauseEntry entry) =>
        entry.Bases.Count > 60 || entry.Bases.Any(basis => basis.Tiers.Count > 20) || CauseVersions.Write(entry).Length > 200_000
            ? Refusal.Of("cause-too-large", "一个案由最多60条依据，每条依据最多20个档次，全部内容不超过20万个字符。请拆成几个案由。")
            : null;

    public List<CauseFault> ListFaults(CauseEntry entry) =>
        [
            .. CheckEntry(entry).Select(message => new CauseFault(Basis: null, Tier: null, message)),
            .. entry.Bases.SelectMany(
                (basis, at) =>
                    CheckBasis(entry, basis)
                        .Select(message => new CauseFault(at, Tier: null, $"{CauseChanges.NameOf(basis)}：{message}"))
                        .Concat(
                            basis.Tiers.SelectMany(
                                (tier, step) =>
                                    CheckTier(basis, tier).Select(message => new CauseFault(at, step, $"{CauseChanges.NameOf(basis, step)}：{message}"))
                            )
                        )
            ),
        ];

    private IEnumerable<string> CheckEntry(CauseEntry entry)
    {
        if (entry.Name.Length is 0 or > 60)
            yield return "请填写案由的名称，不超过60个字。";
        else if (entry.Name.Any(sign => sign is '/' or '(' or ')' or '（' or '）' or ':' or '：'))
            yield return "案由的名称将写入文书，请勿使用斜线、括号和冒号。";
        else if (catalogue.All.FirstOrDefault(row => row.Code != entry.Code && row.Name == entry.Name) is { } twin)
            yield return $"已有同名的案由（{twin.Code}）。同一行为请在该案由中添加一条依据，不同的行为请更换名称。";
        if (!CauseChanges.Elements.ContainsKey(entry.Element))
            yield return "请选择案由的类别。";
        if (entry.Bases.Count == 0)
            yield return "案由至少须有一条依据。不再适用的依据请填写最后一日，请勿删除。";
        if (entry.Words.Count > 200 || entry.Words.Any(word => word.Length > 30))
            yield return "俗称最多200个，每个不超过30个字。";
        if (entry.Told.Count > 100 || entry.Told.Append(entry.Hint).Any(IsTooLong))
            yield return $"典型案情最多100条；每一条和与相近案由的区别都不超过{LongestText}个字。";
        if (entry.Proves.Count > 12 || entry.Proves.Any(each => each.Name.Length == 0 || each.How.Length == 0 || IsTooLong(each.Name) || IsTooLong(each.How)))
            yield return $"每个证明要件请填写证明对象和常用证据，各不超过{LongestText}个字；最多12个。";
        if (entry.Assignments.Count > 50 || entry.Assignments.Any(each => each.Document.Length < 4 || IsTooLong(each.Document)))
            yield return $"本地分工的文件请填写名称、文号和条款，不超过{LongestText}个字；最多50份。";
        if (entry.Assignments.Any(each => each.Area is not { } area || !isServedArea(area) || each.From is null || each.Until < each.From))
            yield return "请为每份分工的文件选择适用区域，填写施行日期；最后一日不能早于施行日期。";
        var sorts = Enum.GetNames<EvidenceSort>().Select(name => name.ToLowerInvariant());
        if (!AreValidKeys(entry.Proves.Select(each => each.Id)) || entry.Proves.SelectMany(each => each.ShownBy).Except(sorts).Any())
            yield return "证明要件重复或证据种类不正确，请删除后重新添加。";
        if (entry.Bases.GroupBy(basis => basis.Key()).Any(same => same.Count() > 1) || entry.Bases.Any(basis => basis.Item is { } item && !Id.IsMatch(item)))
            yield return "同一种法规的同一情形有两条依据，请删除一条后重新添加。";
    }

    private IEnumerable<string> CheckBasis(CauseEntry entry, CauseBasis basis)
    {
        if (!CauseChanges.Regimes.ContainsKey(basis.Regime))
            yield return "请选择法规的种类。";
        if (basis.Penalty.Length == 0)
            yield return "请填写处罚依据。";
        var cited = CauseCheck.ListCitations(basis).Select(claim => claim.Cited).Distinct();
        foreach (var text in cited.Where(text => IsTooLong(text) || Citation.Parse(text)?.Any(IsUnreadable) != false))
            yield return $"无法识别条款“{text[..Math.Min(text.Length, 40)]}”。请填写法规名称和条、款、项，例如“陕西省大气污染防治条例第58条第2款”。";
        var penaltyArticles = basis.Tiers.SelectMany(tier => tier.Further.Select(each => each.Article).Append(tier.Penalty).Append(tier.Persons?.Penalty));
        if (SourcesOfLaw.CheckNames(penaltyArticles.Prepend(basis.Penalty).SelectMany(text => Citation.Parse(text ?? "") ?? [])) is { } notLaw)
            yield return notLaw;
        if (basis.Detention.Any(ground => ground.Article.Length == 0))
            yield return "请填写移送拘留的条款。";
        if (basis.Title is not { Length: <= 40 })
            yield return "请填写案件名称用语（“某公司……案”中间的文字），不超过40个字。";
        if (new[] { basis.ItemName, basis.Orders, basis.Authority, basis.Note }.Concat(basis.Detention.Select(ground => ground.When)).Any(IsTooLong))
            yield return $"情形、责令的内容、处罚机关和说明各不超过{LongestText}个字。";
        if (basis is { Item: not null, ItemName: null } && entry.Bases.Count(each => each.Regime == basis.Regime) > 1)
            yield return "同一种法规有多条依据，请填写本条的适用情形。";
        if (basis.Tiers.Count == 0 || !AreValidKeys(basis.Tiers.Skip(1).Select(tier => tier.Id ?? "")))
            yield return "每条依据至少须有一个档次，档次不能重复。";
        if (basis.Regime == CauseBasis.Local && (basis.Area is not { } area || !isServedArea(area)))
            yield return "请选择该地方法规的适用区域：本省、本市或辖区内的一个地方。";
        foreach (var message in CheckDays(entry, basis))
            yield return message;

        static bool IsUnreadable(Citation place) =>
            place.Law.Contains('第', StringComparison.Ordinal) || place.Article == 0 || place.Paragraph == 0 || place.Item == 0;
    }

    private IEnumerable<string> CheckDays(CauseEntry entry, CauseBasis basis)
    {
        if (basis.From is null && basis.Regime is CauseBasis.Local or "code")
            yield return "请填写施行日期。";
        if (basis.Until < basis.From || basis.From?.Year is < 1970 or > 2100 || basis.Until?.Year is < 1970 or > 2100)
            yield return "请核对施行日期和最后一日：最后一日不能早于施行日期。";
        // The period of law under which any act is punished depends on the code's first day, as recorded in the catalogue.
        if (catalogue.All.Where(row => row.Regime == "code").Min(row => row.ValidFrom) is { } first)
        {
            if (basis.Regime == "code" && basis.From < first)
                yield return $"生态环境法典自{BeijingTime.InChinese(first)}起施行，施行日期不能更早。";
            if (basis.Regime == "pre_code" && !(basis.Until < first))
                yield return $"法典施行前的法律，最后一日应当早于{BeijingTime.InChinese(first)}。";
        }
        if (basis.Successor is not { } next || next == CauseBasis.NoSuccessor)
            yield break;
        var successorParts = next.Split('/');
        var bases = successorParts[0] == entry.Code ? entry.Bases : catalogue.FindEntry(successorParts[0])?.Bases ?? [];
        if (!bases.Any(each => !ReferenceEquals(each, basis) && (successorParts.Length == 1 || each.Item == successorParts[1])))
            yield return "此后适用的案由不在案由库中，请重新选择。";
    }

    private static IEnumerable<string> CheckTier(CauseBasis basis, FineTier tier)
    {
        if (basis.Tiers.Count > 1 && tier is { When: null, If: null, Parties.Count: 0 } && !ReferenceEquals(tier, basis.Tiers[0]))
            yield return "如有多个档次，请填写该档的适用条件或当事人。";
        if (tier is { Fine: null, Further.Count: 0, Persons: null } && basis.Note is null)
            yield return "请填写罚款幅度，或选择条文规定的其他处罚；如条文均未规定，请在说明中注明。";
        List<FurtherPenalty> further = [.. tier.Further, .. tier.Persons?.Further ?? []];
        if (further.Exists(each => each.Kinds.Count == 0 || each.Kinds.Except(FurtherPenalty.Known).Any()))
            yield return "其他处罚请从列出的种类中选择。";
        var conditions = further.Select(each => (each.If, each.When)).Append((tier.If, tier.When)).Append((tier.Persons?.If, tier.Persons?.When)).ToList();
        if (conditions.Exists(each => each.Item1 == Aggravation.Other && each.Item2 is null))
            yield return "如选了“其他情形”，请按条文填写具体情形。";
        if (conditions.Exists(each => IsTooLong(each.Item2)) || IsTooLong(tier.Title) || IsTooLong(tier.Persons?.Who))
            yield return $"适用条件等文字各不超过{LongestText}个字。";
        if (tier.Persons is { Who.Length: 0 })
            yield return "请填写罚款针对的责任人，例如“直接负责的主管人员和其他直接责任人员”。";
        if (tier.Fine is { } fine && CheckFine(fine) is { } message)
            yield return $"罚款{message}";
        if (tier.Persons is { } persons && CheckFine(persons) is { } personsMessage)
            yield return $"对责任人的罚款{personsMessage}";
    }

    private static string? CheckFine(StatutoryFine fine) =>
        !NeedsBaseName(fine) && !FixedBaseKinds.Contains(fine.Basis) ? "请选择计算方式。"
        : NeedsBaseName(fine) && fine.Of is not { Length: <= 60 } ? "请填写计算基数或单位，例如“违法所得”或“台”。"
        : fine.Max is null ? "请填写最高额；如数额固定，最低额和最高额请填写同一个数。"
        : !IsBounded(fine) ? "的数额应当大于零，不超过10亿元。请核对单位。"
        : fine.Min > fine.Max || fine.Least > fine.Most ? "的最低额高于最高额，请核对。"
        : null;

    /// <summary>Whether each figure is one that a fine can have.</summary>
    public static bool IsBounded(StatutoryFine fine) =>
        new[] { fine.Min, fine.Max, fine.Floor?.Yuan, fine.Least?.Yuan, fine.Most?.Yuan }.All(figure => figure is null or (> 0 and <= MaxYuan));

    private static bool AreValidKeys(IEnumerable<string> ids) => ids.CountBy(id => id).All(each => each.Value == 1 && Id.IsMatch(each.Key));

    private static bool IsTooLong(string? text) => text?.Length > LongestText;
}
