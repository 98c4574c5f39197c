using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Imports;

/// <summary>For the opening guide: the emission standards that outlets name. An outlet cannot be put under a standard that the installation lacks, so missing
/// standards are found in the rows that were handed back from the last list of outlets.</summary>
internal sealed class MissingStandards(RegistryDb db, ISourceRules rules) : IOpeningSource
{
    private const int MaxNamed = 6;

    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        var named = await db.Standards.Where(each => each.Until == null).Select(each => each.StandardNo).Distinct().ToListAsync(ct);
        var last = await db
            .Imports.Where(batch => batch.Kind == "outlets")
            .OrderByDescending(batch => batch.At)
            .ThenByDescending(batch => batch.Id)
            .Select(batch => batch.Id)
            .FirstOrDefaultAsync(ct);
        if (last is not null)
            await foreach (var part in ImportPart.Of(db, last, ct))
                named.AddRange(part.Rows.SelectMany(row => row.Cells).SelectMany(StandardNumber.In).Distinct());
        named = [.. named.DistinctBy(StandardNumber.Key).Order(StringComparer.Ordinal)];
        var known = rules.StandardsOn(db.Today).Select(each => StandardNumber.Key(each.StandardNo)).ToHashSet();
        var missing = named.FindAll(number => !known.Contains(StandardNumber.Key(number)));
        OpeningLack[] lacks =
        [
            new(
                $"缺少{missing.Count}项排放标准",
                $"排放口清单写了{string.Join('、', missing.Take(MaxNamed))}{(missing.Count > MaxNamed ? "等" : "")}，本系统还没有它们的限值，执行这些标准的排放口不能判定。",
                "导入排放标准",
                "/rules/import?kind=emission-standard",
                Permission.EditSources
            ),
        ];
        return [new(OpeningStep.Law, named.Count - missing.Count, named.Count, "项", "", "/local-rules", Permission.ConfirmRules, missing.Count > 0 ? lacks : [])];
    }
}
