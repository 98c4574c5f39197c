using System.Runtime.CompilerServices;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Platform.Upward;

namespace Qingjian.Cases.Ordinary;

/// <summary>Filed cases for upper platforms. The code of the party is that of its file, where it can still be mended;
/// an identity number never leaves.</summary>
internal sealed class ReportableCases(MattersDb db, ISources sources) : IReportable
{
    private static readonly Dictionary<string, Func<Case, SourceEnterprise?, object?>> Table = new()
    {
        ["立案号"] = (file, _) => file.Number,
        ["案由"] = (file, _) => file.Title,
        ["当事人"] = (file, _) => file.Party.Name,
        ["当事人类别"] = (file, _) =>
            file.Party.Form == PartyForm.IndividualBusiness ? "个体工商户"
            : file.Party.Kind == PartyKind.Organisation ? "法人及非法人组织"
            : "自然人",
        ["统一社会信用代码"] = (file, source) => file.Party.Kind == PartyKind.Organisation ? source?.CreditCode ?? file.Party.CreditCode : null,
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
    };

    public string Subject => "案件";
    public IEnumerable<string> Fields => Table.Keys;

    public async IAsyncEnumerable<MatterFields> Read(DateOnly? since, [EnumeratorCancellation] CancellationToken stop)
    {
        var known = (await sources.AllEnterprises(stop)).ToDictionary(source => source.Id);
        var first = since ?? DateOnly.MinValue;
        var filed = db.Set<Case>().AsNoTracking().Where(file => file.FiledOn >= first).OrderBy(file => file.FiledOn).ThenBy(file => file.Id);
        await foreach (var file in filed.AsAsyncEnumerable().WithCancellation(stop))
        {
            // What happened before the import was reported by the system of that time.
            if (file.ImportedOn is not null && file.Decision is null or { PaperId: Elsewhere.Id })
                continue;
            var source = known.GetValueOrDefault(file.EnterpriseId ?? "");
            List<string> officers = [.. file.Investigators.Select(one => one.PersonId)];
            var matter = new ReportedMatter(file.Id, file.Division, file.Number, $"/cases/{file.Id}", Duty.InvestigateCases, officers);
            yield return new(matter, file.Party.Name, name => Table[name](file, source));
        }
    }
}
