using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Home;

/// <summary>The first step of the opening guide: the division is chosen, and its counties and zones have borders. Nothing that it lacks stops a
/// case.</summary>
internal sealed class PlaceOpening(IHomeBureau home, Divisions divisions) : IOpeningSource
{
    private const string Page = "/opening/place";

    public async Task<IReadOnlyList<OpeningPart>> Read(CancellationToken ct)
    {
        if (await home.Division(ct) is not { } code)
            return
            [
                BuildPart(
                    0,
                    0,
                    "",
                    [new("尚未选定行政区划", "选定后，各处只列出本地的区县，地图也以本地为中心。", "选择行政区划", Page, Permission.ManagePeople)]
                ),
            ];
        var areas = divisions.ListNeedingBorders(code).ToList();
        var (name, lacking) = (divisions.NameOf(code), areas.FindAll(area => !divisions.HasBorder(area.Code)));
        if (lacking.Count == 0)
            return [BuildPart(areas.Count, areas.Count, areas.Count > 1 ? $"{name}，{areas.Count} 个区域的边界均已载入" : $"{name}，边界已载入", [])];
        var title = lacking.Count > 2 ? $"{lacking.Count} 个区域没有边界" : $"{string.Join('、', lacking.Select(area => area.Name))}没有边界";
        var lack = new OpeningLack(title, "不影响办案。没有边界时地图只显示点位，也不能按坐标得出所在区县。", "导入边界", Page, Permission.ManagePeople);
        return [BuildPart(areas.Count - lacking.Count, areas.Count, $"已选定{name}", [lack])];
    }

    private static OpeningPart BuildPart(int ready, int total, string summary, OpeningLack[] lacks) =>
        new(OpeningStep.Place, ready, total, "个区域", summary, Page, Permission.ManagePeople, lacks);
}
