namespace Qingjian.Matters.Rectification;

/// <summary>A case takes the problem over, or gives it back. The enterprise reads the history before it knows of any case, so no entry names a case.</summary>
internal sealed class LeaveToCase : EntityAction<Problem, LeaveToCase.Takeover>
{
    internal sealed record Takeover(bool Taken);

    public override Task<Refusal?> Execute(Problem entity, Takeover request, UnitOfWork work)
    {
        entity.InCase = request.Taken;
        work.AddHistory(request.Taken ? "并入这次检查的后续处理，不必另行交办、销号" : "不再并入后续处理，请在问题清单里办理");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>随案销号: the head who closes the case closes its problem with it.</summary>
internal sealed class CloseWithCase(ProblemLaw law) : EntityAction<Problem, CloseWithCase.ClosedCase>
{
    /// <param name="Number">Of the case.</param>
    /// <param name="Mending">What the case's re-inspection found; null if there was none.</param>
    internal sealed record ClosedCase(string Number, string? Mending);

    public override Task<Refusal?> Execute(Problem entity, ClosedCase request, UnitOfWork work)
    {
        entity.InCase = true;
        if (request.Mending is not null && entity.Mending is null)
            (entity.Mending, entity.MendedAt) = (request.Mending, work.Now);
        CloseProblem.Close(entity, law.On(work.Today), work.AddHistory($"案件{request.Number}结案，问题随之销号"));
        return Task.FromResult<Refusal?>(null);
    }
}
