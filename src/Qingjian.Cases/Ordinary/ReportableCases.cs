using System.Runtime.CompilerServices;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Platform.Upward;

namespace Qingjian.Cases.Ordinary;

/// <summary>Filed cases for upper platforms. The code of the party is that of its file, where it can still be mended;
/// an identity number is in no file.</summary>
internal sealed class ReportableCases(MattersDb db, ISources sources) : IReportable
{
    private static readonly Dictionary<string, string> Transfers = new()
    {
        ["crime-transfer"] = "涉嫌犯罪移送",
        ["detention-transfer"] = "行政拘留移送",
        ["referral"] = "移送其他机关",
    };

    private static readonly Dictionary<string, Func<Case, SourceEnterprise?, object?>> Table = new()
    {
        ["立案号"] = (file, _) => file.Number,
        ["案由"] = (file, _) => file.Title,
        ["当事人"] = (file, _) => file.Party.Name,
        ["当事人类别"] = (file, _) =>
            file.Party.Form == PartyForm.IndividualBusiness ? "个体工商户"
            : file.Party.Kind == PartyKind.Organisation ? "法人及非法人组织"
            : "自然人",
        ["统一社会信用代码"] = CodeOf,
        ["法定代表人"] = (file, source) =>
            file.Party.Kind == PartyKind.Person ? null
            : file.Party.LegalRepresentative is { Length: > 0 } named ? named
            : source?.LegalRepresentative,
        ["排污许可证编号"] = (_, source) => source?.PermitNo,
        ["行业代码"] = (_, source) => source?.Industry,
        ["区县代码"] = (file, _) => file.Division[..6],
        ["办案机关"] = (file, _) => file.Agency.Name,
        ["办案人员"] = (file, _) => string.Join('、', file.Investigators.Select(one => one.Name)),
        ["立案日期"] = (file, _) => file.FiledOn,
        ["违法行为类型"] = (file, _) => file.Joined(one => one.CauseName),
        ["违法事实"] = (file, _) => file.AllFacts(),
        ["案件状态"] = (file, _) => file.State.InChinese(),
        ["决定书文号"] = (file, _) => file.Decision?.Number,
        ["决定日期"] = (file, _) => file.Decision?.On,
        ["处罚内容"] = (file, _) => file.Decision is { NoPenalty: false } decision ? CaseText.PenaltyLine(decision.Penalty) : null,
        ["罚款（元）"] = (file, _) => file.Decision?.Penalty.Fine,
        ["罚款（万元）"] = (file, _) => file.Decision?.Penalty.Fine?.Yuan / 10_000,
        ["结案日期"] = (file, _) => file.Closing?.On,
        ["年度"] = (file, _) => (file.FirstDecision()?.On ?? file.FiledOn)?.Year,
        ["办案机关级别"] = (file, _) =>
            DivisionScope.Prefix(file.Agency.Division).Length switch
            {
                2 => "省级",
                4 => "市级",
                _ => "县级",
            },
        ["办案机关电话"] = (file, _) => file.Agency.Phone,
        ["主办人"] = (file, _) => file.Investigators.FirstOrDefault()?.Name,
        ["执法证号"] = (file, _) => string.Join('、', file.Investigators.Select(one => one.Certificate).OfType<string>()),
        ["当事人性质"] = (file, source) =>
            file.Party.Kind == PartyKind.Person
                ? "个人"
                : CodeOf(file, source) switch
                {
                    null => null,
                    ['9', '1', ..] => "企业",
                    ['1', '2', ..] => "事业单位",
                    _ => "其他",
                },
        ["组织机构代码"] = (file, source) => CodeOf(file, source) is { Length: 18 } code ? code[8..17] : null,
        ["身份证件号码"] = (file, _) => new PersonalField(file.Party.IdNumber()),
        ["当事人电话"] = (file, _) => new PersonalField(file.Party.Phone),
        ["当事人地址"] = (file, _) => file.Party.Kind == PartyKind.Person ? new PersonalField(file.Party.Address) : file.Party.Address,
        ["违法地点"] = (file, _) => file.Place,
        ["违反的规定"] = (file, _) => Articles(file, law => law.Broken().ViolatedLaw),
        ["处罚依据"] = (file, _) => file.Decision is { NoPenalty: false } ? Articles(file, law => law.Chosen.PenaltyLaw) : null,
        ["处罚种类"] = (file, _) =>
            file.Decision switch
            {
                null => null,
                { NoPenalty: true } => "不予处罚",
                { Penalty: var it } => string.Join(
                    '、',
                    new[] { it.Warning ? "警告" : null, it.Fine is null ? null : "罚款" }.OfType<string>().Concat(it.Other)
                ),
            },
        ["没收的内容"] = (file, _) =>
            file.Decision?.Penalty is { } it
                ? string.Join('；', new[] { it.Confiscated is { } gains ? $"违法所得{gains}元" : null, it.Goods }.OfType<string>())
                : null,
        ["行政命令"] = (file, _) => string.Join('；', file.Orders().Select(order => order.Content).Distinct()),
        ["是否举行听证"] = (file, _) =>
            file.Hearing is { RecordedAt: not null, PartyAbsent: false } ? true
            : Here(file) ? false
            : null,
        ["送达日期"] = (file, _) => file.Decision?.ReceivedOn,
        ["执行情况"] = (file, _) =>
            Imposed(file) == Money.Zero ? null
            : PaidOn(file) is not null ? "罚没款已缴清"
            : file.Execution?.AppliedToCourtOn is not null ? "已申请法院强制执行"
            : file.Execution?.Payments.Count > 0 ? "已缴纳部分罚没款"
            : Here(file) ? "尚未缴纳"
            : null,
        ["缴清日期"] = (file, _) => PaidOn(file),
        ["是否复议"] = (file, _) => Contested(file, "行政复议"),
        ["复议结果"] = (file, _) => Contests(file, "行政复议").LastOrDefault()?.Result,
        ["是否诉讼"] = (file, _) => Contested(file, "行政诉讼"),
        ["诉讼结果"] = (file, _) => Contests(file, "行政诉讼").LastOrDefault()?.Result,
        ["移送程序"] = (file, _) => string.Join('、', file.Tracks.Select(track => Transfers.GetValueOrDefault(track.Type)).OfType<string>().Distinct()),
        ["是否公开"] = (file, _) =>
            file.PublishedOn is not null ? true
            : Here(file) ? false
            : null,
        ["公开日期"] = (file, _) => file.PublishedOn,
        ["案卷号"] = (file, _) => file.Closing?.Archived?.Number,
        ["结案情况"] = (file, _) => file.Closing?.On is null ? "未结案" : "已结案",
    };

    public string Subject => "案件";
    public IEnumerable<string> Fields => Table.Keys;
    public IEnumerable<string> Days => ["决定日期", "立案日期", "送达日期", "结案日期"];

    public async IAsyncEnumerable<MatterFields> Read(DateOnly? since, IReadOnlyList<string>? only, [EnumeratorCancellation] CancellationToken ct)
    {
        var first = since ?? DateOnly.MinValue;
        var filed = db.Set<Case>().AsNoTracking().Where(file => file.FiledOn >= first);
        filed = (only is null ? filed : filed.Where(file => only.Contains(file.Id))).OrderBy(file => file.FiledOn).ThenBy(file => file.Id);
        var firms = only is null ? null : await filed.Where(file => file.EnterpriseId != null).Select(file => file.EnterpriseId!).ToListAsync(ct);
        var known = (await sources.Wanted(firms, ct)).ToDictionary(source => source.Id);
        await foreach (var file in filed.AsAsyncEnumerable().WithCancellation(ct))
        {
            // What happened before the import was reported by the system of that time.
            if (file.ImportedOn is not null && file.Decision is null or { PaperId: Elsewhere.Id })
                continue;
            var source = known.GetValueOrDefault(file.EnterpriseId ?? "");
            List<string> officers = [.. file.Investigators.Select(one => one.PersonId)];
            var matter = new ReportedMatter(file.Id, file.Division, file.Number, $"/cases/{file.Id}", Permission.InvestigateCases, officers);
            yield return new(matter, file.Party.Name, name => Table[name](file, source));
        }
    }

    private static string? CodeOf(Case file, SourceEnterprise? source) =>
        file.Party.Kind == PartyKind.Organisation ? source?.CreditCode ?? file.Party.CreditCode : null;

    // Only of a case that was decided here does a missing record mean no.
    private static bool Here(Case file) => file.Decision is not null && file.ImportedOn is null;

    private static string Articles(Case file, Func<LawChoice, string> article) =>
        string.Join('；', file.Violations().Select(one => one.Law).OfType<LawChoice>().Select(article).Where(text => text.Length > 0).Distinct());

    private static Money Imposed(Case file) => (file.Decision?.Penalty.Fine ?? Money.Zero) + (file.Decision?.Penalty.Confiscated ?? Money.Zero);

    private static DateOnly? PaidOn(Case file) =>
        file.Execution?.Payments is [_, ..] paid && paid.Sum(each => each.Sum() - each.LateFee) >= Imposed(file) ? paid.Max(each => each.On) : null;

    private static IEnumerable<Contest> Contests(Case file, string word) => (file.Execution?.Contests ?? []).Where(each => each.Word == word);

    private static bool? Contested(Case file, string word) =>
        Contests(file, word).Any() ? true
        : Here(file) ? false
        : null;
}
