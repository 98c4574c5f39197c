using System.Text.Json.Nodes;
using Qingjian.Judgement.Rules;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Rules;

/// <summary>Who may change a code list.</summary>
internal enum CodeKeeper
{
    [Label("国家规定", Tone.Blue)]
    Nation,

    [Label("本单位可改", Tone.Accent)]
    Bureau,
}

/// <param name="Origin">Where it comes from.</param>
/// <param name="Change">How it is changed.</param>
/// <param name="Digest">Of the law file that holds it; null for a shipped table.</param>
internal sealed record CodeList(string Key, string Name, CodeKeeper Keeper, string Origin, string Change, string? Digest, IReadOnlyList<CodeWord> Words);

internal sealed record CodeWord(string Code, string Name, string? Note);

/// <summary>数据字典: the code lists as they hold today, read from where the program itself reads them.</summary>
internal sealed class Dictionaries(LawInForce law, IDivisions divisions, CallerContext caller, TimeProvider clock)
{
    /// <param name="Kind">Kind of law file.</param>
    /// <param name="Field">The list in it.</param>
    /// <param name="Note">The field of an entry that gives more detail.</param>
    private sealed record LawList(string Name, CodeKeeper Keeper, string Kind, string Field, string Note = "");

    private static readonly LawList[] Lists =
    [
        new("污染因子", CodeKeeper.Nation, "factors", "factors", "unit"),
        new("装备种类", CodeKeeper.Nation, "equipment-standard", "equipment", "category"),
        new("制式服装", CodeKeeper.Nation, "uniforms", "garments", "unit"),
        new("披露事项", CodeKeeper.Nation, "disclosure-items", "items"),
        new("文书种类", CodeKeeper.Bureau, "documents", "documents", "source"),
        new("线索来源", CodeKeeper.Bureau, "clue-sources", "sources"),
        new("环境要素", CodeKeeper.Bureau, "clue-sources", "elements"),
        new("执法事项", CodeKeeper.Bureau, "enforcement-matters", "matters", "body"),
        new("污染源种类", CodeKeeper.Bureau, "source-entries", "sources"),
        new("档案内容", CodeKeeper.Bureau, "source-entries", "entries", "group"),
        new("污染源名单", CodeKeeper.Bureau, "source-lists", "lists", "short"),
        new("信用扣分项", CodeKeeper.Bureau, "credit-scoring", "deductions", "group"),
    ];

    private DateOnly Today => BeijingTime.DayOf(clock.GetUtcNow());

    public List<CodeList> ListAll()
    {
        var editions = new LawEditions(law.Book, Today);
        return
        [
            BuildAreaList(),
            BuildIndustryList(),
            BuildCauseList(),
            .. Lists.Select(list => Read(list, [.. editions.ListInForce(list.Kind)])).OfType<CodeList>(),
        ];
    }

    private CodeList BuildAreaList()
    {
        var ownDivision = divisions.Find(caller.Current.DivisionCode);
        var areas = ownDivision is null ? divisions.ListChildren(null).SelectMany(ListSubtree) : ListSubtree(ownDivision);
        return new(
            "divisions",
            "行政区划",
            CodeKeeper.Nation,
            "国家统计局统计用区划代码（2023年），只列本岗位的辖区",
            "代码随程序升级。名称与本地习惯不同的，由系统管理员在设置 Registry:DivisionNames 中改名。",
            Digest: null,
            [.. areas.Select(area => new CodeWord(area.Code, area.Name, area.Parent is { } above ? divisions.NameOf(above) : null))]
        );
    }

    private IEnumerable<Division> ListSubtree(Division area) => divisions.ListChildren(area.Code).SelectMany(ListSubtree).Prepend(area);

    private CodeList BuildIndustryList() =>
        new(
            "industries",
            "行业类别",
            CodeKeeper.Nation,
            "《国民经济行业分类》（GB/T 4754-2017）及第1号修改单",
            "随程序升级，本单位不能修改。如需自定义分类，请为企业添加标签。",
            Digest: null,
            [.. divisions.IndustryCodes.Select(code => new CodeWord(code, divisions.IndustryName(code), Note: null))]
        );

    private CodeList BuildCauseList()
    {
        var rows = law.Book.Causes(Today).ListInForce(Today);
        return new(
            "causes-causes",
            "违法行为",
            CodeKeeper.Bureau,
            "案由目录，各条的处罚依据见说明",
            "在“案由库”增加或更正，经另一人确认后生效。",
            rows is [var first, ..] ? first.Rule.Digest : null,
            [.. rows.GroupBy(row => row.Code, (_, same) => same.MinBy(row => row.Rank)!).Select(row => new CodeWord(row.Code, row.Name, row.PenaltyArticle))]
        );
    }

    private CodeList? Read(LawList list, List<Rule> files)
    {
        if (files is not [.., var newest])
            return null;
        var words = files
            .SelectMany(file => JsonNode.Parse(law.TextOf(file))![list.Field]?.AsArray() ?? [])
            .Select(line => new CodeWord($"{line!["code"]}", $"{line["name_zh"] ?? line["name"]}", line[list.Note]?.ToString()))
            .GroupBy(word => word.Code, (_, same) => same.Last());
        var changeAdvice =
            $"参照现行规则文件编写一份施行日期更晚的文件，放入本地规则目录（设置 Law:LocalFolder）的 {list.Kind}/ 下，重启后生效。已经用过的代码不要删除。";
        return new(
            $"{list.Kind}-{list.Field}",
            list.Name,
            list.Keeper,
            files.Count > 1 ? $"{files.Count} 份规则文件，各条的出处见说明" : $"{newest.Title}（{newest.Document}）；{newest.TrustInChinese()}",
            list.Kind == "enforcement-matters" ? "在“全部功能 › 法规和规则 › 本地规则”用表格导入本单位的目录，经另一人核对后生效。"
                : list.Keeper == CodeKeeper.Bureau ? changeAdvice
                : $"随程序升级。国家调整而程序尚未升级时，{changeAdvice}",
            newest.Digest,
            [.. words]
        );
    }
}
