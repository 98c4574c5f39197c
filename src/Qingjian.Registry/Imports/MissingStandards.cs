using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Imports;

/// <summary>For the opening guide: the emission standards that outlets name. An outlet cannot be put under a standard that the installation lacks, so missing
/// standards are found in the rows that were handed back from the last list of outlets.</summary>
internal sealed class MissingStandards(RegistryDb db, ISourceRules rules) : IOpeningSource
{
    private const int MaxNamesShown = 6;

    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        var namedStandards = await db.Standards.Where(each => each.Until == null).Select(each => each.StandardNo).Distinct().ToListAsync(ct);
        var lastBatchId = await db
            .Imports.Where(batch => batch.Kind == "outlets")
            .OrderByDescending(batch => batch.At)
            .ThenByDescending(batch => batch.Id)
            .Select(batch => batch.Id)
            .FirstOrDefaultAsync(ct);
        if (lastBatchId is not null)
            await foreach (var part in ImportPart.ReadParts(db, lastBatchId, ct))
                namedStandards.AddRange(part.Rows.SelectMany(row => row.Cells).SelectMany(StandardNumber.FindAll).Distinct());
        namedStandards = [.. namedStandards.DistinctBy(StandardNumber.ToKey).Order(StringComparer.Ordinal)];
        var knownKeys = rules.StandardsOn(db.Today).Select(each => StandardNumber.ToKey(each.StandardNo)).ToHashSet();
        var missing = namedStandards.FindAll(number => !knownKeys.Contains(StandardNumber.ToKey(number)));
        OpeningLack[] lacks =
        [
            new(
                $"缺少{missing.Count}项排放标准",
                $"排放口清单填写了{string.Join('、', missing.Take(MaxNamesShown))}{(missing.Count > MaxNamesShown ? "等" : "")}，本系统尚无其限值，执行这些标准的排放口不能判定。",
                "导入排放标准",
                "/rules/import?kind=emission-standard",
                Permission.EditSources
            ),
        ];
        return
        [
            new(
                OpeningStep.Law,
                namedStandards.Count - missing.Count,
                namedStandards.Count,
                "项",
                "",
                "/local-rules",
                Permission.ConfirmRules,
                missing.Count > 0 ? lacks : []
            ),
        ];
    }
}
