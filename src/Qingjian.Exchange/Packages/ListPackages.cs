namespace Qingjian.Exchange.Packages;

/// <summary>What can be taken, with the schema of each table.</summary>
internal static class ListPackages
{
    /// <param name="HasViews">The house runs on PostgreSQL, where the SQL views are.</param>
    internal sealed record Offer(IReadOnlyList<PackageHead> Tables, bool HasViews);

    public static Ok<Offer> Handle(Catalogue catalogue, MainDatabase database) =>
        TypedResults.Ok(new Offer([.. catalogue.Tables.Select(table => table.Head)], database.Kind is StorageKind.Postgres));
}
