using System.Runtime.CompilerServices;
using Qingjian.Platform.Messaging.Upward;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;

namespace Qingjian.Registry.Imports;

/// <summary>Sources for upper platforms, in the wording of <see cref="EnterpriseImport"/>, so that another installation can import them. No telephone
/// numbers.</summary>
internal sealed class ReportableSources(ISources sources, EntryLaw law) : IReportable
{
    private readonly Dictionary<string, Func<SourceEnterprise, object?>> fields = new()
    {
        ["企业名称"] = source => source.Name,
        ["营业执照名称"] = source => source.LegalName,
        ["统一社会信用代码"] = source => source.CreditCode,
        ["无代码"] = source => source.CreditCodeUnknown ? null : source.CreditCode is null,
        ["排污许可证编号"] = source => source.PermitNo,
        ["区划代码"] = source => source.Division,
        ["区县代码"] = source => source.Division[..6],
        ["区划名称"] = source => source.DivisionName,
        ["行业代码"] = source => source.Industry,
        ["行业名称"] = source => source.IndustryName,
        ["地址"] = source => source.Address,
        ["法定代表人"] = source => source.LegalRepresentative,
        ["经度"] = source => source.Longitude,
        ["纬度"] = source => source.Latitude,
        ["状态"] = source => SourceWords.States.First(state => state.Item2 == source.State).Item1,
        ["标签"] = source => string.Join('、', source.Tags),
        ["源的种类"] = source => law.Now.Sources.FirstOrDefault(kind => kind.Code == source.Kind)?.Name,
    };

    public string Subject => "污染源";
    public IEnumerable<string> Fields => fields.Keys;

    public async IAsyncEnumerable<MatterFields> Read(DateOnly? since, IReadOnlyList<string>? only, [EnumeratorCancellation] CancellationToken ct)
    {
        foreach (var source in await sources.LoadSomeOrAll(only, ct))
            yield return new(new(source.Id, source.Division, source.Name, $"/sources/{source.Id}", Permission.EditSources, []), "", name =>
                fields[name](source)
            );
    }
}
