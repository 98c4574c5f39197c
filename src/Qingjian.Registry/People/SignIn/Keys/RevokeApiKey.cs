namespace Qingjian.Registry.People.SignIn.Keys;

[StoredName("ApiKeyRevoked")]
internal sealed record ApiKeyRevoked(string KeyId);

/// <summary>吊销.</summary>
internal sealed class RevokeApiKey : EntityAction<ApiKey, ReasonRequest>
{
    public override Task<Refusal?> Execute(ApiKey entity, ReasonRequest request, UnitOfWork work)
    {
        work.Publish(new ApiKeyRevoked(entity.Id));
        return Task.FromResult<Refusal?>(null);
    }
}
