using Qingjian.Platform.Core.Law;

namespace Qingjian.Registry.Law;

/// <summary>What files of sources hold today.</summary>
internal sealed class EntryLaw(IOptions<StorageOptions> storage, TimeProvider clock)
{
    private readonly LawTable<EntryTable> tables = new(storage.Value, "source-entries");

    public EntryTable Now => tables.On(BeijingTime.DayOf(clock.GetUtcNow())).Body;
}
