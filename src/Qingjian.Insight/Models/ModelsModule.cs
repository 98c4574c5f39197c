namespace Qingjian.Insight.Models;

/// <summary>The results of the models, and the results that other settings would have given.</summary>
internal static class ModelsModule
{
    public static void MapModels(this IEndpointRouteBuilder app)
    {
        var results = app.MapGroup("/api/model-results").WithTags("targeting");
        results.MapGet("/", ModelResults.Handle).Requires(Permission.ReadReports).WithSummary("模型成效");
        results.MapGet("/budget", ShowBudget.Handle).Requires(Permission.ReadReports).WithSummary("误报率控制：可接受的误报、相应的阈值和实际的误报");
        results.MapGet("/what-if", WhatIf.Handle).Requires(Permission.ReadReports).WithSummary("试算：改变权重或分数线后的线索");
        results.MapGet("/what-if/{code}", ThresholdWhatIf.Handle).Requires(Permission.ReadReports).WithSummary("试算：改变一个模型的阈值");
    }
}
