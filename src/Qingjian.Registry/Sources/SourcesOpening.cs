using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Registry.Sources;

/// <summary>The step 污染源 of the opening guide: how many sources can be named in a paper.</summary>
internal sealed class SourcesOpening(PaperLacks lacks, MisplacedSources misplaced) : IOpeningSource
{
    private const string ImportPath = "/sources/import?kind=enterprises";

    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        var sources = await lacks.QueryAll(ct);
        var (total, incomplete) = (await sources.CountAsync(ct), await PaperLacks.WhereIncomplete(sources).CountAsync(ct));
        if (total == 0)
            return
            [
                BuildPart(
                    "",
                    [
                        new(
                            "尚无企业名单",
                            "不在名单中的当事人也能办案；导入名单后，可在工单、抽查和案件中直接选择企业。",
                            "导入企业名单",
                            ImportPath,
                            Permission.KeepSources
                        ),
                    ]
                ),
            ];
        OpeningLack[] misplacedLacks = (await misplaced.ListMisplaced(new(), ct)).Count is > 0 and var count
            ?
            [
                new(
                    $"核对区划：{count} 家只登记到市，或坐标在其他区县",
                    "企业所属的区县决定哪个分局可以查看该企业，请核对。",
                    "核对区划",
                    "/sources/misplaced",
                    Permission.KeepSources
                ),
            ]
            : [];
        if (incomplete == 0)
            return [BuildPart($"{total} 家的文书信息都齐全", misplacedLacks)];
        var lack = new OpeningLack(
            $"{incomplete} 家的文书信息不全",
            "告知书和决定书须载明当事人的名称、地址、法定代表人和信用代码；可以导出表格，填好后一次导入。",
            "补全企业信息",
            "/sources/incomplete",
            Permission.KeepSources
        );
        return [BuildPart($"{total - incomplete} 家的文书信息齐全", [lack, .. misplacedLacks])];

        OpeningPart BuildPart(string summary, IReadOnlyList<OpeningLack> missing) =>
            new(OpeningStep.Sources, total - incomplete, total, "家", summary, total == 0 ? ImportPath : "/sources", Permission.KeepSources, missing);
    }
}
