namespace Qingjian.Ambient.Tracing;

/// <summary>办结: closes the tracing with the cause of the rise, as far as it is known.</summary>
internal sealed class ConcludeTrace : EntityAction<SourceTrace, ConcludeTrace.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<SourceTrace>(Hint = "站点所在区县的人员均可查看", Example = "例如：脱硝设施故障所致，已责令改正")] string Conclusion
    ) : IRequest;

    public override Task<Refusal?> Execute(SourceTrace entity, Request request, UnitOfWork work)
    {
        entity.Conclusion = UserInput.Text(request.Conclusion);
        work.WithReason(entity.Conclusion);
        return Task.FromResult<Refusal?>(null);
    }
}
