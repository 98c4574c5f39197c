using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Departments;

/// <summary>A department that most places have, under its usual name. It is only offered: a place may call it otherwise.</summary>
internal sealed record UsualDepartment(string Name, string OtherNames, DepartmentKind Kind, string Division);

/// <summary>The departments that a new bureau is offered, and the kind that a name suggests.</summary>
internal static class UsualDepartments
{
    private static readonly (string County, string? City, string Short)[] Bodies =
    [
        ("人民政府", null, "政府"),
        ("公安局", null, "公安局"),
        ("人民检察院", null, "检察院"),
        ("人民法院", "中级人民法院", "法院"),
        ("住房和城乡建设局", null, "住建局"),
        ("城市管理局", null, "城管局"),
        ("水利局", null, "水利局"),
        ("自然资源局", null, "自然资源局"),
        ("农业农村局", null, "农业局"),
        ("林业局", null, "林业局"),
        ("市场监督管理局", null, "市场监管局"),
        ("交通运输局", null, "交通局"),
        ("应急管理局", null, "应急局"),
        ("发展和改革局", "发展和改革委员会", "发改"),
        ("卫生健康局", "卫生健康委员会", "卫健"),
        ("教育局", null, "教育局"),
    ];

    /// <summary>For a county: its own departments and those of its towns and its city. For a city: its own and those of its counties.</summary>
    public static IEnumerable<UsualDepartment> ListFor(string division, IDivisions divisions)
    {
        var (ownCode, city) = (division[..6], DivisionScope.CityOf(division));
        var below = divisions.ListChildren(ownCode);
        if (ownCode == city)
            return ListForPlace(divisions.Find(ownCode)).Concat(below.SelectMany(ListForPlace));
        return ListForPlace(divisions.Find(ownCode))
            .Concat(below.SelectMany(town => ListForTown(town, ownCode, divisions.Find(ownCode)?.Name)))
            .Concat(ListForPlace(divisions.Find(city)));
    }

    public static DepartmentKind GuessKind(string name)
    {
        bool Has(params string[] words) => words.Any(word => name.Contains(word, StringComparison.Ordinal));
        return Has("公安", "派出所") ? DepartmentKind.Police
            : Has("检察") ? DepartmentKind.Procuratorate
            : Has("法院") ? DepartmentKind.Court
            : Has("生态环境", "环保局") ? DepartmentKind.Environment
            : Has("镇人民政府", "乡人民政府", "镇政府", "乡政府", "街道") ? DepartmentKind.Township
            : name.EndsWith("政府", StringComparison.Ordinal) ? DepartmentKind.Government
            : DepartmentKind.Other;
    }

    private static IEnumerable<UsualDepartment> ListForPlace(Division? place)
    {
        if (place is null)
            yield break;
        foreach (var (county, city, shortName) in Bodies)
        {
            var name = place.Name + (place.Code.EndsWith("00", StringComparison.Ordinal) ? city ?? county : county);
            var word = city is not null && shortName != "法院" ? shortName + (name.EndsWith('会') ? "委" : "局") : shortName;
            string[] others = [place.Name + word, $"{place.Name[^1]}{word}", word];
            yield return new(name, string.Join('、', others.Where(other => other != name)), GuessKind(name), place.Code);
        }
    }

    private static IEnumerable<UsualDepartment> ListForTown(Division town, string county, string? countyName) =>
        town.Name[^1] switch
        {
            '镇' or '乡' => [new($"{countyName}{town.Name}人民政府", $"{town.Name}人民政府、{town.Name}政府、{town.Name}", DepartmentKind.Township, county)],
            '道' => [new($"{countyName}{town.Name}办事处", $"{town.Name}办事处、{town.Name}办、{town.Name}", DepartmentKind.Township, county)],
            _ => [],
        };
}
