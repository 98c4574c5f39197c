namespace Qingjian.Ambient.Forecasts;

/// <summary>订正: the new wording applies from now on, and the earlier wordings are kept.</summary>
internal sealed class ReviseOfficialForecast(ForecastReader reader) : EntityAction<OfficialForecast, ReviseOfficialForecast.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("理由", Hint = "如地区、日期、发布单位或发布时间填写有误，请撤回后重新录入")] string Reason,
        [FormField<ForecastReader.Line>(Optional = true, Example = "例如：80-110")] string? Range = null,
        [FormField<ForecastReader.Line>(Optional = true, Hint = "不填则按AQI范围定级", Example = "例如：良-轻度")] string? Grade = null,
        [FormField<ForecastReader.Line>(Optional = true)] string? Primary = null,
        [FormField<ForecastReader.Line>(Optional = true, Hint = "向社会公开")] string? Words = null
    ) : IRequest, IHasReason;

    public override Task<Refusal?> Execute(OfficialForecast entity, Request request, UnitOfWork work)
    {
        List<Refusal> faults = [];
        if (reader.ReadWording(new(entity.Day, request.Range, request.Grade, request.Primary, request.Words), faults) is not { } wording)
            return Task.FromResult<Refusal?>(faults.Join());
        if (wording.HasSameContent(entity.Wordings[^1]))
            return Task.FromResult<Refusal?>(Refusal.OfField("forecast-same", "range", "内容没有变化，请修改需订正的内容。"));
        work.AddHistory(entity.Revise(wording)).AddEvidenceDetail(wording);
        return Task.FromResult<Refusal?>(null);
    }
}
