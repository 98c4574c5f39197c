using Qingjian.Matters.Inquiry;

namespace Qingjian.Matters.Campaigns;

/// <summary>新建行动. A round of 监督帮扶 starts with four default groups, and 绿色护考 with default night hours.</summary>
internal static class BeginCampaign
{
    internal sealed record Request(
        [FormField("类型")] CampaignKind Kind,
        [FormField<Campaign>(Example = "例如：涉挥发性有机物专项执法行动")] string Title,
        [FormField<Campaign>(Hint = "检查内容、依据和方式")] string Scheme,
        [FormField<Campaign>] DateOnly From,
        [FormField<Campaign>] DateOnly Until,
        [FormField<Campaign>(Optional = true)] Presence Presence = Presence.OnSite,
        [FormField<Campaign>(Optional = true, Example = "例如：22:00至次日6:00")] string? Hours = null,
        [FormField(
            "检查事项",
            MaxLength = 200,
            Optional = true,
            Hint = "事项目录中的名称，用顿号隔开；相关检查项将列入每份现场检查表",
            Example = "例如：大气污染防治、危险废物规范化管理"
        )]
            string? Matters = null
    );

    internal sealed record Begun(string Id);

    private static readonly CampaignGroup[] AssistanceGroups =
    [
        new("现场监督帮扶组", "到点位查问题、帮整改", ""),
        new("法制审核组", "审核认定的问题和依据", ""),
        new("稽查监督组", "监督检查过程和纪律", ""),
        new("综合保障组", "汇总数据、车辆设备、后勤", ""),
    ];

    public static void Map(RouteGroupBuilder campaigns) => campaigns.MapPost("/", Handle).Requires(Permission.DispatchTasks).WithSummary("发起专项行动");

    private static async Task<Outcome<Begun>> Handle(
        [Validated] Request request,
        MattersDb db,
        InquiryLaw law,
        Workflow<Campaign> workflow,
        CancellationToken ct
    )
    {
        if (request.Until < request.From)
            return Refusal.OfField("campaign-days", "until", "结束日期不能早于开始日期。");
        var catalogue = law.Matters(db.Today).Body.Matters;
        var matters = UserInput
            .ToHalfWidth(request.Matters ?? "")
            .Split(['、', ',', ';', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(name => catalogue.FirstOrDefault(each => UserInput.NameKey(each.Name) == UserInput.NameKey(name)))
            .Distinct()
            .ToList();
        if (matters.Contains(null))
            return Refusal.OfField("campaign-matters", "matters", $"请从事项目录中选：{string.Join('、', catalogue.Select(each => each.Name))}。");
        var campaign = new Campaign
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            Kind = request.Kind,
            Presence = request.Presence,
            Title = request.Title.Trim(),
            Scheme = request.Scheme.Trim(),
            Matters = matters.ConvertAll(each => each!.Code),
            Hours =
                UserInput.Text(request.Hours) is { Length: > 0 } hours ? hours
                : request.Kind == CampaignKind.Exams ? "22:00至次日6:00，考试当天全天"
                : "",
            From = request.From,
            Until = request.Until,
            Groups = request.Kind == CampaignKind.Assistance ? AssistanceGroups : [],
            BegunBy = db.Caller.Name,
            BegunAt = db.Now,
        };
        await workflow.Commit(campaign, workflow.BeginCreate(campaign, "begin", $"新建{request.Kind.InChinese()}", ct));
        return new Begun(campaign.Id);
    }
}
