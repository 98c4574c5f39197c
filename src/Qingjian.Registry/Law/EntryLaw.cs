using Qingjian.Platform.Core.Law;

namespace Qingjian.Registry.Law;

/// <summary>Provides the table in force today of the entries that a source's file can contain.</summary>
internal sealed class EntryLaw(IOptions<StorageOptions> storage, TimeProvider clock)
{
    private readonly LawTable<EntryTable> tables = new(storage.Value, "source-entries");

    public EntryTable Now => tables.On(BeijingTime.DayOf(clock.GetUtcNow())).Body;
}
