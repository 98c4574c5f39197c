using Qingjian.Platform.Core.Undo;
using Qingjian.Registry.Law;

namespace Qingjian.Registry.Listings;

/// <summary>Two duties import lists, each its own. A list is taken back by the duty that may import it, proposals by either.</summary>
internal sealed class UndoListings(RegistryDb db, ListLaw law) : UndoRule
{
    public override string Table => "registry_listing";

    public override Task Hold(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        foreach (var record in records)
            if (
                record.As<Listing>() is { State: not ListingState.Proposed } listing
                && law.Find(listing.List) is { } list
                && ListingImport.LeftTo(list, db.Caller) is { } others
            )
                record.Stays($"{list.Name}的导入请由{others}撤销。");
        return Task.CompletedTask;
    }
}
