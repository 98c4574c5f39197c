namespace Qingjian.Registry.ThirdParties;

/// <summary>Service bodies to choose from wherever a form names one.</summary>
internal static class OfferThirdParties
{
    /// <param name="Barred">The body is barred and cannot be chosen now.</param>
    internal sealed record Offer(string Id, string Name, string Services, bool Barred);

    public static async Task<Ok<List<Offer>>> Handle(RegistryDb db, CancellationToken ct) =>
        TypedResults.Ok(
            await db
                .ThirdParties.AsNoTracking()
                .OrderBy(p => p.Name)
                .Select(p => new Offer(p.Id, p.Name, p.Services, p.State == ThirdPartyState.Barred))
                .ToListAsync(ct)
        );
}
