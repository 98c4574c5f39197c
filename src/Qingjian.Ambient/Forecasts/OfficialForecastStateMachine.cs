namespace Qingjian.Ambient.Forecasts;

internal static class OfficialForecastStateMachine
{
    internal sealed record Row(
        string Id,
        string Division,
        string AreaName,
        DateOnly Day,
        string Issuer,
        DateTimeOffset IssuedAt,
        string EnteredBy,
        IReadOnlyList<ForecastWording> Wordings,
        OfficialForecastState State
    );

    public static readonly StateMachine<OfficialForecast, OfficialForecastState> Table = new StateMachine<OfficialForecast, OfficialForecastState>(
        OfficialForecast.Type,
        "正式预报"
    )
        .UserAction<ReviseOfficialForecast, ReviseOfficialForecast.Request>(
            "revise",
            "订正",
            Permission.WriteReports,
            Transition.From(OfficialForecastState.Published)
        )
        .UserAction<WithdrawOfficialForecast, ReasonRequest>(
            "withdraw",
            "撤回",
            Permission.WriteReports,
            Transition.From(OfficialForecastState.Published).To(OfficialForecastState.Withdrawn)
        );

    public static readonly ListDefinition<OfficialForecast, Row> Definition = new("正式预报", Permission.ReadReports, each => each.IssuedAt)
    {
        Sort = "-day",
        ["areaName"] = new("地区", 14),
        ["day"] = new("预报日期"),
        ["range"] = new("AQI范围", row => row.Wordings[^1].FormatRange(), 13) { EmptyText = "未报" },
        ["grade"] = new("级别", row => row.Wordings[^1].FormatGrades(), 19),
        ["primary"] = new("首要污染物", row => row.Wordings[^1].FormatPollutants(), 17) { EmptyText = "未报" },
        ["state"] = new("状态"),
        ["issuer"] = new("发布单位", 24),
        ["issuedAt"] = new("发布时间"),
        ["words"] = new("预报说明", row => row.Wordings[^1].Words, 30),
        ["enteredBy"] = new("录入人"),
    };
}
