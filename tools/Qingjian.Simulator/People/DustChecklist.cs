using System.Runtime.CompilerServices;

namespace Qingjian.Simulator.People;

/// <summary>The bureau's own checklist for one week of checks on mines. The visit of the guided tour falls into that week, and so has a checklist even on a
/// day before the shipped ones took effect.</summary>
internal sealed class DustChecklist(Func<string, CancellationToken, Task<Person>> signIn, TimeProvider clock)
{
    /// <summary>The question that the toured firm fails.</summary>
    public const string Enclosure = "crushing";

    private static readonly (string Id, string Group, string Question, string How, string Cause)[] Questions =
    [
        ("permit", "环保手续", "是否持有有效的排污许可证", "核对许可证的有效期和载明的设施", "V001"),
        ("approval", "环保手续", "现有项目是否有环评批复和验收材料", "对照批复查看生产规模", "V024"),
        (Enclosure, "扬尘防治", "破碎、筛分工段是否密闭并收集粉尘", "在设备运转时查看围挡、集气罩和喷淋", "V030"),
        ("yard", "扬尘防治", "矿石、精矿堆场是否密闭或覆盖", "查看堆棚、围挡和苫盖", "V031"),
        ("rock", "固体废物", "废石是否堆放在有拦挡和排水设施的废石场内", "沿废石场边界查看", "V043"),
        ("monitoring", "环境管理", "是否按方案开展自行监测", "抽查最近一个季度的监测报告", "V007"),
    ];

    public Matter Week(CancellationToken ct) => new("DustChecklist", 36, Steps(ct));

    private async IAsyncEnumerable<Pause> Steps([EnumeratorCancellation] CancellationToken ct)
    {
        var (lead, leader) = (await signIn("zhidui", ct), await signIn("juzhang", ct));
        var checklist = $"api/checklists/{(await lead.Post("api/checklists/drafts", new { }, ct)).Text("id")}";
        string[] industries = ["08"],
            none = [];
        var items = Questions.Select(each => new
        {
            id = each.Id,
            group = each.Group,
            question = each.Question,
            how = each.How,
            evidence = none,
            answerType = "yes_no_na",
            violationCodes = new[] { each.Cause },
            evidenceOnNo = true,
            key = true,
            choices = none,
        });
        var form = new
        {
            id = "",
            title = "矿山扬尘专项检查清单",
            version = "1.0",
            industries,
            items,
        };
        yield return new(Minutes: 45);
        await lead.Take(checklist, "edit", new { form }, ct);
        await lead.Take(checklist, "submit", new { }, ct);
        yield return new(Minutes: 60);
        await leader.Take(checklist, "enact", new { firstDay = DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(TimeSpan.FromHours(8)).DateTime) }, ct);
        yield return new(Workdays: 5);
        await leader.Take(checklist, "retire", new { reason = "专项检查已经结束。" }, ct);
    }
}
