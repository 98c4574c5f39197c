namespace Qingjian.Exchange.Packages;

/// <summary>Lists the tables that can be exported, with the schema of each.</summary>
internal static class ListPackages
{
    /// <param name="HasViews">The installation runs on PostgreSQL, where the SQL views are.</param>
    internal sealed record Offer(IReadOnlyList<PackageHead> Tables, bool HasViews);

    public static Ok<Offer> Handle(Catalogue catalogue, MainDatabase database) =>
        TypedResults.Ok(new Offer([.. catalogue.Tables.Select(table => table.Head)], database.Kind is StorageKind.Postgres));
}
