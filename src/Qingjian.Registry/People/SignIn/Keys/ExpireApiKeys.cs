namespace Qingjian.Registry.People.SignIn.Keys;

/// <summary>Marks keys whose last day has passed as expired. Their calls are refused from the end of that day, whenever this job runs.</summary>
[Job("结束到期的接口密钥")]
internal sealed class ExpireApiKeys(RegistryDb db, Workflow<ApiKey> workflow) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var today = db.Today;
        var expiredIds = await db.ApiKeys.Where(key => key.State == ApiKeyState.InUse && key.LastDay < today).Select(key => key.Id).ToListAsync(ct);
        await workflow.RunOnEach<StateChange<ApiKey, EmptyRequest>, EmptyRequest>(expiredIds, key => key.LastDay < today ? new(key.Version) : null, ct);
    }
}
